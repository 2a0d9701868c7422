package dev.swarmsim.simulator.advice.swarm.maintenance;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.placement.RecentFailures;
import dev.swarmsim.scheduler.placement.Scheduler;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.maintenance.Upkeep;
import dev.swarmsim.simulator.advice.rehearsal.Pictures;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmData;
import dev.swarmsim.simulator.advice.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.advice.swarm.survive.LossModel;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The upkeep of a swarm's nodes.
 *
 * <p>Workers are rebooted first and the leader last, so that there is one election. Among equals
 * the emptiest node goes first, and one whose tasks would find no room waits, since each drain
 * repacks the swarm.
 */
public final class SwarmUpkeep implements Upkeep<Rehearsal, Node> {
  @Override
  public SwarmState state(Rehearsal run) {
    return run.state();
  }

  @Override
  public List<NodeSafety.Operation> operations(Node node) {
    return Arrays.stream(NodeSafety.Operation.values())
        .filter(one -> one != NodeSafety.Operation.DEMOTE || SwarmState.isManager(node))
        .toList();
  }

  @Override
  public String caveat(Rehearsal run) {
    return Unknowns.of(run.scenario()).forVerdict();
  }

  @Override
  public Supplier<List<Block>> pictures(Rehearsal run) {
    SwarmState before = run.state();
    ImpactWatch watch = run.watch();
    return () -> List.of(Pictures.chart(watch.impacts()), SwarmState.picture(before, run.state()));
  }

  @Override
  public Attempt attempt(
      Rehearsal rehearsal, Node node, NodeSafety.Operation operation, long downNanos) {
    var procedure = new Procedure(rehearsal);
    switch (operation) {
      case DEMOTE -> procedure.docker("", "node", "demote", procedure.state().reference(node));
      case DRAIN -> procedure.availability(node, "drain", "");
      case REBOOT -> procedure.reboot(node, downNanos);
      case REMOVE -> remove(procedure, node);
    }
    return procedure.finish();
  }

  private static void remove(Procedure procedure, Node node) {
    boolean up = procedure.state().isUp(node);
    String reference = procedure.state().reference(node);
    if (SwarmState.isManager(node)) {
      procedure.docker("", "node", "demote", reference);
    }
    if (up) {
      procedure.availability(node, "drain", "wait until its tasks run elsewhere");
      procedure.shutDown(node);
    }
    procedure.docker("", "node", "rm", reference);
  }

  @Override
  public Attempt upgrade(Rehearsal run, Node node, long downNanos) {
    var procedure = new Procedure(run);
    reboot(procedure, node, downNanos);
    return procedure.finish();
  }

  @Override
  public Node next(Rehearsal run, List<Node> waiting) {
    SwarmState state = run.state();
    var model = new LossModel(state);
    List<Node> ranked =
        waiting.stream()
            .sorted(
                Comparator.comparing(state::leads)
                    .thenComparing(SwarmState::isManager)
                    .thenComparingInt(node -> state.usage(node).activeTasks()))
            .toList();
    return ranked.stream()
        .filter(node -> !state.leads(node) && !model.outcomes(List.of(node)).getFirst().isHarmful())
        .findFirst()
        .orElse(ranked.getFirst());
  }

  private static void reboot(Procedure procedure, Node node, long downNanos) {
    SwarmState state = procedure.state();
    NodeSpec.Availability availability = node.getSpec().getAvailability();
    if (availability == NodeSpec.Availability.DRAIN) {
      procedure.reboot(node, downNanos);
      return;
    }
    List<Service> bridged =
        state.services().stream().filter(service -> needsExtraTask(state, service, node)).toList();
    if (!bridged.isEmpty()) {
      procedure.availability(node, "pause", "");
      scale(procedure, bridged, 1, "all tasks are on this node: start one elsewhere");
      bridged.forEach(service ->
          procedure.find(
              Tone.WARNING,
              "needs an extra task for a short time: " + ObjectKind.SERVICE.name(service)));
    }
    List<Service> pinned =
        state.services().stream().filter(service -> needsPin(state, service, node)).toList();
    pinned.forEach(
        service -> constrain(procedure, service, "add", node, "keeps it with its volume"));
    procedure.availability(node, "drain", "wait until its tasks run elsewhere");
    if (!bridged.isEmpty()) {
      scale(procedure, bridged, 0, "");
    }
    procedure.reboot(node, downNanos);
    procedure.availability(
        node, Prose.word(availability), pinned.isEmpty() ? "" : "wait until its tasks run again");
    pinned.forEach(service -> constrain(procedure, service, "rm", node, ""));
  }

  private static boolean runsOnlyOn(SwarmState state, Service service, Node node) {
    List<Task> running = state.running(service);
    return service.getSpec().hasReplicated()
        && state.isSteady(service)
        && !running.isEmpty()
        && running.stream().allMatch(task -> task.getNodeId().equals(node.getId()));
  }

  /** A gap does less harm than a start on an empty volume. */
  private static boolean needsPin(SwarmState state, Service service, Node node) {
    return runsOnlyOn(state, service, node)
        && !new SwarmData(state).localVolumes(service).isEmpty()
        && Shortfalls.confinement(state, service, List.of(state.name(node))).isEmpty();
  }

  /** A constraint that the node meets restarts no task. */
  private static void constrain(
      Procedure procedure, Service service, String edit, Node node, String comment) {
    procedure.docker(
        comment,
        "service",
        "update",
        "--constraint-" + edit,
        "node.id==" + node.getId(),
        ObjectKind.SERVICE.name(service));
  }

  /** A drain stops tasks before it starts their replacements, whatever the update order. */
  private static boolean needsExtraTask(SwarmState state, Service service, Node node) {
    List<Task> running = state.running(service);
    // Two tasks that write to the same data could corrupt it.
    boolean stateless =
        service.getSpec().getTask().getContainer().getMountsList().stream()
            .allMatch(mount ->
                mount.getReadOnly()
                    || mount.getType() == Mount.Type.TMPFS
                    || mount.getSource().endsWith("/docker.sock"));
    if (!stateless
        || !runsOnlyOn(state, service, node)
        || new SwarmData(state).ofMove(service, node).stream().anyMatch(Harm::concernsFiles)) {
      return false;
    }
    List<NodeUsage> elsewhere =
        state.nodes().stream()
            .filter(other -> !other.getId().equals(node.getId()))
            .map(state::usage)
            .toList();
    return new Scheduler(elsewhere, new RecentFailures(), 0)
        .place(List.of(SwarmState.replacement(service, running.getFirst())))
        .unplaced()
        .isEmpty();
  }

  private static void scale(
      Procedure procedure, List<Service> services, int extra, String comment) {
    Stream<String> sizes =
        services.stream()
            .map(service ->
                ObjectKind.SERVICE.name(service)
                    + "="
                    + (service.getSpec().getReplicated().getReplicas() + extra));
    procedure.docker(
        comment, Stream.concat(Stream.of("service", "scale"), sizes).toArray(String[]::new));
  }

  @Override
  public String chooser() {
    return "Docker";
  }
}
