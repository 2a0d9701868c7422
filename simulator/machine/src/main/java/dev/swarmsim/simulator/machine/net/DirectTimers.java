package dev.swarmsim.simulator.machine.net;

import java.util.Arrays;

/** Timers of a node on the direct wire: the link deadlines of its transports. */
final class DirectTimers implements NodeGate.Timers {
  private DirectTransport<?>[] transports = {};

  void add(DirectTransport<?> transport) {
    transports = Arrays.copyOf(transports, transports.length + 1);
    transports[transports.length - 1] = transport;
  }

  @Override
  public Runnable pollDue(long nowNanos) {
    for (DirectTransport<?> transport : transports) {
      if (transport.deadlineNanos() <= nowNanos) {
        return transport::tick;
      }
    }
    return null;
  }

  @Override
  public long nextNanos() {
    long next = Long.MAX_VALUE;
    for (DirectTransport<?> transport : transports) {
      next = Math.min(next, transport.deadlineNanos());
    }
    return next;
  }
}
