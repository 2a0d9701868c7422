package dev.swarmsim.server.classroom;

import java.lang.management.ManagementFactory;

/** Measures what threads cost. Tests supply their own figures. */
interface ResourceProbe {
  /** Returns the processor time that a thread has used; -1 after its end. */
  long cpuNanos(Thread thread);

  /** Returns the bytes that a thread has allocated; -1 after its end. */
  long allocatedBytes(Thread thread);

  /** Returns whether the heap is nearly full of reachable objects. */
  boolean isHeapShort();

  /** Returns the probe for this JVM. */
  static ResourceProbe jvm() {
    var threads = ManagementFactory.getPlatformMXBean(com.sun.management.ThreadMXBean.class);
    return new ResourceProbe() {
      @Override
      public long cpuNanos(Thread thread) {
        return threads.getThreadCpuTime(thread.threadId());
      }

      @Override
      public long allocatedBytes(Thread thread) {
        return threads.getThreadAllocatedBytes(thread.threadId());
      }

      @Override
      public boolean isHeapShort() {
        if (usedShare() < 0.85) {
          return false;
        }
        // Garbage, such as the swarm that was stopped last, must not count.
        ManagementFactory.getMemoryMXBean().gc();
        return usedShare() > 0.7;
      }
    };
  }

  private static double usedShare() {
    Runtime runtime = Runtime.getRuntime();
    return (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory();
  }
}
