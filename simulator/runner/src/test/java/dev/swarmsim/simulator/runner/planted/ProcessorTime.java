package dev.swarmsim.simulator.runner.planted;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** Measures this program's processor time, which is the same on a busy machine. */
final class ProcessorTime {
  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  private ProcessorTime() {}

  /** Nanoseconds of all threads since the program began. */
  static long nanos() {
    return SYSTEM.getProcessCpuTime();
  }
}
