package dev.swarmsim.simulator.run.orchestrators;

import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.cluster.OrchestratorPlugin;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.read.Dialects;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The orchestrators on the class path, each of which is a service of {@link OrchestratorPlugin}. No
 * other code names one, except its own packages and those that compare two.
 */
public final class Orchestrators {
  /** The default comes first, then Kubernetes, then the others by name. */
  private static final List<OrchestratorPlugin> PLUGINS =
      ServiceLoader.load(OrchestratorPlugin.class, Orchestrators.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .sorted(
              Comparator.comparing(
                  OrchestratorPlugin::profile,
                  Comparator.comparing((OrchestratorProfile one) -> !one.isDefault())
                      .thenComparing(one -> !one.equals(OrchestratorProfile.KUBERNETES))
                      .thenComparing(OrchestratorProfile::name)))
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
    return PLUGINS.stream().map(OrchestratorPlugin::profile).toList();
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
    return PLUGINS.stream()
        .filter(plugin -> plugin.profile().equals(orchestrator))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "no plug-in for the orchestrator %s is on the class path; use %s"
                    .formatted(orchestrator, choices())));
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
}
