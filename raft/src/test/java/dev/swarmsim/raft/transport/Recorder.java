package dev.swarmsim.raft.transport;

import dev.swarmsim.raft.RealTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records a transport's events, from any thread. */
final class Recorder implements Transport.Listener<String> {
  private static final long TIMEOUT_SECONDS = RealTime.TIMEOUT_SECONDS;

  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> interruptions = new LinkedBlockingQueue<>();

  @Override
  public void received(String from, String message) {
    events.add(message);
  }

  @Override
  public void reachable(String peer) {
    events.add("reachable " + peer);
  }

  @Override
  public void unreachable(String peer) {
    events.add("unreachable " + peer);
  }

  @Override
  public void interrupted(String peer) {
    interruptions.add(peer);
  }

  /** The peers of all interruptions, which are none of the other reports. */
  List<String> interruptions() {
    return List.copyOf(interruptions);
  }

  /** Waits for the next report. */
  String next() throws InterruptedException {
    String event = events.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (event == null) {
      throw new AssertionError("nothing was reported for " + TIMEOUT_SECONDS + " s");
    }
    return event;
  }

  /** Waits until that is reported, whatever comes before. */
  void await(String expected) throws InterruptedException {
    while (!next().equals(expected)) {
      // Continues with the next one.
    }
  }

  /** Whether that is reported soon enough, whatever comes before. */
  boolean within(long time, TimeUnit unit, String expected) throws InterruptedException {
    String event = events.poll(time, unit);
    while (event != null && !event.equals(expected)) {
      event = events.poll(time, unit);
    }
    return event != null;
  }

  /** Everything so far. */
  List<String> all() {
    var all = new ArrayList<String>();
    events.drainTo(all);
    return all;
  }
}
