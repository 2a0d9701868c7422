package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.LogView;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.storage.SnapshotDraft;
import dev.swarmsim.raft.storage.SnapshotStore;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Writes the chunks of a leader's snapshot to a file, and resumes that file after a lost connection
 * or a restart. The core gets the snapshot, without its data, once the file is verified and
 * durable.
 *
 * <p>Only the core acknowledges a snapshot. A reply from here always asks for more bytes, because a
 * leader that keeps snapshots in memory takes any other reply as an acknowledgement.
 */
final class SnapshotReceiver {
  /** The checksum of the empty data that the core gets. */
  private static final int NO_CHECKSUM = 0;

  private final EffectPump pump;
  private final SnapshotStore snapshots;
  private final Background thread;
  private final BiConsumer<MemberId, Message> network;
  private final MemberEvents events;
  private boolean writing;

  // Confined to the transfer thread; the draft is null between snapshots.
  private SnapshotDraft draft;
  private LogPosition draftLast = LogPosition.ORIGIN;
  private int draftChecksum;

  SnapshotReceiver(
      EffectPump pump,
      SnapshotStore snapshots,
      Background thread,
      BiConsumer<MemberId, Message> network,
      MemberEvents events) {
    this.pump = pump;
    this.snapshots = snapshots;
    this.thread = thread;
    this.network = network;
    this.events = events;
  }

  /** Handles a chunk. One that is ignored is sent again; heartbeats settle the term meanwhile. */
  void received(MemberId from, Message.SnapshotChunk chunk) {
    if (!isFromLeader(from, chunk)) {
      return;
    }
    LogView log = pump.raft().log();
    LogPosition last = chunk.last();
    if (last.index() <= log.commitIndex() || log.termAt(last.index()) == last.term()) {
      offer(from, chunk, false);
    } else if (!writing) {
      writing = true;
      thread.run(() -> {
        Background.Stage<Runnable> syncs = write(from, chunk);
        return () -> {
          Runnable result = syncs.run();
          return () -> {
            writing = false;
            result.run();
          };
        };
      });
    }
  }

  /** Deletes what was received of snapshots that this member no longer needs. */
  void checkpointed(LogPosition last) {
    thread.execute(() -> {
      if (draftLast.index() <= last.index()) {
        closeDraft();
      }
      snapshots.deletePartsThrough(last.index());
    });
  }

  void stop() {
    thread.execute(this::closeDraft);
  }

  private boolean isFromLeader(MemberId from, Message.SnapshotChunk chunk) {
    RaftNode raft = pump.raft();
    return chunk.term() == raft.term()
        && !from.equals(raft.id())
        && raft.leader().equals(Optional.of(from));
  }

  /** Lets the core acknowledge a snapshot that its log covers, or install one that is complete. */
  private void offer(MemberId from, Message.SnapshotChunk chunk, boolean complete) {
    var empty =
        new Message.SnapshotChunk(
            chunk.term(),
            chunk.last(),
            chunk.configuration(),
            0,
            ByteString.EMPTY,
            complete,
            NO_CHECKSUM);
    pump.input(new Input.Received(from, empty));
  }

  private void install(MemberId from, Message.SnapshotChunk chunk) {
    if (isFromLeader(from, chunk)) {
      offer(from, chunk, true);
      offer(from, chunk, false);
    }
  }

  // ---- On the transfer thread

  private Background.Stage<Runnable> write(MemberId from, Message.SnapshotChunk chunk) {
    if (draft == null || !draftLast.equals(chunk.last()) || draftChecksum != chunk.checksum()) {
      closeDraft();
      if (snapshots.has(chunk.last())) {
        // It was completed when its sender was no longer the leader.
        return () -> () -> install(from, chunk);
      }
      draft = snapshots.receive(chunk.last(), chunk.configuration(), chunk.checksum());
      draftLast = chunk.last();
      draftChecksum = chunk.checksum();
      long found = draft.size();
      Background.Stage<Runnable> syncs = write(from, chunk);
      return () -> {
        Runnable result = syncs.run();
        return () -> {
          events.receiving(from, chunk.last().index(), found);
          result.run();
        };
      };
    }
    if (chunk.offset() != draft.size()) {
      return askForMore(from, chunk, () -> {});
    }
    int checksum = draft.append(chunk.data());
    if (!chunk.done()) {
      return askForMore(from, chunk, () -> {});
    }
    if (checksum != chunk.checksum()) {
      draft.clear();
      return askForMore(from, chunk, () -> events.corruptSnapshot(from, chunk.last().index()));
    }
    return () -> {
      draft.commit();
      draft = null;
      return () -> install(from, chunk);
    };
  }

  private Background.Stage<Runnable> askForMore(
      MemberId from, Message.SnapshotChunk chunk, Runnable before) {
    var reply = new Message.SnapshotReply(chunk.term(), chunk.last(), draft.size());
    return () ->
        () -> {
          before.run();
          network.accept(from, reply);
        };
  }

  private void closeDraft() {
    if (draft != null) {
      draft.close();
      draft = null;
    }
  }
}
