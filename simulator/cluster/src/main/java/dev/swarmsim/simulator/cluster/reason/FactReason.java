package dev.swarmsim.simulator.cluster.reason;

import dev.swarmsim.simulator.explain.Quantities;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.Collection;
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
    MEMBERS_DOWN("too few managers for a quorum run their Raft member; it is missing on %s"),
    MEMBERS_CUT_OFF("the running managers are cut off from each other, so none reaches a quorum"),
    DISK_STALLED("every write waits for the stalled disk of %s"),
    DISK_FAILING("writes to the disk of %s fail"),
    DISK_SLOW("the disk of %s is too slow for a write to commit in time"),
    LINKS_SLOW("the links between the managers are too slow for a write to commit in time"),
    NO_LEADER("no leader is elected yet"),
    NO_SPACE("etcd has reached its quota, and rejects every write (NOSPACE)"),
    NO_API_SERVER("no API server runs that a client reaches and that can use etcd");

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

  /** Returns whether it stops writes in another way than by a lost quorum or an election. */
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
