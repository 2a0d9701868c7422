package dev.swarmsim.simulator.orchestrators;

import dev.swarmsim.simulator.cluster.OrchestratorPlugin;
import dev.swarmsim.simulator.cluster.terminal.ClusterTerminal;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.kube.plugin.KubePlugin;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.Dialects;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.swarm.SwarmPlugin;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The table of orchestrators. No other code names one, except its own packages and those that
 * compare two. A plug-in outside this project adds itself as a service of {@link
 * OrchestratorPlugin}.
 */
public final class Orchestrators {
  /** The plug-in is created on demand, so that a swarm loads no class of Kubernetes. */
  private record Row(OrchestratorProfile profile, Supplier<OrchestratorPlugin> plugin) {}

  /** The first is the default. */
  private static final List<Row> ROWS =
      Stream.concat(
              Stream.of(
                  new Row(OrchestratorProfile.SWARM, () -> new SwarmPlugin()),
                  new Row(OrchestratorProfile.KUBERNETES, () -> new KubePlugin())),
              ServiceLoader.load(OrchestratorPlugin.class, Orchestrators.class.getClassLoader())
                  .stream()
                  .map(ServiceLoader.Provider::get)
                  .map(plugin -> new Row(plugin.profile(), () -> plugin)))
          .toList();

  /** The checks and commands that each orchestrator accepts in a scenario. */
  public static final Dialects DIALECTS =
      new Dialects() {
        @Override
        public List<OrchestratorProfile> profiles() {
          return Orchestrators.profiles();
        }

        @Override
        public Dialect of(OrchestratorProfile orchestrator) {
          OrchestratorPlugin plugin = plugin(orchestrator);
          return new Dialect(
              plugin.checks().stream().map(ScenarioCatalogue.Entry::name).toList(),
              plugin::validate);
        }

        @Override
        public Optional<String> validate(String client, String line) {
          return client.equals(ScenarioCatalogue.SHELL)
              ? ClusterTerminal.problem(line)
              : Dialects.super.validate(client, line);
        }
      };

  private static final Pattern IMPORTED =
      Pattern.compile("\\s*+\\{\\s*\"format\"\\s*:\\s*\"swarmsim (\\w+) ");

  private Orchestrators() {}

  /** Returns all orchestrators, beginning with the default one. */
  public static List<OrchestratorProfile> profiles() {
    return ROWS.stream().map(Row::profile).toList();
  }

  /** Returns the orchestrator that a person means by a word, such as {@code k8s}. */
  public static Optional<OrchestratorProfile> named(String word) {
    return DIALECTS.named(word);
  }

  /** Returns their names for a message, such as {@code swarm or kubernetes}. */
  public static String choices() {
    return String.join(" or ", profiles().stream().map(OrchestratorProfile::name).toList());
  }

  /**
   * Returns the plug-in of an orchestrator.
   *
   * @throws IllegalArgumentException if none is on the class path
   */
  public static OrchestratorPlugin plugin(OrchestratorProfile orchestrator) {
    return ROWS.stream()
        .filter(row -> row.profile().equals(orchestrator))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "no plug-in for the orchestrator %s is on the class path; use %s"
                    .formatted(orchestrator, choices())))
        .plugin()
        .get();
  }

  /** Parses a file that {@code swarmsim import} has written. */
  public static ImportedCluster imported(String text) {
    return plugin(ofImported(text)).imported(text).orElseGet(() -> SwarmFile.parse(text));
  }

  /** Returns the orchestrator that the format of an imported file names, or else the default. */
  public static OrchestratorProfile ofImported(String text) {
    Matcher format = IMPORTED.matcher(text);
    return named(format.lookingAt() ? format.group(1) : "").orElse(profiles().getFirst());
  }

  /** Opens a stage with a scenario's cluster and orchestrator; see {@link WorldStage#open}. */
  public static WorldStage open(ScenarioSpec scenario, RunOptions settings, long beginsNanos) {
    return WorldStage.open(plugin(scenario.orchestrator()), scenario, settings, beginsNanos);
  }
}
