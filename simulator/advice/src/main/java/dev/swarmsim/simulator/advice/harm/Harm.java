package dev.swarmsim.simulator.advice.harm;

import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Something that an event has made worse.
 *
 * @param effect a clause that names the subject, such as "web stays at 2/3"
 */
public record Harm(Kind kind, Subject subject, String effect, Reason reason, Extent extent) {

  /** The kinds of harm, the worst first. */
  public enum Kind {
    /** The cluster cannot be changed. */
    QUORUM,
    /** Data is deleted that the command does not name. */
    DATA_DELETED,
    /** A new replica does not see what its predecessor wrote. */
    DATA_LOST,
    /** Two replicas write to a directory that allows only one. */
    DATA_SHARED,
    /** A workload has fewer ready replicas. */
    REPLICAS,
    /** Requests reach no replica, or a share of them the wrong one. */
    ROUTE,
    /** A rollout, drain or deletion does not end. */
    PROGRESS,
    /** The present replicas work, and a new one would not. */
    REPLACEMENT,
    /** A replica moves to a node that lacks its data. */
    DATA_LEFT,
    /** The quorum is lost, and returns. */
    QUORUM_GAP,
    /** A workload has no ready replica for a while, or requests to a service fail for a while. */
    GAP,
    /** Data is deleted as the command asks, or an application without a volume loses its files. */
    DATA_DISCARDED;

    /** Returns the rule under which {@code check} reports it if no other knows its cause. */
    public String finding() {
      return switch (this) {
        case QUORUM, QUORUM_GAP -> "quorum-lost";
        case DATA_DELETED, DATA_LOST, DATA_LEFT, DATA_DISCARDED -> "data-lost";
        case DATA_SHARED -> "data-shared";
        case REPLICAS, GAP -> "replicas-lost";
        case ROUTE -> "no-route";
        case PROGRESS -> "never-finishes";
        case REPLACEMENT -> "cannot-restart";
      };
    }
  }

  /**
   * What is harmed.
   *
   * @param kind in lower case, such as "deployment"
   */
  public record Subject(String kind, String name) {}

  /**
   * Why it is harmed.
   *
   * @param text a clause; may be empty
   * @param gist the text without the details of one replica, and so equal for harms with one origin
   * @param named the objects that are to blame
   * @param doubt what the copy lacks, and may prevent the harm in the real cluster
   */
  public record Reason(
      HarmCause cause, String text, String gist, List<Subject> named, Optional<String> doubt) {
    /** The reason of a harm that needs none. */
    public static final Reason NONE = of("");

    /** Returns a reason that depends on nothing unknown. */
    public static Reason of(HarmCause cause, String text) {
      return new Reason(cause, text, text, List.of(), Optional.empty());
    }

    /** Returns a reason with the cause {@link HarmCause#OTHER}. */
    public static Reason of(String text) {
      return of(HarmCause.OTHER, text);
    }

    /** Returns whether it has one of these causes. */
    public boolean is(HarmCause... causes) {
      return List.of(causes).contains(cause);
    }

    /** Returns this reason with a doubt, unless it has one. */
    public Reason dependingOn(Optional<String> absent) {
      return new Reason(cause, text, gist, named, doubt.or(() -> absent));
    }

    /** Returns this reason with a further object that is to blame. */
    public Reason naming(String kind, String name) {
      var all = new ArrayList<>(named);
      all.add(new Subject(kind, name));
      return new Reason(cause, text, gist, List.copyOf(all), doubt);
    }

    /** Returns this reason with a shorter gist. */
    public Reason withGist(String shorter) {
      return new Reason(cause, text, shorter, named, doubt);
    }

    /** Returns this reason with words before and after its text. */
    public Reason within(String prefix, String suffix) {
      return new Reason(cause, prefix + text + suffix, prefix + gist + suffix, named, doubt);
    }
  }

  /**
   * The size of the harm to a workload.
   *
   * @param gapNanos the length of a gap; 0 if it is unknown
   */
  public record Extent(int ready, int desired, long gapNanos) {
    static final Extent NONE = new Extent(0, 0, 0);
  }

  /** Returns whether it depends on nothing that the copy lacks. */
  public boolean isCertain() {
    return reason.doubt().isEmpty();
  }

  /** Returns whether it is of one of these kinds. */
  public boolean is(Kind... kinds) {
    return List.of(kinds).contains(kind);
  }

  /** Returns whether it is about the files that replicas see. */
  public boolean concernsFiles() {
    return is(Kind.DATA_LOST, Kind.DATA_SHARED, Kind.DATA_LEFT);
  }

  /** Returns whether a scheduler has found no room. */
  public boolean lacksRoom() {
    return reason.is(HarmCause.NO_ROOM);
  }

  /** Identifies it in all runs and commands. */
  public String key() {
    return Prose.word(kind) + " " + subject.kind() + " " + subject.name();
  }

  /** Returns the effect with its reason. */
  public String text() {
    return reason.text().isEmpty() ? effect : effect + ": " + reason.text();
  }

  /** Returns a number that is larger for a worse harm with the same key. */
  public long weight() {
    return kind == Kind.GAP ? extent.gapNanos() : -extent.ready();
  }

  /** Returns what some harms depend on. */
  public static List<String> doubts(List<Harm> harms) {
    return harms.stream().flatMap(harm -> harm.reason().doubt().stream()).toList();
  }

  /** Returns the fields of the JSON output. */
  public JsonObject json() {
    return new JsonObject()
        .put("kind", Prose.word(kind))
        .put("subjectKind", subject.kind())
        .put("subject", subject.name())
        .put("text", text())
        .put("lasts", !is(Kind.GAP, Kind.QUORUM_GAP))
        .put("seconds", extent.gapNanos() == 0 ? null : Prose.seconds(extent.gapNanos()))
        .put("dependsOn", reason.doubt().orElse(null));
  }

  /**
   * Returns each harm of some runs once, in its worst form and with the number of runs that have
   * it.
   */
  public static List<Map<String, Object>> json(Runs<List<Harm>> runs) {
    return runs.grouped(harms -> harms, Harm::key).stream()
        .map(same ->
            same.worst(Comparator.comparing(Harm::isCertain).thenComparingLong(Harm::weight))
                .json()
                .put("inRuns", same.results().size())
                .build())
        .toList();
  }
}
