package dev.swarmsim.simulator.cluster.reason;

import dev.swarmsim.simulator.explain.Quantities;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;

/**
 * Why a fact has its present value. Two failures have the same reason if their kinds are equal.
 *
 * @param names the machines or the workload that it is about; may be empty
 * @param quote the orchestrator's own message, which is only shown; may be empty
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
    NO_API_SERVER("no API server runs that a client reaches and that can use etcd"),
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
    UNNOTICED("the swarm has not marked %s as down yet"),
    UNREPORTED("the leader has no recent report from %s"),
    NODE_UP("%s is up"),

    // Why a workload has too few containers, the most lasting first.
    NO_WORKLOAD("%s does not exist"),
    UNPLACED("the scheduler finds no node for a task of %s"),
    UNALLOCATED("a task of %s waits for an address or a port"),
    CANNOT_START("a container of %s cannot start"),
    NODE_LOST("tasks that were lost with %s have no running replacement"),
    EXITED("a container of %s has exited, and has not been restarted"),
    REPLACING("a task of %s was told to stop, and has no running replacement"),
    NOT_CREATED("a task of %s has not been created"),
    UNSCHEDULED("no scheduler has examined a task of %s yet"),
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
