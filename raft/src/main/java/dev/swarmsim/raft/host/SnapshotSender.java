package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.FollowerStatus;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.SnapshotStore;
import dev.swarmsim.raft.storage.StoredSnapshot;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * Sends a leader's snapshot file to followers, one chunk at a time, from the offset that each asks
 * for.
 *
 * <p>The core holds a snapshot without its data, and repeats a request to send it until the
 * follower has acknowledged it. This class only moves the bytes and acknowledges nothing, so Raft's
 * safety does not depend on it. A follower that asks for the end of the data gets an empty last
 * chunk, which its core answers with the acknowledgement.
 *
 * <p>A follower that asks for the start after it got the end has found a wrong checksum. The file
 * is then verified, and replaced if it is damaged.
 */
final class SnapshotSender {
  private final RaftServerOptions options;
  private final RaftNode raft;
  private final SnapshotStore snapshots;
  private final Background thread;
  private final IntConsumer throttle;
  private final FollowerLinks links;
  private final MemberEvents events;
  private final LogCompactor compactor;
  private final SortedMap<MemberId, Transfer> transfers = new TreeMap<>();

  SnapshotSender(
      RaftServerOptions options,
      RaftNode raft,
      SnapshotStore snapshots,
      Background thread,
      IntConsumer throttle,
      FollowerLinks links,
      MemberEvents events,
      LogCompactor compactor) {
    this.compactor = compactor;
    this.options = options;
    this.raft = raft;
    this.snapshots = snapshots;
    this.thread = thread;
    this.throttle = throttle;
    this.links = links;
    this.events = events;
  }

  /** Starts to send the latest snapshot, or asks for the reply to a chunk. */
  void requested(MemberId to) {
    endObsolete();
    Transfer transfer = transfers.get(to);
    if (transfer != null) {
      transfer.repeat();
    } else if (needsSnapshot(to) && !compactor.damaged()) {
      transfer = new Transfer(to);
      transfers.put(to, transfer);
      events.sending(to, transfer.last.index());
      compactor.sending(to);
      transfer.send();
    }
  }

  void replied(MemberId from, Message.SnapshotReply reply) {
    Transfer transfer = transfers.get(from);
    if (transfer != null
        && reply.term() == transfer.term
        && reply.last().equals(transfer.last)
        && reply.next() >= 0
        && links.sentTo(from).needsChunk(reply)) {
      transfer.offset = reply.next();
      transfer.send();
    }
  }

  /** Ends the transfers that are complete, or whose term or snapshot is outdated. */
  void endObsolete() {
    for (Transfer transfer : List.copyOf(transfers.values())) {
      if (!transfer.isCurrent() || !needsSnapshot(transfer.to)) {
        transfer.end();
      }
    }
  }

  void stop() {
    List.copyOf(transfers.values()).forEach(Transfer::end);
  }

  private boolean needsSnapshot(MemberId id) {
    return raft.followers().stream()
        .anyMatch(one -> one.id().equals(id) && one.sending() == FollowerStatus.Sending.SNAPSHOT);
  }

  private final class Transfer {
    private final MemberId to;
    private final long term = raft.term();
    private final LogPosition last = raft.log().snapshotPosition();

    /** Where the follower has asked for data. */
    private long offset;

    private boolean reading;
    private boolean ended;

    /** Confined to the transfer thread; null before the first chunk. */
    private StoredSnapshot file;

    /** Confined to the transfer thread. */
    private boolean readToEnd;

    Transfer(MemberId to) {
      this.to = to;
    }

    /** The file of an outdated snapshot may be gone, so its errors are ignored. */
    boolean isCurrent() {
      return !ended && term == raft.term() && last.equals(raft.log().snapshotPosition());
    }

    void repeat() {
      if (!links.sentTo(to).hasChunkOf(last)) {
        send();
      } else if (!reading) {
        links.probe(to);
      }
    }

    void send() {
      if (reading) {
        return;
      }
      reading = true;
      long from = offset;
      thread.run(
          () -> {
            try {
              Message.SnapshotChunk chunk = read(from);
              return () -> () -> sendIfWanted(from, chunk);
            } catch (CorruptLogException damage) {
              return () -> () -> damaged(damage);
            }
          },
          this::isCurrent);
    }

    private void damaged(CorruptLogException damage) {
      events.damagedSnapshot(damage);
      stop();
      compactor.replaceDamaged();
    }

    private Message.SnapshotChunk read(long requested) {
      if (requested == 0 && readToEnd) {
        readToEnd = false;
        try (StoredSnapshot again = snapshots.open(last)) {
          again.verify();
        }
      }
      if (file == null) {
        file = snapshots.open(last);
      }
      long from = Math.min(requested, file.size());
      ByteString data = file.read(from, options.raft().snapshotChunkBytes());
      throttle.accept(data.size());
      readToEnd |= from + data.size() == file.size();
      return new Message.SnapshotChunk(
          term,
          last,
          file.configuration(),
          from,
          data,
          from + data.size() == file.size(),
          file.checksum());
    }

    private void sendIfWanted(long from, Message.SnapshotChunk chunk) {
      reading = false;
      if (from == offset) {
        var _ = links.send(to, chunk);
      } else {
        send();
      }
    }

    void end() {
      ended = true;
      transfers.remove(to);
      thread.execute(() -> {
        if (file != null) {
          file.close();
        }
      });
    }
  }
}
