package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Steps a {@link RaftNode} and passes its effects to a handler in a safe order. It has no thread,
 * clock, disk or socket, so real and simulated hosts share this ordering logic.
 *
 * <p>Writes are batched: those that arrive during a write are written and synced together
 * afterwards. A write that needs no sync, such as a new commit index alone, is deferred until one
 * that does. A message that depends on a write is held until the write is durable.
 *
 * <p>Not thread-safe.
 */
public final class EffectPump {
  /** Performs the I/O for an {@link EffectPump}. */
  public interface Handler {
    /** Returns the member's monotonic time. */
    long nowNanos();

    /** Called after each step, before its effects are performed. */
    void stepped(Input input, List<Effect> effects);

    /**
     * Writes a batch to the log in order and syncs it. Must call {@link EffectPump#written()} when
     * done, synchronously or later.
     */
    void write(List<Effect.Persist> batch);

    /** Sends a message to another member. */
    void send(MemberId to, Message message);

    /** Performs any effect other than a write or a message. */
    void perform(Effect effect);

    /** Schedules {@link Input.Woken}, replacing the previous deadline. */
    void wakeAt(long deadlineNanos);

    /**
     * Returns whether a leader sends the messages of a batch before it syncs that batch, as the
     * server of etcd does. Messages from during the sync still wait.
     */
    default boolean leaderSendsFirst() {
      return false;
    }
  }

  private final RaftNode raft;
  private final Handler handler;
  private final ArrayDeque<Input> inputs = new ArrayDeque<>();
  private final ArrayDeque<Effect.Send> held = new ArrayDeque<>();
  private List<Effect.Persist> unwritten = new ArrayList<>();
  private long durable;
  private long inFlight;
  private boolean mustWrite;
  private boolean writing;
  private boolean stepping;
  private boolean stopped;

  /** Creates a pump for a member that has not taken its first step. */
  public EffectPump(RaftNode raft, Handler handler) {
    this.raft = raft;
    this.handler = handler;
  }

  /** Returns the member. */
  public RaftNode raft() {
    return raft;
  }

  /** Processes an input, or queues it if a step is in progress. */
  public void input(Input input) {
    if (stopped) {
      return;
    }
    if (stepping) {
      inputs.add(input);
      return;
    }
    stepping = true;
    try {
      // Inputs are left over only if the handler has thrown an exception.
      if (inputs.isEmpty()) {
        step(input);
      } else {
        inputs.add(input);
      }
      while (!inputs.isEmpty() && !stopped) {
        step(inputs.poll());
      }
    } finally {
      stepping = false;
    }
    if (!stopped) {
      handler.wakeAt(raft.deadlineNanos());
    }
  }

  private void step(Input input) {
    List<Effect> effects = raft.step(handler.nowNanos(), input);
    handler.stepped(input, effects);
    boolean wasWriting = writing;
    for (int i = 0; i < effects.size() && !stopped; i++) {
      perform(effects.get(i));
    }
    if (!wasWriting) {
      releaseBatch();
    }
  }

  /** Reports that the current batch is durable. */
  public void written() {
    if (stopped) {
      return;
    }
    writing = false;
    durable = inFlight;
    release(durable);
    input(new Input.Persisted(durable));
    writeBatch();
    releaseBatch();
  }

  /** Stops the member permanently and discards pending inputs, writes and messages. */
  public void stop() {
    stopped = true;
    inputs.clear();
    held.clear();
    unwritten.clear();
    mustWrite = false;
    handler.wakeAt(Long.MAX_VALUE);
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Persist persist -> {
        unwritten.add(persist);
        mustWrite |= persist.sync();
        writeBatch();
      }
      case Effect.Send send -> {
        if (send.afterPersist() <= durable) {
          handler.send(send.to(), send.message());
        } else {
          // Write numbers only grow, so this queue is sorted.
          held.add(send);
        }
      }
      case Effect.Apply apply -> handler.perform(apply);
      case Effect.Restore restore -> handler.perform(restore);
      case Effect.Accepted accepted -> handler.perform(accepted);
      case Effect.Refused rejected -> handler.perform(rejected);
      case Effect.ReadReady ready -> handler.perform(ready);
      case Effect.TransferEnded ended -> handler.perform(ended);
      case Effect.RoleChanged changed -> handler.perform(changed);
      case Effect.MembershipChanged changed -> handler.perform(changed);
    }
  }

  private void writeBatch() {
    if (writing || !mustWrite) {
      return;
    }
    List<Effect.Persist> batch = unwritten;
    unwritten = new ArrayList<>();
    mustWrite = false;
    inFlight = batch.getLast().number();
    writing = true;
    handler.write(batch);
  }

  private void releaseBatch() {
    if (writing && handler.leaderSendsFirst() && raft.role() == Effect.Role.LEADER) {
      release(inFlight);
    }
  }

  private void release(long lastWrite) {
    while (!held.isEmpty() && held.peek().afterPersist() <= lastWrite) {
      Effect.Send send = held.remove();
      handler.send(send.to(), send.message());
    }
  }
}
