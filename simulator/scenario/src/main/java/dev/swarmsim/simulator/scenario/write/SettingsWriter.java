package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.base.text.ByteSizes;
import dev.swarmsim.simulator.scenario.ClockModel;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.Settings;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;

/** Writes {@code cluster:}, {@code settings:}, {@code network:} and {@code disk:}. */
final class SettingsWriter {
  private static final int CPU_DECIMALS = 9;

  private SettingsWriter() {}

  static FlowMap cluster(ClusterLayout plan, QuorumRule rule, String importedFrom) {
    return machines(plan, importedFrom)
        .unless(!plan.staticPods(), "static-pods", "true")
        .unless(rule == QuorumRule.MAJORITY, "quorum-rule", rule.name().toLowerCase(Locale.ROOT));
  }

  private static FlowMap machines(ClusterLayout plan, String importedFrom) {
    if (plan.imported().isPresent()) {
      FlowMap map = new FlowMap().text("from", importedFrom);
      group(map, "spare", plan.spares());
      return map;
    }
    ClusterLayout groups = plan.withHosts(Map.of());
    FlowMap map =
        new FlowMap()
            .unless(plan.orchestrator().isDefault(), "orchestrator", plan.orchestrator().toString())
            .put(plan.orchestrator().words().keyword("managers"), group(groups.managers()));
    group(map, "workers", groups.workers());
    group(map, "spare", groups.spares());
    FlowMap nodes = HostSetupWriter.nodes(plan);
    return map.unless(nodes.isEmpty(), "nodes", nodes.toString());
  }

  private static void group(FlowMap map, String key, NodeGroup group) {
    map.unless(group.equals(NodeGroup.of(0)), key, group(group));
  }

  private static String group(NodeGroup group) {
    String count = Integer.toString(group.count());
    if (group.equals(NodeGroup.of(group.count()))) {
      return count;
    }
    var labels = new FlowMap();
    group.labels().forEach(labels::text);
    var engineLabels = new FlowMap();
    group.engineLabels().forEach(engineLabels::text);
    FlowMap map =
        new FlowMap()
            .put("count", count)
            .unless(
                group.nanoCpus() == NodeGroup.DEFAULT_NANO_CPUS,
                "cpu",
                BigDecimal.valueOf(group.nanoCpus(), CPU_DECIMALS)
                    .stripTrailingZeros()
                    .toPlainString())
            .unless(
                group.memoryBytes() == NodeGroup.DEFAULT_MEMORY_BYTES,
                "memory",
                ByteSizes.format(group.memoryBytes()))
            .unless(group.zones().isEmpty(), "zones", YamlScalars.list(group.zones()))
            .unless(labels.isEmpty(), "labels", labels.toString())
            .unless(engineLabels.isEmpty(), "engine-labels", engineLabels.toString());
    return HostSetupWriter.add(map, group.host(), HostSetup.STANDARD).toString();
  }

  static FlowMap settings(Settings given) {
    Settings standard = Settings.docker();
    RaftConfig raft = given.raft();
    RaftConfig docker = standard.raft();
    var map = new FlowMap().duration("tick", raft.tickNanos(), docker.tickNanos());
    number(map, "heartbeat-ticks", raft.heartbeatTicks(), docker.heartbeatTicks());
    number(map, "election-ticks", raft.electionTicks(), docker.electionTicks());
    map.unless(
        raft.electionRules() == docker.electionRules(),
        "election-rules",
        raft.electionRules().name().toLowerCase(Locale.ROOT));
    flag(map, "pre-vote", raft.preVote(), docker.preVote());
    flag(map, "check-quorum", raft.checkQuorum(), docker.checkQuorum());
    number(map, "snapshot-every", given.snapshotEvery(), standard.snapshotEvery());
    number(map, "entries-kept", raft.entriesForSlowFollowers(), docker.entriesForSlowFollowers());
    number(map, "message-bytes", raft.maxMessageBytes(), docker.maxMessageBytes());
    map.duration("dispatcher-heartbeat", given.heartbeatNanos(), standard.heartbeatNanos());
    number(map, "task-history", given.taskHistory(), standard.taskHistory());
    return map;
  }

  static FlowMap ofEtcd(Settings given) {
    Settings standard = Settings.docker();
    RaftConfig raft = given.ofEtcd();
    RaftConfig usual = standard.ofEtcd();
    var map =
        new FlowMap()
            .duration("heartbeat-interval", raft.tickNanos(), usual.tickNanos())
            .duration(
                "election-timeout",
                raft.tickNanos() * raft.electionTicks(),
                usual.tickNanos() * usual.electionTicks());
    flag(map, "pre-vote", raft.preVote(), usual.preVote());
    number(map, "snapshot-every", given.snapshotEvery(), standard.snapshotEvery());
    return map;
  }

  static FlowMap network(NetworkModel given) {
    var standard = NetworkModel.standard();
    FlowMap map =
        new FlowMap()
            .value("delay", given.delay(), standard.delay())
            .unless(
                given.wire() == standard.wire(),
                "wire",
                given.wire().name().toLowerCase(Locale.ROOT));
    given
        .datagrams()
        .ifPresent(how ->
            map.put("model", "datagram")
                .unless(how.loss() == 0, "loss", YamlScalars.decimal(how.loss()))
                .unless(how.duplicate() == 0, "duplicate", YamlScalars.decimal(how.duplicate()))
                .unless(how.reorder(), "reorder", "false"));
    return map;
  }

  static FlowMap clocks(ClockModel given) {
    return new FlowMap()
        .unless(
            given.equals(ClockModel.EXACT),
            "drift",
            "%d..%dppm".formatted(given.minDriftPpm(), given.maxDriftPpm()));
  }

  static FlowMap disk(DiskModel given) {
    return new FlowMap().value("sync", given.sync(), DiskModel.standard().sync());
  }

  private static void number(FlowMap map, String key, int given, int standard) {
    map.unless(given == standard, key, Integer.toString(given));
  }

  private static void flag(FlowMap map, String key, boolean given, boolean standard) {
    map.unless(given == standard, key, Boolean.toString(given));
  }
}
