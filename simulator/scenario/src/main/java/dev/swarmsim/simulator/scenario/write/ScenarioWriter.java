package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Limits;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Trigger;
import dev.swarmsim.simulator.scenario.read.EmbeddedSwarm;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes a scenario as readable YAML: one line per step, defaults omitted.
 *
 * <p>{@link ScenarioReader} reads it back to an equal scenario, except for line numbers and the
 * file directory: only {@link ScenarioFiles#inline()} files are written. Raft settings without a
 * key, and decimals beyond the ninth of a probability or factor, are lost. Equal scenarios give
 * equal texts.
 */
public final class ScenarioWriter {
  private static final int STEP_COLUMN = 4;
  private static final int FILE_INDENT = 4;

  private final StringBuilder text = new StringBuilder("scenario: 1\n");
  private final ScenarioSpec scenario;
  private final ScenarioComments comments;
  private final Optional<String> clusterPath;

  private ScenarioWriter(
      ScenarioSpec scenario, ScenarioComments comments, Optional<String> clusterPath) {
    this.comments = comments;
    this.clusterPath = clusterPath;
    this.scenario = scenario;
  }

  /** Returns the file content, ending with a line feed. */
  public static String write(ScenarioSpec scenario) {
    return write(scenario, ScenarioComments.NONE, Optional.empty());
  }

  /**
   * Returns the file content with comments.
   *
   * @param clusterPath the file of the imported cluster; empty to embed it
   */
  public static String write(
      ScenarioSpec scenario, ScenarioComments comments, Optional<String> clusterPath) {
    return ScenarioComments.format(comments.head(), "")
        + new ScenarioWriter(scenario, comments, clusterPath).write();
  }

  /** Returns the first error in the file of a scenario that a program has built. */
  public static Optional<String> problem(ScenarioSpec scenario, ScenarioReader reader) {
    try {
      reader.read(scenario.name(), write(scenario));
      return Optional.empty();
    } catch (ScenarioException invalid) {
      return Optional.of(invalid.problems().getFirst().message());
    }
  }

  /** Formats a step on one line: {@code {at: 30s, crash: leader, for: 20s}}. */
  public static String step(Step step) {
    return map(step, true).toString();
  }

  /** Formats a step without its time: {@code {crash: m2, for: 20s}}. */
  public static String untimed(Step step) {
    return rest(step, new FlowMap(), true).toString();
  }

  private String write() {
    line("name", YamlScalars.inFlow(scenario.name()));
    if (!scenario.about().isEmpty()) {
      line("about", YamlScalars.prose(scenario.about(), "about: ".length()));
    }
    if (scenario.seed() != ScenarioSpec.DEFAULT_SEED) {
      line("seed", seed(scenario.seed()));
    }
    scenario.campaignSeeds().ifPresent(seeds -> line("seeds", seeds.toString()));
    scenario
        .servedNanos()
        .ifPresent(nanos -> line("served", VirtualClock.EPOCH.plusNanos(nanos).toString()));
    scenario.replay().ifPresent(_ -> line("replay", "true"));
    boolean standardEnd = scenario.endsNanos() == scenario.standardEndNanos();
    boolean ownEnd =
        (!standardEnd || ScenarioEnd.isFixed(scenario)) && scenario.exercise().isEmpty();
    if (ownEnd || scenario.replay().isPresent()) {
      line("ends", Durations.format(scenario.endsNanos()));
    }
    section(
        "cluster",
        SettingsWriter.cluster(
            scenario.cluster(),
            scenario.settings().raft().quorumRule(),
            clusterPath.orElse(EmbeddedSwarm.KEY)));
    section(
        "settings",
        scenario.orchestrator().has(Capability.ETCD_TOOLS)
            ? SettingsWriter.ofEtcd(scenario.settings())
            : SettingsWriter.settings(scenario.settings()));
    section("network", SettingsWriter.network(scenario.network()));
    section("disk", SettingsWriter.disk(scenario.disk()));
    section("clocks", SettingsWriter.clocks(scenario.clocks()));
    text.append(
        BehaviourWriter.section(
            "images", scenario.containers().images(), scenario.containers().platforms()));
    text.append(BehaviourWriter.section("services", scenario.containers().services(), Map.of()));
    files();
    workload();
    steps();
    scenario
        .swarm()
        .ifPresent(swarm ->
            line(scenario.orchestrator().isDefault() ? "swarm" : "random", swarm.toString()));
    scenario.liveness().ifPresent(liveness -> line("liveness", liveness.toString()));
    text.append(new ExpectWriter(scenario.steps()).section(scenario));
    scenario.exercise().ifPresent(task -> text.append(ExerciseWriter.section(task)));
    text.append(ExpectWriter.verdict(scenario.verdict()));
    if (!scenario.limits().equals(Limits.STANDARD)) {
      line("limits", "{events: " + scenario.limits().events() + "}");
    }
    scenario
        .cluster()
        .imported()
        .filter(_ -> clusterPath.isEmpty())
        .ifPresent(swarm ->
            line(EmbeddedSwarm.KEY, YamlScalars.literal(EmbeddedSwarm.pack(swarm.text()), 2)));
    return text.toString();
  }

  private void line(String key, String yaml) {
    text.append(key).append(": ").append(yaml).append('\n');
  }

  private void section(String key, FlowMap map) {
    if (!map.isEmpty()) {
      line(key, map.wrapped(key.length() + 2));
    }
  }

  /** Formats a seed in decimal, or in hexadecimal if it has more than 18 digits. */
  private static String seed(long seed) {
    String decimal = Long.toString(seed);
    return decimal.replace("-", "").length() <= 18 ? decimal : "0x" + Long.toHexString(seed);
  }

  private void files() {
    Map<String, String> inline = scenario.files().inline();
    if (!inline.isEmpty()) {
      text.append("files:\n");
      inline.forEach((path, content) ->
          line("  " + YamlScalars.key(path), YamlScalars.literal(content, FILE_INDENT)));
    }
  }

  private void workload() {
    if (!scenario.workload().isEmpty()) {
      text.append("workload:\n");
      for (ClientsPlan plan : scenario.workload()) {
        text.append("  - ").append(WorkloadWriter.map(plan).wrapped(STEP_COLUMN)).append('\n');
      }
    }
  }

  private void steps() {
    if (!scenario.steps().isEmpty()) {
      text.append("steps:\n");
      for (Step step : scenario.steps()) {
        text.append(ScenarioComments.format(comments.steps().getOrDefault(step, List.of()), "  "));
        Step spelled = step.doing(scenario.orchestrator().words().spelled(step.action()));
        // The events of a replay do not say on which manager a command was typed.
        FlowMap keys =
            map(spelled, scenario.replay().isEmpty())
                .unless(!step.mayBeUntested(), Expectations.MAY_BE_UNTESTED, "true");
        text.append("  - ").append(keys.wrapped(STEP_COLUMN)).append('\n');
      }
    }
  }

  private static String trigger(Trigger when) {
    if (when.afterNanos() == 0 && when.times() == 1) {
      return YamlScalars.inFlow(when.that().text());
    }
    return new FlowMap()
        .text("that", when.that().text())
        .duration("after", when.afterNanos(), 0)
        .unless(when.times() == 1, "times", Integer.toString(when.times()))
        .toString();
  }

  private static FlowMap map(Step step, boolean namesAnyManager) {
    return rest(step, new FlowMap().duration("at", step.atNanos()), namesAnyManager);
  }

  private static FlowMap rest(Step step, FlowMap map, boolean namesAnyManager) {
    step.when().ifPresent(when -> map.put("when", trigger(when)));
    map.text("id", step.id());
    StepActionWriter.write(step.action(), map, namesAnyManager);
    return map.duration("for", step.forNanos()).unless(!step.mayFail(), "may-fail", "true");
  }
}
