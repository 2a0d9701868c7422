package dev.swarmsim.simulator.advice.data;

import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.AssumptionForm;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Observation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Finds the directories in which a new replica does not see what its predecessor wrote. */
public final class DataComparison {
  private final UserAssumptions assumptions;
  private final DataRoles roles;
  private final boolean hasPeers;
  private final Map<String, ReplicaMounts> bySlot = new HashMap<>();
  private final Map<String, List<ReplicaMounts>> byNode = new HashMap<>();
  private final List<Observation> seen = new ArrayList<>();

  /** A directory of an old replica. */
  private record Written(
      ReplicaMounts replica, MountedPaths table, MountedPaths.Entry mount, DataRole role) {
    MountBacking storage() {
      return mount.storage();
    }

    String name() {
      return DataRoles.name(replica.workload(), mount);
    }
  }

  private DataComparison(UserAssumptions assumptions, List<ReplicaMounts> started, int replicas) {
    this.assumptions = assumptions;
    this.roles = new DataRoles(assumptions);
    this.hasPeers = replicas > 1;
    for (ReplicaMounts replica : started) {
      bySlot.putIfAbsent(replica.slot(), replica);
      byNode.computeIfAbsent(replica.node(), _ -> new ArrayList<>()).add(replica);
    }
  }

  /**
   * Compares the replicas of one workload. One without a successor was removed on purpose, or is
   * reported as missing.
   *
   * @param replicas how many the workload had
   */
  public static List<Observation> of(
      List<ReplicaMounts> stopped,
      List<ReplicaMounts> started,
      int replicas,
      UserAssumptions assumptions) {
    var comparison = new DataComparison(assumptions, started, replicas);
    for (ReplicaMounts old : stopped) {
      if (comparison.bySlot.containsKey(old.slot())) {
        old.containers().forEach(table -> comparison.compare(old, table));
      }
    }
    return comparison.seen;
  }

  /** Returns the data that ends with replicas that the user has removed. */
  public static List<Observation> ofRemoved(
      List<ReplicaMounts> removed, UserAssumptions assumptions) {
    var comparison = new DataComparison(assumptions, List.of(), removed.size());
    removed.forEach(
        replica -> replica.containers().forEach(table -> comparison.discard(replica, table)));
    return comparison.seen;
  }

  private void discard(ReplicaMounts replica, MountedPaths table) {
    for (MountedPaths.Entry mount : table.entries()) {
      var written = new Written(replica, table, mount, roles.of(replica.workload(), table, mount));
      if (matters(written) && !mount.storage().lasts()) {
        report(
            Harm.Kind.DATA_DISCARDED,
            written,
            mount.path() + " is on " + mount.storage().label(),
            Optional.empty());
      }
    }
  }

  /** Returns whether a replica has any directory to compare. Most have none. */
  public static boolean mayHaveData(ReplicaMounts replica, UserAssumptions assumptions) {
    return replica.containers().stream().anyMatch(table -> !table.entries().isEmpty())
        || !assumptions.stated(AssumptionForm.MATTERS).isEmpty();
  }

  private void compare(ReplicaMounts old, MountedPaths table) {
    var paths = new TreeSet<String>();
    table.entries().forEach(mount -> paths.add(mount.path()));
    // A new mount hides what was written at its path.
    MountedPaths next = counterpart(bySlot.get(old.slot()), table);
    for (MountedPaths.Entry mount : next.entries()) {
      if (table.at(mount.path()).storage().lasts()
          && (mount.storage().lasts() || roles.of(old.workload(), next, mount).alwaysMatters())) {
        paths.add(mount.path());
      }
    }
    if (table.equals(old.containers().getFirst())) {
      paths.addAll(statedPaths(old));
    }
    for (String path : paths) {
      MountedPaths.Entry mount = table.at(path);
      var written = new Written(old, table, mount, roles.of(old.workload(), table, mount));
      if (matters(written)) {
        follow(written);
      }
    }
  }

  /** Returns the directories that the user has named, and that are no mount of any container. */
  private List<String> statedPaths(ReplicaMounts old) {
    var paths = new ArrayList<String>();
    for (Assumption line : assumptions.stated(AssumptionForm.MATTERS)) {
      for (String subject : line.subjects()) {
        String path = MountedPaths.normal(subject.substring(subject.indexOf(':') + 1));
        boolean ofSidecar =
            old.containers().stream()
                .skip(1)
                .anyMatch(table -> table.at(path).storage().type() != MountBacking.Type.UNMOUNTED);
        if (!ofSidecar && !path.contains("*") && line.names(old.workload().name() + ":" + path)) {
          paths.add(path);
        }
      }
    }
    return paths;
  }

  /**
   * Lasting storage shows that the user wants to keep the files, and scratch space that they do
   * not.
   */
  private static boolean matters(Written written) {
    if (!written.mount().writable() || written.role() == DataRole.DISPOSABLE) {
      return false;
    }
    return written.role().alwaysMatters()
        || written.storage().lasts()
        || (written.role() == DataRole.UNKNOWN
            && written.storage().type() == MountBacking.Type.ANONYMOUS);
  }

  private void follow(Written written) {
    ReplicaMounts old = written.replica();
    ReplicaMounts successor = bySlot.get(old.slot());
    // Replicas that swap their nodes still serve the same files.
    var readers = new ArrayList<>(List.of(successor));
    readers.addAll(byNode.getOrDefault(old.node(), List.of()));
    for (ReplicaMounts reader : readers) {
      MountedPaths next = counterpart(reader, written.table());
      if (sees(reader, next.at(written.mount().path()), written)) {
        if (next.container().equals(written.table().container())
            && !next.program().dataVariables().equals(written.table().program().dataVariables())) {
          report(
              Harm.Kind.DATA_LOST,
              written,
              "a variable for its data directory has changed",
              Optional.of(newSettings(written)));
        }
        return;
      }
    }
    if (written.storage().lasts()) {
      explainLasting(written, successor);
    } else {
      explainTemporary(written);
    }
  }

  private boolean sees(ReplicaMounts reader, MountedPaths.Entry mount, Written written) {
    return mount
        .storage()
        .hasFilesOf(
            written.storage(),
            reader.node().equals(written.replica().node())
                || roles.isOnAllNodes(written.storage()));
  }

  private static MountedPaths counterpart(ReplicaMounts replica, MountedPaths old) {
    return replica.containers().stream()
        .filter(table -> table.container().equals(old.container()))
        .findFirst()
        .orElse(replica.containers().getFirst());
  }

  private void explainTemporary(Written written) {
    boolean unmounted = written.storage().type() == MountBacking.Type.UNMOUNTED;
    boolean stated =
        roles.isStated(AssumptionForm.MATTERS, written.replica().workload(), written.mount());
    String detail = written.mount().path() + " is on " + written.storage().label();
    if (stated) {
      report(Harm.Kind.DATA_LOST, written, detail, Optional.empty());
    } else if (unmounted && written.role() == DataRole.FILES) {
      // Unlike a database, such a program is often run with all its files in the image.
      report(Harm.Kind.DATA_DISCARDED, written, detail, Optional.empty());
    } else {
      // A database may copy its data from the other replicas.
      boolean unsure =
          written.role() == DataRole.UNKNOWN
              || (written.role() == DataRole.DATABASE && hasPeers)
              || (unmounted && mayBeUnused(written));
      report(
          Harm.Kind.DATA_LOST,
          written,
          detail,
          unsure ? Optional.of(whetherItMatters(written)) : Optional.empty());
    }
  }

  /** A hidden command may run a client, and a configuration file may choose another mount. */
  private static boolean mayBeUnused(Written ofImage) {
    return ofImage.table().program().hasHiddenArgs()
        || ofImage.table().entries().stream()
            .anyMatch(mount ->
                DataRoles.canKeepData(mount)
                    && !MountedPaths.contains(mount.path(), ofImage.mount().path()));
  }

  private void explainLasting(Written written, ReplicaMounts successor) {
    MountBacking storage = written.storage();
    String path = written.mount().path();
    MountedPaths next = counterpart(successor, written.table());
    MountBacking now = next.at(path).storage();

    if (now.hasFilesOf(storage, true) && storage.type() != MountBacking.Type.SHARED) {
      report(
          Harm.Kind.DATA_LEFT,
          written,
          storage.label() + " stays on " + written.replica().node(),
          whetherShared(storage));
      return;
    }
    Optional<String> doubt = Optional.empty();
    boolean stillMounted =
        successor.containers().stream()
            .flatMap(table -> table.entries().stream())
            .anyMatch(mount -> sees(successor, mount, written));
    boolean isSidecar = !written.table().equals(written.replica().containers().getFirst());
    if (stillMounted && (isSidecar || !next.program().equals(written.table().program()))) {
      doubt = Optional.of(newSettings(written));
    } else if (storage.type() == MountBacking.Type.HOST && !written.role().alwaysMatters()) {
      doubt = Optional.of(whetherItMatters(written));
    }
    String place = now.label().equals(storage.label()) ? "another directory of it" : now.label();
    String detail = "%s was on %s, and is now on %s".formatted(path, storage.label(), place);
    report(
        Harm.Kind.DATA_LOST,
        written,
        Harm.Reason.of(now.lasts() ? HarmCause.NEW_STORAGE : HarmCause.OTHER, detail)
            .dependingOn(doubt));
  }

  private static String newSettings(Written written) {
    return "the new settings for " + written.name() + ", which may or may not lead to its data";
  }

  private String whetherItMatters(Written written) {
    return roles.doubt(
        "the files in " + written.name() + ", which may be disposable",
        AssumptionForm.DISPOSABLE,
        written.name());
  }

  private Optional<String> whetherShared(MountBacking storage) {
    String clause = ", which may be a network file system";
    return switch (storage.type()) {
      case HOST ->
          Optional.of(
              roles.doubt(
                  "the path " + storage.path() + clause,
                  AssumptionForm.SHARED_PATH,
                  storage.path()));
      case DEVICE -> Optional.of("the device of " + storage.label() + clause);
      default -> Optional.empty();
    };
  }

  private void report(Harm.Kind kind, Written written, String detail, Optional<String> doubt) {
    report(kind, written, Harm.Reason.of(detail).dependingOn(doubt));
  }

  private void report(Harm.Kind kind, Written written, Harm.Reason reason) {
    if (!assumptions.rulesOut(reason.doubt())) {
      seen.add(new Observation.Data(kind, written.replica().workload(), reason));
    }
  }
}
