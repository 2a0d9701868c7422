package dev.swarmsim.simulator.swarm.repair;

import dev.swarmsim.raft.Member;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.swarm.explain.DockerFlaws;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.SwarmCopies;
import dev.swarmsim.simulator.swarm.world.Troubles;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the steps that remove the lost managers of a working swarm, and add voters. It also rejoins
 * <em>strays</em>: machines that are in swarm mode, but will never follow this swarm by themselves.
 */
final class SwarmRebuild {
  /** A promotion takes about 15 s. One that is older than this has failed. */
  private static final long PROMOTION_NANOS = 30_000_000_000L;

  private final SimWorld world;
  private final Inventory inventory;
  private final SwarmCopies copies;
  private final Quorum group;
  private final Set<String> gone;
  private final List<Member> members;
  private final StoreView store;

  /** The machines of the voters that stay. */
  private final List<String> voters;

  /** The manager on which the commands are typed. */
  private final String base;

  SwarmRebuild(
      SimWorld world, Inventory inventory, SwarmCopies copies, Quorum group, Set<String> gone) {
    this.world = world;
    this.inventory = inventory;
    this.copies = copies;
    this.group = group;
    this.gone = gone;
    this.store = world.objects(group.leaderName()).orElseThrow();
    this.members = world.member(group.leaderName()).orElseThrow().configuration().voters();
    this.voters = group.reach();
    this.base =
        voters.stream()
            .min(
                Comparator.comparing(this::isDemoted)
                    .thenComparing(name -> !name.equals(group.leaderName())))
            .orElseThrow();
  }

  /** Returns whether a voter's demotion is pending: it waits for a quorum without that voter. */
  private boolean isDemoted(String voter) {
    return world
        .machines()
        .named(voter)
        .saved()
        .flatMap(saved -> store.get(ObjectKind.NODE, saved.nodeId()))
        .filter(node -> node.getSpec().getDesiredRole() == NodeSpec.Role.WORKER)
        .isPresent();
  }

  /** Returns the lines that demote managers, and then remove nodes. */
  static List<String> removal(List<String> managers, List<String> nodes) {
    var lines = new ArrayList<String>();
    if (!managers.isEmpty()) {
      lines.add("docker node demote " + String.join(" ", managers));
      lines.add("sleep 5");
    }
    if (!nodes.isEmpty()) {
      lines.add("docker node rm --force " + String.join(" ", nodes));
    }
    return lines;
  }

  static String promotion(List<String> workers) {
    return "docker node promote %s  # %s"
        .formatted(String.join(" ", workers), DockerFlaws.FIRST_ADDRESS_COMMENT);
  }

  /** Returns whether a node has just been promoted, and has had no time to join the Raft group. */
  private boolean isBeingPromoted(Node node) {
    long age =
        world.network().clock(group.leaderName()).wallNanos() - node.getMeta().getUpdatedAt();
    return node.getSpec().getDesiredRole() == NodeSpec.Role.MANAGER
        && age < PROMOTION_NANOS
        && machineOf(node)
            .filter(one -> one.up() && !voters.contains(one.hostname()) && !hasOtherMember(one))
            .filter(one -> copies.error(one.hostname()).isEmpty())
            .isPresent();
  }

  RepairWay way() {
    List<String> promoted =
        store.all(ObjectKind.NODE).stream()
            .filter(this::isBeingPromoted)
            .map(SwarmRebuild::hostname)
            .sorted(NaturalOrder.INSTANCE)
            .toList();
    if (!promoted.isEmpty()) {
      String goal = "wait for the promotion of " + Prose.list(promoted);
      return RepairWay.of(
          List.of(new RepairStep(RepairStep.Kind.MILD, goal, base, List.of("sleep 30"))));
    }
    var strays = new ArrayList<Machine>();
    var byReason = new LinkedHashMap<String, List<String>>();
    var dormant = new ArrayList<String>();
    for (Machine machine : world.machines().all()) {
      Optional<String> why = machine.powered() ? whyStray(machine) : Optional.empty();
      if (why.isPresent()) {
        strays.add(machine);
        byReason.computeIfAbsent(why.get(), _ -> new ArrayList<>()).add(machine.hostname());
      } else if (hasOtherMember(machine) && !gone.contains(machine.hostname())) {
        dormant.add(machine.hostname());
      }
    }
    var notes = new ArrayList<String>();
    byReason.forEach((why, names) ->
        notes.add("%s must leave and join again: %s".formatted(Prose.list(names), why)));
    if (!dormant.isEmpty()) {
      notes.add(
          "keep %s off, or start one at a time and ask again: old managers can form a second swarm"
              .formatted(Prose.list(dormant)));
    }
    var steps = new ArrayList<RepairStep>();
    if (!strays.isEmpty()) {
      List<String> names = strays.stream().map(Machine::hostname).toList();
      steps.add(
          new RepairStep(
              RepairStep.Kind.MEMBERSHIP,
              "let %s leave".formatted(Prose.list(names)),
              base,
              names.stream()
                  .map(
                      name -> "ssh %s docker swarm leave --force  # ends its tasks".formatted(name))
                  .toList()));
    }
    removal(strays).ifPresent(steps::add);
    steps.addAll(joins(strays));
    return new RepairWay(notes, steps);
  }

  /** Removes obsolete nodes. Only voters are demoted first: Docker rejects that for others. */
  private Optional<RepairStep> removal(List<Machine> strays) {
    List<Node> obsolete =
        store.all(ObjectKind.NODE).stream()
            .filter(node -> isObsolete(node, strays))
            .sorted(Comparator.comparing(SwarmRebuild::hostname, NaturalOrder.INSTANCE))
            .toList();
    if (obsolete.isEmpty()) {
      return Optional.empty();
    }
    List<Node> voting = obsolete.stream().filter(this::hasVote).toList();
    String names = Prose.list(obsolete.stream().map(SwarmRebuild::hostname).toList());
    return Optional.of(
        new RepairStep(
            RepairStep.Kind.MEMBERSHIP,
            (obsolete.size() == 1 ? "remove the old node of " : "remove the old nodes of ") + names,
            base,
            removal(references(voting), references(obsolete))));
  }

  private boolean hasOtherMember(Machine machine) {
    return inventory
        .inUse(machine.hostname())
        .filter(copy -> copy.version().group() != group.group())
        .isPresent();
  }

  /** Returns why a machine that is in a swarm will never follow this one by itself. */
  private Optional<String> whyStray(Machine machine) {
    String name = machine.hostname();
    Optional<SavedNode> saved = machine.saved();
    if (saved.isEmpty()) {
      return copies.isJoining(name) ? Optional.of("a join there has not ended") : Optional.empty();
    } else if (voters.contains(name)) {
      return Optional.empty();
    } else if (hasOtherMember(machine)
        || store.get(ObjectKind.CLUSTER, saved.get().clusterId()).isEmpty()) {
      return Optional.of("the state there is that of another cluster");
    } else if (store.get(ObjectKind.NODE, saved.get().nodeId()).isEmpty()) {
      return Optional.of("the swarm has no such node");
    } else if (saved.get().raftId() != 0) {
      return Optional.of("the manager there has no vote, or cannot start");
    } else if (copies.error(name).isPresent() || new Troubles(world).isLocked(name)) {
      return Optional.of("the swarm component there cannot start");
    }
    boolean knowsManager =
        saved.get().managers().stream()
            .anyMatch(peer -> voters.contains(world.machines().at(peer.getAddress()).hostname()));
    return knowsManager ? Optional.empty() : Optional.of("no manager that is left is known there");
  }

  /** Returns whether a node is that of a stray machine, or of a manager that cannot return. */
  private boolean isObsolete(Node node, List<Machine> strays) {
    Optional<Machine> machine = machineOf(node);
    if (machine.isEmpty()) {
      return node.getRole() == NodeSpec.Role.MANAGER || isFormerVoter(node);
    }
    Machine own = machine.get();
    return strays.contains(own)
        || gone.contains(own.hostname())
        || (!own.powered() && (hasOtherMember(own) || hasVote(node)));
  }

  private boolean hasVote(Node node) {
    return members.stream().anyMatch(voter -> voter.name().equals(node.getId()));
  }

  /**
   * Returns whether a node is or was a voter. A forced cluster lists the former managers as workers
   * that are down.
   */
  private boolean isFormerVoter(Node node) {
    return hasVote(node)
        || inventory.groups().stream().anyMatch(one -> one.voters().contains(hostname(node)));
  }

  /** Returns a node's machine, preferring a voter: after a restore, two may have its id. */
  private Optional<Machine> machineOf(Node node) {
    return world.machines().all().stream()
        .filter(one -> one.saved().map(SavedNode::nodeId).equals(Optional.of(node.getId())))
        .min(Comparator.comparing(one -> !voters.contains(one.hostname())));
  }

  private static String hostname(Node node) {
    String name = node.getDescription().getHostname();
    return name.isEmpty() ? node.getId() : name;
  }

  /** Returns the nodes' host names, or the id where Docker would reject an ambiguous name. */
  private List<String> references(List<Node> nodes) {
    List<String> names = store.all(ObjectKind.NODE).stream().map(SwarmRebuild::hostname).toList();
    return nodes.stream()
        .map(node ->
            Collections.frequency(names, hostname(node)) > 1 ? node.getId() : hostname(node))
        .map(DockerCommandLine::quote)
        .toList();
  }

  /** Former managers return first, then free machines join, and then workers are promoted. */
  private List<RepairStep> joins(List<Machine> strays) {
    int oddSize = (group.votes().size() - 1) | 1;
    // Two voters fail more often than one, so grow only if three can be reached.
    boolean canGrow =
        world.machines().all().stream().filter(Machine::up).count() >= RepairGuide.TOLERANT_VOTERS;
    int target =
        canGrow || group.votes().size() == 2 ? Math.max(RepairGuide.TOLERANT_VOTERS, oddSize) : 1;
    int missing = target - voters.size();
    var steps = new ArrayList<RepairStep>();
    List<Machine> free =
        world.machines().all().stream()
            .filter(one -> strays.contains(one) || (one.up() && one.saved().isEmpty()))
            .sorted(Comparator.comparing(one -> one.firstPlan().part() == NodePlan.Part.WORKER))
            .toList();
    var joining = new ArrayList<String>();
    var lines = new ArrayList<String>();
    for (Machine machine : free) {
      if (missing > 0 || strays.contains(machine)) {
        joining.add(machine.hostname());
        lines.add(
            "ssh %s $(docker swarm join-token %s | grep 'swarm join')"
                .formatted(machine.hostname(), missing-- > 0 ? "manager" : "worker"));
      }
    }
    if (!joining.isEmpty()) {
      RepairStep.Kind kind = strays.isEmpty() ? RepairStep.Kind.GROWTH : RepairStep.Kind.MEMBERSHIP;
      steps.add(new RepairStep(kind, "let %s join".formatted(Prose.list(joining)), base, lines));
    }
    List<Node> workers =
        store.all(ObjectKind.NODE).stream()
            .filter(node -> node.getSpec().getDesiredRole() == NodeSpec.Role.WORKER)
            .filter(node -> !hasVote(node))
            .filter(node ->
                machineOf(node).filter(one -> one.up() && !strays.contains(one)).isPresent())
            // A new leader lists each node as unknown until it reports.
            .filter(node -> node.getStatus().getState() != NodeStatus.State.DOWN)
            .sorted(Comparator.comparing(SwarmRebuild::hostname, NaturalOrder.INSTANCE))
            .limit(Math.max(0, missing))
            .toList();
    if (!workers.isEmpty()) {
      steps.add(
          new RepairStep(
              RepairStep.Kind.GROWTH,
              "promote " + Prose.list(workers.stream().map(SwarmRebuild::hostname).toList()),
              base,
              List.of(promotion(references(workers)))));
    }
    return steps;
  }
}
