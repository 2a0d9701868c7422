package dev.swarmsim.simulator.advice.swarm.recovery;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.recovery.RecoveryResult;
import dev.swarmsim.simulator.advice.recovery.RecoveryWay;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.swarm.explain.DockerFlaws;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tries the ways to restore a lost quorum, each on its own copy of the swarm. */
public final class QuorumRecovery {
  private static final String TITLE = "How does the swarm get its quorum back?";
  private static final String GONE = "If they are gone for good";

  private QuorumRecovery() {}

  /**
   * Returns the steps and losses of each way. The tone is good if there is a quorum already, and
   * bad if no way works.
   *
   * @param lost machines that lose power first
   * @param survivor the manager on which to force a new cluster; empty for the first
   * @param runs how many for each way; empty for {@link Runs#usualCount}
   */
  public static Advice of(
      Rehearsal rehearsal, List<String> lost, Optional<String> survivor, OptionalInt runs) {
    SwarmState state = crash(rehearsal, lost).state();
    List<Node> up = state.managers().stream().filter(state::isUp).toList();
    List<String> down =
        state.managers().stream().filter(node -> !state.isUp(node)).map(state::name).toList();
    String count = up.size() + " of " + Prose.count(state.managers().size(), "manager") + " up";
    Unknowns unknowns = Unknowns.of(rehearsal.scenario());
    boolean autolock =
        state.store().cluster().filter(one -> one.getSpec().getAutoLockManagers()).isPresent();
    JsonObject data =
        new JsonObject()
            .put("quorum", state.hasQuorum())
            .put("managersUp", up.stream().map(state::name).toList())
            .put("managersDown", down)
            .put("autolock", autolock ? "on" : unknowns.mayAutolock() ? "unknown" : "off")
            .put("ways", List.of());
    if (state.hasQuorum()) {
      return new Advice(
          TITLE,
          Tone.GOOD,
          "The swarm has a quorum ("
              + count
              + "). If machines have failed since the import, name them with --down.",
          List.of(),
          data.build(),
          Optional.of(rehearsal.scenario()));
    }
    if (state.spareManagers() >= 0) {
      return new Advice(
          TITLE,
          Tone.BAD,
          "There is no leader despite "
              + count
              + (autolock
                  ? ". Run docker swarm unlock on each that docker info calls locked. Then check"
                      + " TCP port 2377 between them,"
                  : ". Check TCP port 2377 between them, autolock,")
              + " clocks and disks; do not force a new cluster.",
          List.of(),
          data.build(),
          Optional.of(rehearsal.scenario()));
    }
    List<Node> returning = returning(state);
    List<String> startable = returning.stream().map(state::name).toList();
    Node base = survivor(state, up.isEmpty() ? returning : up, survivor);
    int runCount = runs.orElseGet(() -> Runs.usualCount(state, 2));
    Function<Rehearsal, RecoveryResult> restart =
        run -> RecoveryRoutes.restart(new RecoveryAttempt(crash(run, lost)), startable);
    List<Block.Paragraph> caveats =
        unknowns.has(ImportGap.OTHER_NODES)
            ? List.of(
                new Block.Paragraph(
                    Tone.WARNING,
                    "The effect on other nodes is unknown. Workers that reconnect too late lose"
                        + " their tasks, and those of nodes that stay down are replaced."))
            : List.of();
    var ways = new ArrayList<RecoveryWay>();
    ways.add(
        new RecoveryWay(
            "restart",
            "If managers can be started again",
            Runs.of(rehearsal, runCount, restart),
            caveats));
    if (state.managers().size() > 1 && !autolock) {
      ways.add(
          new RecoveryWay(
              "force-new-cluster",
              GONE + (unknowns.mayAutolock() ? ", and autolock is off" : ""),
              Runs.of(rehearsal.fresh(), runCount, run -> force(crash(run, lost), base)),
              caveats));
    }
    var blocks = new ArrayList<Block>();
    blocks.add(
        new Block.Paragraph(
            Tone.PLAIN,
            "No quorum: %s; down: %s. Running containers continue, but nothing is replaced or changed. Do not restart the nodes that are up."
                .formatted(count, Prose.list(down))));
    if (up.isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.BAD,
              "Without a manager's disk or a backup of /var/lib/docker/swarm, all services, secrets"
                  + " and configs are lost: create a new swarm and deploy again."));
    }
    String unharmed = "Nothing is lost, and no running task stops." + unknowns.forVerdict();
    ways.forEach(way -> blocks.addAll(way.blocks(unharmed)));
    boolean mayBeLocked = state.managers().size() > 1 && (autolock || unknowns.mayAutolock());
    if (mayBeLocked) {
      blocks.addAll(withAutolock(autolock));
    }
    blocks.add(ways.getFirst().runs().basis());
    data.put("ways", ways.stream().map(RecoveryWay::json).toList()).put("runCount", runCount);
    boolean works = ways.stream().anyMatch(RecoveryWay::works);
    return new Advice(
        TITLE,
        works ? Tone.WARNING : Tone.BAD,
        (works
                ? verdict(state, startable, base, ways)
                : "No way restores the quorum in the simulation.")
            + (mayBeLocked ? " " + warning(autolock) : ""),
        blocks,
        data.build(),
        Optional.of(ways.getLast().worst().run()));
  }

  /**
   * Returns the managers that are down, those first whose machine still has their data. The others
   * are left out unless a quorum needs them.
   */
  private static List<Node> returning(SwarmState state) {
    List<Node> down = state.managers().stream().filter(node -> !state.isUp(node)).toList();
    List<Node> intact = down.stream().filter(state::hasMachine).toList();
    return intact.size() >= -state.spareManagers()
        ? intact
        : Stream.concat(intact.stream(), down.stream()).distinct().toList();
  }

  private static String warning(boolean isKnown) {
    return isKnown
        ? "Do not force a new cluster, because autolock is on."
        : DockerFlaws.AUTOLOCK_UNKNOWN;
  }

  private static List<Block> withAutolock(boolean isKnown) {
    var blocks = new ArrayList<Block>();
    blocks.add(new Block.Heading(GONE + (isKnown ? "" : ", and autolock is on")));
    blocks.add(new Block.Paragraph(isKnown ? Tone.BAD : Tone.WARNING, DockerFlaws.AUTOLOCK));
    DockerFlaws.WAYS_WITH_AUTOLOCK.forEach(way -> blocks.add(new Block.Paragraph(Tone.PLAIN, way)));
    return blocks;
  }

  private static Rehearsal crash(Rehearsal rehearsal, List<String> lost) {
    SwarmState state = rehearsal.state();
    List<String> names =
        lost.stream().map(state::node).filter(state::isUp).map(state::name).distinct().toList();
    if (!names.isEmpty()) {
      rehearsal.inject(new NodeFault.Crash(Target.named(names)));
      rehearsal.settle();
    }
    return rehearsal;
  }

  private static Node survivor(SwarmState state, List<Node> candidates, Optional<String> named) {
    Node node = named.map(state::node).orElseGet(candidates::getFirst);
    if (!candidates.contains(node)) {
      throw new RehearsalException(
          "--from must be a surviving manager: "
              + Prose.list(candidates.stream().map(state::name).toList()));
    }
    return node;
  }

  private static RecoveryResult force(Rehearsal rehearsal, Node base) {
    var attempt = new RecoveryAttempt(rehearsal);
    if (!attempt.before().isUp(base)) {
      String name = attempt.before().name(base);
      attempt.instruct(
          "start "
              + name
              + ", or restore a backup of its /var/lib/docker/swarm on a machine with its address");
      attempt.start(name);
    }
    return RecoveryRoutes.force(attempt, base);
  }

  private static String verdict(
      SwarmState state, List<String> down, Node base, List<RecoveryWay> ways) {
    if (!ways.getFirst().works()) {
      return "Force a new cluster on " + state.name(base) + ".";
    }
    return RecoveryWay.start(-state.spareManagers(), down)
        + (ways.size() > 1 && ways.getLast().works()
            ? " Only if that is impossible, force a new cluster on " + state.name(base) + "."
            : "");
  }
}
