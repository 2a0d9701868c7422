package dev.swarmsim.cli.lesson;

import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.Stage.Printed;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Facts.NodeState;
import dev.swarmsim.simulator.why.Accounts;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Operations for lesson scripts: drive the simulated swarm and print what happens. */
public final class Scene {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final WorldStage stage;
  private final LessonLog log;
  private final Screen screen;

  /** Number of lines of the election explanation already printed or skipped. */
  private int electionLinesSeen;

  /**
   * @param log receives the log of the stage
   */
  public Scene(WorldStage stage, LessonLog log, Screen screen) {
    this.stage = stage;
    this.log = log;
    this.screen = screen;
  }

  WorldStage stage() {
    return stage;
  }

  Facts facts() {
    return stage.facts();
  }

  Screen screen() {
    return screen;
  }

  void say(String text) {
    screen.prose(text);
  }

  /** Runs a docker command to completion and prints its output. */
  Printed docker(String node, String command) {
    screen.typed(stage.nowNanos(), node, command);
    Printed printed = stage.docker(node, command, TIMEOUT_NANOS);
    screen.printed(printed);
    return printed;
  }

  /** Advances virtual time. */
  void advance(int seconds) {
    stage.runFor(TimeUnit.SECONDS.toNanos(seconds));
  }

  /**
   * Advances time until a condition holds, checking every 100 ms for up to two minutes.
   *
   * @return the elapsed virtual seconds
   */
  double waitUntil(BooleanSupplier claim) {
    long begin = stage.nowNanos();
    long end = begin + 2 * TIMEOUT_NANOS;
    while (!claim.getAsBoolean() && stage.nowNanos() < end) {
      stage.runFor(POLL_NANOS);
    }
    return (stage.nowNanos() - begin) / 1e9;
  }

  /** Prints the log lines that are new since the last call. */
  void printLog() {
    screen.block(log.drain(Screen.WIDTH));
  }

  /** Skips the log lines and elections so far. */
  void skipLog() {
    log.clear();
    electionLinesSeen = stage.accounts().of(Accounts.ELECTIONS).size();
  }

  /** Explains the elections that have not been printed or skipped yet. */
  List<String> elections() {
    List<String> all = stage.accounts().of(Accounts.ELECTIONS);
    List<String> fresh = all.subList(electionLinesSeen, all.size());
    electionLinesSeen = all.size();
    return fresh;
  }

  /** Draws the machines, except those that are off and removed from the swarm. */
  void picture() {
    screen.picture(
        stage.nodes().stream()
            .filter(node -> node.up() || facts().node(node.name()) != NodeState.NONE)
            .toList());
  }

  void arithmetic() {
    screen.arithmetic(new QuorumArithmetic(facts().managers(), facts().managersUp()));
  }

  /** Returns the state of a node. */
  NodeView node(String name) {
    return stage.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Counts a service's running containers on the machines, regardless of the managers' view. */
  int running(String service) {
    return facts().running(Optional.of(service), Optional.empty());
  }

  /** Returns the managers in order. */
  List<NodeView> managers() {
    return stage.nodes().stream().filter(NodeView::manager).toList();
  }

  /** Returns the workers in order. */
  List<NodeView> workers() {
    return stage.nodes().stream().filter(node -> !node.manager()).toList();
  }

  /** Returns whether the newest committed state has some node in that state. */
  boolean anyIs(NodeState state) {
    return stage.nodes().stream().anyMatch(node -> facts().node(node.name()) == state);
  }

  /** Returns whether the newest committed state has all nodes in that state. */
  boolean allAre(NodeState state) {
    return stage.nodes().stream().allMatch(node -> facts().node(node.name()) == state);
  }

  /** Returns the name of the leader. */
  String leader() {
    return facts().leader().orElseThrow(() -> new IllegalStateException("there is no leader"));
  }
}
