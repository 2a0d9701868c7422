package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.simulator.docker.command.DockerException;

/** Applies update or rollback flags to a service spec. */
record UpdateSettings(UpdateConfig.Builder config, String kind) {
  private static final long MONITOR_NANOS = 5_000_000_000L;

  /**
   * Applies the values that are not null.
   *
   * @param known whether the spec had such settings before
   * @return whether the spec is to have such settings
   * @throws DockerException if the action or the order is unknown
   */
  boolean apply(
      boolean known,
      Long parallelism,
      Long delayNanos,
      String failureAction,
      Long monitorNanos,
      Float maxFailureRatio,
      String order) {
    boolean given =
        parallelism != null
            || delayNanos != null
            || failureAction != null
            || monitorNanos != null
            || maxFailureRatio != null
            || order != null;
    if (!given) {
      return known;
    }
    if (!known) {
      // Setting one value sends them all, with defaults for the rest; 0 means unset.
      config.setParallelism(1).setMonitor(MONITOR_NANOS);
    }
    setNumbers(parallelism, delayNanos, monitorNanos, maxFailureRatio);
    if (failureAction != null) {
      config.setFailureAction(action(failureAction));
    }
    if (order != null) {
      config.setOrder(order(order));
    }
    return true;
  }

  private void setNumbers(
      Long parallelism, Long delayNanos, Long monitorNanos, Float maxFailureRatio) {
    if (parallelism != null) {
      config.setParallelism(parallelism);
    }
    if (delayNanos != null) {
      config.setDelay(delayNanos);
    }
    if (monitorNanos != null) {
      config.setMonitor(monitorNanos);
    }
    if (maxFailureRatio != null) {
      config.setMaxFailureRatio(maxFailureRatio);
    }
  }

  private UpdateConfig.FailureAction action(String text) {
    return switch (text) {
      case "pause" -> UpdateConfig.FailureAction.PAUSE;
      case "continue" -> UpdateConfig.FailureAction.CONTINUE;
      case "rollback" -> UpdateConfig.FailureAction.ROLLBACK;
      default -> throw unrecognized("failure action", text);
    };
  }

  private UpdateConfig.Order order(String text) {
    return switch (text) {
      case "stop-first" -> UpdateConfig.Order.STOP_FIRST;
      case "start-first" -> UpdateConfig.Order.START_FIRST;
      default -> throw unrecognized("order", text);
    };
  }

  private DockerException unrecognized(String what, String text) {
    return DockerException.daemon("unrecognized " + kind + " " + what + " " + text);
  }
}
