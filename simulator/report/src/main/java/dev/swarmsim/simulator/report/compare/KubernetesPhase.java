package dev.swarmsim.simulator.report.compare;

import java.util.Locale;

/** What a part of the Kubernetes cluster is doing, most important first. */
public enum KubernetesPhase {
  NO_QUORUM(Severity.OUTAGE),
  ETCD_ELECTION(Severity.OUTAGE),
  CONTROLLER_ELECTION(Severity.DEGRADED),
  EVICTION_STOPPED(Severity.DEGRADED),
  NOT_READY(Severity.DEGRADED),
  EVICTION_QUEUED(Severity.DEGRADED),
  UNNOTICED(Severity.DEGRADED),
  STATIC_PODS_ONLY(Severity.DEGRADED),
  ROLLOUT_TIMED_OUT(Severity.DEGRADED),
  ROLLOUT_STUCK(Severity.DEGRADED),
  CRASH_LOOP(Severity.DEGRADED),
  IMAGE_BACK_OFF(Severity.DEGRADED),
  PENDING(Severity.DEGRADED),
  RESTARTED(Severity.NOTICE),
  ROLLOUT(Severity.NOTICE),
  DRAINED(Severity.NOTICE),
  RECOVERED(Severity.NOTICE),
  EVICTED(Severity.NOTICE),
  MEMBER_LOST(Severity.NOTICE);

  /** Effect of a phase on users. */
  public enum Severity {
    /** Nothing can be changed. */
    OUTAGE,
    /** Replicas are missing, or would not be replaced. */
    DEGRADED,
    /** The cluster works. */
    NOTICE
  }

  private final Severity severity;

  KubernetesPhase(Severity severity) {
    this.severity = severity;
  }

  public Severity severity() {
    return severity;
  }

  /** Returns 0 for the most important phase, 1 for the next, and so on. */
  @SuppressWarnings("EnumOrdinal") // The constants are declared in this order.
  public int rank() {
    return ordinal();
  }

  /** Returns the name in JSON, such as {@code not-ready}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
