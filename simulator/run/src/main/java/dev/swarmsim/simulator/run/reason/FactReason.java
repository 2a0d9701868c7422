package dev.swarmsim.simulator.run.reason;

import dev.swarmsim.simulator.run.explain.Quantities;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Why a fact has its present value. Two failures have the same reason if their kinds are equal.
 *
 * @param names the machines or the workload that it is about; may be empty
 * @param quote the orchestrator's own message or the deciding setting, which is only shown; may be
 *     empty
 */
public record FactReason(Kind kind, List<String> names, String quote) {
  /** The table of reasons. Each clause is in Swarm's words, and has %s for the names. */
  public enum Kind {
    // What stops a write, in the order in which a write meets it.
    MEMBERS_DOWN("the quorum is lost without %s"),
    MEMBERS_CUT_OFF("the running managers are cut off from each other, so none reaches a quorum"),
    DISK_STALLED("every write waits for the stalled disk of %s"),
    DISK_FAILING("writes to the disk of %s fail"),
    DISK_SLOW("the disk of %s is too slow for a write to commit in time"),
    LINKS_SLOW("the links between the managers are too slow for a write to commit in time"),
    NO_LEADER("no leader is elected yet"),
    NO_SPACE("etcd has reached its quota, and rejects every write (NOSPACE)"),
    NO_API_SERVER("clients reach no working API server"),
    COMMITS("the leader %s reaches a quorum"),

    // How the latest leader lost its leadership.
    LEADER_STOPPED("the leader %s has stopped"),
    LEADER_CUT_OFF("the leader %s has lost contact with its quorum"),
    LEADER_DEPOSED("%s has deposed the leader with a higher term"),
    LEADER_REPLACED("the other managers have replaced the leader %s"),
    CAMPAIGNING("an election timeout has run out on %s"),

    // The state of a node.
    MACHINE_OFF("the power of %s is off"),
    PROCESS_PAUSED("processes are paused on %s"),
    PROCESS_DOWN("processes are down on %s"),
    CERTIFICATE_INVALID("the certificate of %s has expired or is not yet valid"),
    LOCKED("the Raft log of %s is locked"),
    NODE_FAILED("an error has stopped %s"),
    NODE_CUT_OFF("the leader cannot be reached from %s"),
    UNREPORTED("the leader has no recent report from %s"),
    NODE_UP("%s is up"),

    // How a workload has lost a container. decisive() relies on the order of these three groups.
    NODE_LOST("tasks that were lost with %s have no running replacement"),
    EXITED("a container of %s has exited, and has not been restarted"),
    REPLACING("a task of %s was told to stop, and has no running replacement"),

    // What blocks a new one.
    NO_WORKLOAD("%s does not exist"),
    RESTART_CONDITION("the restart condition of %s allows no new task"),
    RESTART_LIMIT("%s has used up its restart attempts"),
    NO_CONTROLLER("no controller acts on %s"),
    NO_SCHEDULER("a task of %s is not scheduled"),
    WEBHOOK_DOWN("a webhook that cannot be called blocks new tasks of %s"),
    NOT_ADMITTED("new tasks of %s are rejected"),
    NOT_EVICTED("tasks are not evicted from %s"),
    NAME_HELD("a stateful set replaces no task until %s confirms that it has stopped"),
    RECREATING("the rollout of %s removes all old tasks before it creates new ones"),
    ROLLOUT_PAUSED("the rollout of %s is paused"),
    UNPLACED("the scheduler finds no node for a task of %s"),
    CONSTRAINED("the placement rules of %s exclude workers"),
    NO_ROOM("no suitable node has room for a task of %s"),
    NO_NODE_LEFT("too few nodes suit the replacements of %s"),
    UNALLOCATED("a task of %s waits for an address or a port"),
    DISK_HELD("a task of %s lacks a disk"),
    CANNOT_START("a container of %s cannot start"),

    // What a new one waits for.
    UNNOTICED("the swarm has not marked %s as down yet"),
    EVICTION_PENDING("the eviction of tasks from %s is not due yet"),
    RESTART_DELAY("a task of %s waits for its restart delay"),
    STOPPING("an old task of %s is still stopping"),
    NOT_CREATED("a task of %s has not been created"),
    UNSCHEDULED("no scheduler has examined a task of %s yet"),
    PROBES_PENDING("the health checks of %s have not failed often enough yet"),
    NOT_READY("a container of %s is not ready"),
    ROLLING_OUT("the rollout of %s has not finished"),
    STARTING("a task of %s has not started yet"),

    // Why it has too many, or as many as it has.
    STRAY("containers that the swarm has given up keep running on %s"),
    OVERLAP("containers of %s that are being replaced or removed still run"),
    AS_SPECIFIED("%s has as many tasks as its specification asks for"),
    PLACED("the scheduler has placed the tasks in this way"),

    // What keeps a workload or a node as it is.
    FROZEN("nothing can be changed at present"),

    // Where a request ends.
    NOT_FORWARDED("requests to %s are passed to no container"),
    ROUTED_TO_LOST_NODE("requests are still routed to the lost %s"),
    NOT_SERVED("requests that are routed to %s get no response"),
    SERVED("each request reaches a container");

    private final String clause;

    Kind(String clause) {
      this.clause = clause;
    }

    /** Returns a reason of this kind about some machines, or about a workload. */
    public FactReason of(Collection<String> names) {
      return new FactReason(this, List.copyOf(names), "");
    }

    /** Like {@link #of(Collection)}. */
    public FactReason of(String... names) {
      return of(List.of(names));
    }

    /** Returns its name in JSON, such as {@code disk-stalled}. */
    public String key() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public FactReason {
    names = List.copyOf(names);
  }

  /** Returns a copy with a message of the orchestrator. */
  public FactReason quoting(String message) {
    return new FactReason(kind, names, message.lines().findFirst().orElse(""));
  }

  /** Returns one reason for each kind, with all its names and its first quote, in table order. */
  public static List<FactReason> merged(List<FactReason> reasons) {
    var byKind = new EnumMap<Kind, FactReason>(Kind.class);
    reasons.forEach(reason -> byKind.merge(reason.kind, reason, FactReason::plus));
    return List.copyOf(byKind.values());
  }

  /**
   * Selects the reasons that decide a workload's shortfall: one loss, and all that blocks a new
   * unit. Only if nothing does, one wait counts.
   */
  public static List<FactReason> decisive(List<FactReason> ofUnits, List<FactReason> ofCluster) {
    var reasons = new ArrayList<>(ofCluster);
    between(Kind.NO_WORKLOAD, Kind.CANNOT_START, ofUnits).forEach(reasons::add);
    if (reasons.isEmpty()) {
      between(Kind.UNNOTICED, Kind.STARTING, ofUnits).findFirst().ifPresent(reasons::add);
    }
    between(Kind.NODE_LOST, Kind.REPLACING, ofUnits).findFirst().ifPresent(reasons::add);
    return reasons;
  }

  private static Stream<FactReason> between(Kind first, Kind last, List<FactReason> reasons) {
    return merged(reasons).stream().filter(one -> EnumSet.range(first, last).contains(one.kind));
  }

  private FactReason plus(FactReason other) {
    var both = new LinkedHashSet<>(names);
    both.addAll(other.names);
    return kind.of(both).quoting(quote);
  }

  /**
   * Returns whether this obstacle stops writes in another way than by a lost quorum or an election.
   */
  public boolean blocksDespiteQuorum() {
    return kind != Kind.MEMBERS_DOWN && kind != Kind.MEMBERS_CUT_OFF && kind != Kind.NO_LEADER;
  }

  /** Returns the clause that can follow "because". */
  public String clause(ClusterWords words) {
    String named = names.isEmpty() ? "machines that have left" : Quantities.names(names);
    return words.sentence(kind.clause).replace("%s", named)
        + (quote.isEmpty() ? "" : " (" + quote + ")");
  }
}
