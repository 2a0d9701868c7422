package dev.swarmsim.server.control;

import static dev.swarmsim.simulator.run.metrics.Exposition.label;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.metrics.Exposition;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.runner.meter.Visitors;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.SortedMap;

/**
 * Prometheus metrics of a live world.
 *
 * <p>The orchestrator adds its own. Those named {@code engine_daemon_*} are what dockerd exposes at
 * its {@code metrics-addr}. One endpoint serves all nodes here, so they have an additional {@code
 * node} label. Metrics named {@code swarmsim_*} are our own; dockerd exposes neither term nor
 * commit index.
 */
final class Metrics {
  private static final double NANOS = 1e9;

  private final Exposition out = new Exposition();
  private final LiveWorld world;
  private final WorldStage stage;

  private Metrics(LiveWorld world, WorldStage stage) {
    this.world = world;
    this.stage = stage;
  }

  /** Renders the current metrics. Runs on the world's thread. */
  static String of(LiveWorld world, WorldStage stage) {
    var metrics = new Metrics(world, stage);
    metrics.time();
    metrics.checks();
    metrics.quorum();
    metrics.visitors();
    stage.cluster().writeMetrics(stage.nodes(), metrics.out);
    if (stage.orchestrator().has(Capability.CONTAINERS)) {
      new EngineMetrics(stage, metrics.out).write();
    }
    return metrics.out.text();
  }

  private void time() {
    out.single(
        "swarmsim_virtual_seconds_total",
        "counter",
        "Virtual time since 2026-01-01, the epoch of simulated dates.",
        stage.nowNanos() / NANOS);
    out.single(
        "swarmsim_world_seconds_total",
        "counter",
        "Virtual time since the simulation started.",
        (stage.nowNanos() - stage.beganNanos()) / NANOS);
    out.single(
        "swarmsim_events_total",
        "counter",
        "Number of simulation events processed.",
        (double) stage.events());
    out.single("swarmsim_speed", "gauge", "Virtual seconds per real second.", world.speed());
    out.single(
        "swarmsim_behind_seconds",
        "gauge",
        "Lag of virtual time behind the configured speed.",
        world.behindNanos() / NANOS);
    out.family("swarmsim_node_up", "gauge", "Whether the machine and its daemon are running.");
    for (NodeView node : stage.nodes()) {
      out.line("swarmsim_node_up", label("node", node.name()), node.up() ? 1 : 0);
    }
  }

  private void checks() {
    String name = "swarmsim_check_breaches_total";
    out.family(name, "counter", "Number of violations of each check.");
    SortedMap<String, Long> counts = world.violations().counts();
    for (ScenarioCatalogue.Entry entry : Orchestrators.plugin(stage.orchestrator()).checks()) {
      String check = entry.name();
      out.line(name, label("check", check), counts.getOrDefault(check, 0L));
    }
  }

  private void quorum() {
    Quorum quorum = world.recorder().quorum();
    out.single(
        "swarmsim_quorum_voters",
        "gauge",
        "Number of voting Raft members.",
        quorum.voters().size());
    out.single(
        "swarmsim_quorum_majority",
        "gauge",
        "Number of voters needed for a majority.",
        quorum.majority());
    out.single(
        "swarmsim_quorum_together",
        "gauge",
        "Size of the largest connected group of running voters.",
        quorum.reach().size());
    out.single(
        "swarmsim_quorum_writable",
        "gauge",
        "Like swarmsim_writable, but also 1 while a quorum elects its leader.",
        world.recorder().hasWorkingQuorum() ? 1 : 0);
    out.single(
        "swarmsim_writable",
        "gauge",
        "Whether a write would commit now.",
        stage.facts().writable() ? 1 : 0);
  }

  private void visitors() {
    String name = "swarmsim_visitors_served_ratio";
    out.family(name, "gauge", "Share of the requests to a published port that would be served.");
    for (Visitors.OfPort port : new Visitors(stage.cluster()).read()) {
      out.line(name, label("port", Integer.toString(port.port())), port.servedShare());
    }
  }
}
