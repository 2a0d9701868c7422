package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.read.Dialects;
import dev.swarmsim.simulator.scenario.read.ScenarioParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Parses and validates scenario files, reporting all errors together.
 *
 * <p>The caller supplies the known checks and the validation of docker commands. The result depends
 * on nothing else but the text.
 */
public final class ScenarioReader {
  private final ScenarioParser parser;

  private record BuiltIn(Dialect swarm, Supplier<Dialect> kubernetes) implements Dialects {
    @Override
    public List<OrchestratorProfile> profiles() {
      return List.of(OrchestratorProfile.SWARM, OrchestratorProfile.KUBERNETES);
    }

    @Override
    public Dialect of(OrchestratorProfile orchestrator) {
      return orchestrator.isDefault() ? swarm : kubernetes.get();
    }
  }

  /**
   * Creates a reader that accepts any kubectl command.
   *
   * @param knownChecks the names that {@code always:} may list, the likeliest first
   * @param dockerCheck returns the error in a docker command line, or empty; the line lacks the
   *     word docker and may contain {@code $NAME}
   */
  public ScenarioReader(List<String> knownChecks, Function<String, Optional<String>> dockerCheck) {
    this(
        new ScenarioParser(
            new BuiltIn(
                new Dialect(knownChecks, dockerCheck),
                () -> new Dialect(knownChecks, line -> Optional.empty())),
            text -> {
              throw new IllegalArgumentException(
                  "this reader opens no swarm files; use ScenarioRunner.reader()");
            }));
  }

  /**
   * Creates a reader that delegates to a parser.
   *
   * <p>Internal: not a supported API.
   */
  public ScenarioReader(ScenarioParser parser) {
    this.parser = parser;
  }

  /**
   * Returns the parser to which it delegates.
   *
   * <p>Internal: not a supported API.
   */
  public ScenarioParser parser() {
    return parser;
  }

  /**
   * Returns a reader for lock files, which record one seed's choices and may name services that
   * only other seeds create.
   */
  public ScenarioReader ofChoicesMade() {
    return new ScenarioReader(parser.ofChoicesMade());
  }

  /** Returns a reader that also opens swarm files, alone or as {@code cluster: {from: FILE}}. */
  public ScenarioReader withSwarmFiles(ImportedCluster.Parser swarmFiles) {
    return new ScenarioReader(parser.with(parser.dialects(), swarmFiles));
  }

  /**
   * Returns a reader that knows the checks and commands of Kubernetes.
   *
   * <p>Internal: not a supported API.
   *
   * @param kubernetes called only for a scenario that needs it
   */
  public ScenarioReader withKubernetes(Supplier<Dialect> kubernetes) {
    var both = new BuiltIn(parser.dialects().of(OrchestratorProfile.SWARM), kubernetes);
    return new ScenarioReader(parser.with(both, parser.swarmFiles()));
  }

  /**
   * Reads a file in UTF-8, or in UTF-16 with a byte order mark.
   *
   * @throws IOException if the file cannot be read
   * @throws ScenarioException if it is not a scenario
   */
  public ScenarioSpec readSpec(Path file) throws IOException, ScenarioException {
    return parser.read(file);
  }

  /**
   * Reads a scenario from a string.
   *
   * @param file the file name for error messages
   * @throws ScenarioException if it is not a scenario
   */
  public ScenarioSpec readSpec(String file, String text) throws ScenarioException {
    return parser.read(file, text);
  }

  /** Like {@link #readSpec(Path)}, for a scenario of a built-in orchestrator. */
  public Scenario read(Path file) throws IOException, ScenarioException {
    return Scenario.of(readSpec(file));
  }

  /** Like {@link #readSpec(String, String)}, for a scenario of a built-in orchestrator. */
  public Scenario read(String file, String text) throws ScenarioException {
    return Scenario.of(readSpec(file, text));
  }

  /**
   * Reads an interactive step: scenario syntax without {@code at:}, such as <code>
   * {crash: leader, for: 20s}</code>.
   *
   * @param cluster the machines it may name
   * @param id the id to give the step
   * @param atNanos the time to give the step, in virtual nanoseconds
   * @throws ScenarioException if it is not a step
   */
  public Step step(ClusterLayout cluster, String text, String id, long atNanos)
      throws ScenarioException {
    return parser.step(cluster, text, id, atNanos);
  }

  /** Like {@link #step(ClusterLayout, String, String, long)}. */
  public Step step(ClusterPlan cluster, String text, String id, long atNanos)
      throws ScenarioException {
    return step(cluster.toLayout(), text, id, atNanos);
  }

  /** Returns the end of a scenario without {@code ends:}, in virtual nanoseconds. */
  public static long standardEndNanos(ScenarioSpec scenario) {
    return scenario.standardEndNanos();
  }

  /** Like {@link #standardEndNanos(ScenarioSpec)}. */
  public static long standardEndNanos(Scenario scenario) {
    return standardEndNanos(scenario.toSpec());
  }
}
