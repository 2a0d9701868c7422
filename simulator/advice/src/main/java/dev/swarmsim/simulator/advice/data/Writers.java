package dev.swarmsim.simulator.advice.data;

import dev.swarmsim.simulator.advice.assumption.AssumptionForm;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds replicas that run at the same time on a directory that allows only one writer. */
public final class Writers {
  private final DataRoles roles;
  private final Map<Place, List<Writer>> byPlace = new LinkedHashMap<>();

  /** A directory of some storage; the node is empty if all nodes share it. */
  private record Place(String node, String id, String path) {}

  private record Writer(
      Period<ReplicaMounts> life,
      MountedPaths.Program program,
      MountedPaths.Entry mount,
      boolean certain) {
    Harm.Subject workload() {
      return life.value().workload();
    }
  }

  private Writers(UserAssumptions assumptions) {
    this.roles = new DataRoles(assumptions);
  }

  /**
   * Returns the conflicts that an event has begun.
   *
   * @param touched the replicas of the workloads that it has affected
   * @param others supplies those of all other workloads
   */
  public static List<Observation> of(
      List<Period<ReplicaMounts>> touched,
      Supplier<List<ReplicaMounts>> others,
      UserAssumptions assumptions) {
    var writers = new Writers(assumptions);
    touched.forEach(writers::add);
    if (writers.byPlace.isEmpty()) {
      return List.of();
    }
    others.get().forEach(replica -> writers.add(Period.throughout(replica)));
    var seen = new ArrayList<Observation>();
    for (List<Writer> same : writers.byPlace.values()) {
      List<Writer> initial = same.stream().filter(one -> one.life().heldAtStart()).toList();
      // A new workload that starts with several writers is meant to have them, unless it is a
      // database.
      if (writers.conflicts(initial).isEmpty()
          && (!initial.isEmpty() || same.stream().anyMatch(Writer::certain))) {
        seen.addAll(writers.conflicts(same));
      }
    }
    return List.copyOf(seen);
  }

  /** Returns the conflicts among replicas that run now. */
  public static List<Observation> present(
      List<ReplicaMounts> replicas, UserAssumptions assumptions) {
    return of(
        replicas.stream().map(replica -> new Period<>(replica, 0)).toList(), List::of, assumptions);
  }

  private void add(Period<ReplicaMounts> life) {
    ReplicaMounts replica = life.value();
    var places = new HashSet<Place>();
    for (MountedPaths table : replica.containers()) {
      for (MountedPaths.Entry mount : table.entries()) {
        MountBacking storage = mount.storage();
        boolean certain = roles.needsSingleWriter(replica.workload(), table, mount);
        if (!mount.writable()
            || !storage.lasts()
            || !(certain || roles.mayNeedSingleWriter(replica.workload(), table, mount))) {
          continue;
        }
        boolean everywhere =
            storage.type() == MountBacking.Type.SHARED || roles.isOnAllNodes(storage);
        var place = new Place(everywhere ? "" : replica.node(), storage.id(), storage.path());
        if (places.add(place)) {
          byPlace
              .computeIfAbsent(place, _ -> new ArrayList<>())
              .add(new Writer(life, table.program(), mount, certain));
        }
      }
    }
  }

  private List<Observation> conflicts(List<Writer> writers) {
    var seen = new ArrayList<Observation>();
    for (int later = 1; later < writers.size(); later++) {
      Writer writer = writers.get(later);
      Optional<Writer> rival =
          writers.subList(0, later).stream().filter(other -> conflict(writer, other)).findFirst();
      if (rival.isPresent()
          && !roles.isStated(AssumptionForm.SEVERAL_WRITERS, writer.workload(), writer.mount())) {
        seen.addAll(List.of(observation(writer, rival.get()), observation(rival.get(), writer)));
      }
    }
    return seen;
  }

  /** Another program on a database's files is more likely its backup. */
  private static boolean conflict(Writer one, Writer other) {
    boolean sameProgram =
        one.workload().equals(other.workload())
            || (one.certain() && outline(one.program()).equals(outline(other.program())));
    return sameProgram && one.life().overlaps(other.life());
  }

  /** Hidden values cannot be compared between workloads. */
  private static List<Object> outline(MountedPaths.Program program) {
    return List.of(
        ImageName.of(program.image()).repository(),
        program.command().isEmpty(),
        program.args().isEmpty());
  }

  private Observation observation(Writer writer, Writer other) {
    String who =
        writer.workload().equals(other.workload())
            ? "two of its replicas"
            : "it and " + other.workload().name();
    String detail =
        "%s run at the same time on %s at %s"
            .formatted(who, writer.mount().storage().label(), writer.mount().path());
    Harm.Reason reason = Harm.Reason.of(detail);
    if (!writer.certain()) {
      String name = DataRoles.name(writer.workload(), writer.mount());
      reason =
          reason.dependingOn(
              Optional.of(
                  roles.doubt(
                      "the program on " + name + ", which may allow several writers",
                      AssumptionForm.SEVERAL_WRITERS,
                      name)));
    }
    return new Observation.Data(Harm.Kind.DATA_SHARED, writer.workload(), reason);
  }
}
