package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.Limits;
import dev.swarmsim.simulator.scenario.LivenessPlan;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioEnd;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeedRange;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import dev.swarmsim.simulator.scenario.yaml.input.YamlTree;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Parses and validates scenario files, reporting all errors together.
 *
 * <p>The caller supplies the known checks and the validation of commands. The result depends on
 * nothing else but the text.
 */
public final class ScenarioReader {
  private static final List<String> KEYS =
      List.of(
          "scenario",
          "name",
          "about",
          "seed",
          "seeds",
          "served",
          "replay",
          "ends",
          "cluster",
          "settings",
          "network",
          "disk",
          "clocks",
          "images",
          "services",
          "files",
          "workload",
          "steps",
          "random",
          "swarm",
          "liveness",
          "expect",
          ExerciseReader.KEY,
          "verdict",
          "limits",
          EmbeddedSwarm.KEY);
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");
  private static final Pattern SEED = Pattern.compile("0x[0-9a-fA-F]{1,16}|-?[0-9]+");

  private final Dialects dialects;
  private final boolean choicesMade;
  private final ImportedCluster.Parser swarmFiles;

  /** Creates a parser that also opens swarm files, alone or as {@code cluster: {from: FILE}}. */
  public ScenarioReader(Dialects dialects, ImportedCluster.Parser swarmFiles) {
    this(dialects, false, swarmFiles);
  }

  private ScenarioReader(
      Dialects dialects, boolean choicesMade, ImportedCluster.Parser swarmFiles) {
    this.swarmFiles = swarmFiles;
    this.dialects = dialects;
    this.choicesMade = choicesMade;
  }

  /** Returns a reader for one orchestrator that accepts any command line, and knows no check. */
  public static ScenarioReader ofSyntax(OrchestratorProfile orchestrator) {
    return of(new Dialect(List.of(), _ -> Optional.empty()), orchestrator);
  }

  /** Returns a reader that opens no swarm files. The first orchestrator is the default. */
  public static ScenarioReader of(Dialect dialect, OrchestratorProfile... orchestrators) {
    var same =
        new Dialects() {
          @Override
          public List<OrchestratorProfile> profiles() {
            return List.of(orchestrators);
          }

          @Override
          public Dialect of(OrchestratorProfile orchestrator) {
            return dialect;
          }
        };
    return new ScenarioReader(
        same,
        _ -> {
          throw new IllegalArgumentException("this reader opens no swarm files");
        });
  }

  /**
   * Returns a reader for lock files, which record one seed's choices and may name services that
   * only other seeds create.
   */
  public ScenarioReader ofChoicesMade() {
    return new ScenarioReader(dialects, true, swarmFiles);
  }

  public Dialects dialects() {
    return dialects;
  }

  public ImportedCluster.Parser swarmFiles() {
    return swarmFiles;
  }

  /**
   * Reads a file in UTF-8, or in UTF-16 with a byte order mark.
   *
   * @throws IOException if the file cannot be read
   * @throws ScenarioException if it is not a scenario
   */
  public ScenarioSpec read(Path file) throws IOException, ScenarioException {
    return read(
        file.toString(),
        FileLimit.ofScenario(file).readText(file),
        Optional.of(file.toAbsolutePath().getParent()));
  }

  /**
   * Reads a scenario from a string.
   *
   * @param file the file name for error messages
   * @throws ScenarioException if it is not a scenario
   */
  public ScenarioSpec read(String file, String text) throws ScenarioException {
    return read(file, text, Optional.empty());
  }

  private ScenarioSpec read(String file, String text, Optional<Path> directory)
      throws ScenarioException {
    if (SwarmFileReader.isSwarmFile(file, text)) {
      return SwarmFileReader.scenario(swarmFiles, file, text)
          .but()
          .files(new ScenarioFiles(new TreeMap<>(), directory))
          .build();
    }
    var problems = new Problems(file, text);
    Optional<ScenarioSpec> scenario =
        YamlTree.compose(file, text, problems)
            .filter(tree -> !rejectLesson(tree, problems))
            .flatMap(tree -> Section.of(tree, "a scenario", KEYS, problems))
            .map(section -> scenario(section, directory, problems));
    if (scenario.isEmpty() || !problems.none()) {
      throw problems.exception();
    }
    return scenario.get();
  }

  /** Reports a lesson file with one error, instead of one for each of its keys. */
  private static boolean rejectLesson(Node tree, Problems problems) {
    boolean lesson =
        Section.open(tree, "", new Problems("", ""))
            .filter(top -> top.has("lesson") && !top.has("scenario"))
            .isPresent();
    if (lesson) {
      problems.add(
          tree,
          "this is a lesson, not a scenario; use it with swarmsim lesson, demo or serve --lesson");
    }
    return lesson;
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
    return step(cluster, text, id, atNanos, "an interactive step runs immediately");
  }

  /**
   * Reads a step that must not have a time.
   *
   * @param why the explanation to show if it has one
   */
  Step step(ClusterLayout cluster, String text, String id, long atNanos, String why)
      throws ScenarioException {
    String whole = text.isBlank() ? "{}" : text.strip();
    var problems = new Problems("this step", whole);
    var actions =
        new StepActionReader(new TargetReader(Optional.of(cluster), problems), dialects, problems);
    Optional<Step> step =
        YamlTree.compose("this step", whole, problems)
            .flatMap(tree -> new StepsReader(actions, problems).untimed(tree, why));
    if (step.isEmpty() || !problems.none()) {
      throw problems.exception();
    }
    Step read = step.get();
    return new Step(Optional.of(id), atNanos, read.action(), read.forNanos(), 0, read.mayFail());
  }

  /**
   * Reads one item of the list {@code random: from:}, such as {@code crash} or a step with ranges.
   */
  public SwarmPlan.Kind randomKind(ClusterLayout cluster, String text) throws ScenarioException {
    var problems = new Problems("this kind of fault", text);
    Optional<SwarmPlan.Kind> kind =
        YamlTree.compose("this kind of fault", text, problems)
            .flatMap(new RandomSectionReader(cluster, this, problems)::fault);
    if (kind.isEmpty() || !problems.none()) {
      throw problems.exception();
    }
    return kind.get();
  }

  ScenarioSpec scenario(Section top, Optional<Path> directory, Problems problems) {
    var scalars = new Scalars(problems);
    top.need("scenario", "the file", problems)
        .ifPresent(node -> scalars.oneOf(node, "the format version", List.of("1")));
    ClusterReader.Cluster cluster =
        new ClusterReader(
                new SwarmFileReader(swarmFiles, directory, top.get(EmbeddedSwarm.KEY), problems),
                dialects,
                problems)
            .read(top.need("cluster", "the file", problems));
    var actions =
        new StepActionReader(new TargetReader(cluster.plan(), problems), dialects, problems);
    var stepsReader = new StepsReader(actions, problems);
    List<Step> steps = top.get("steps").map(stepsReader::steps).orElse(List.of());
    // An invalid step may be the one that creates a service, so accept any name then.
    boolean anyService = choicesMade || !problems.none() || top.has("swarm") || top.has("random");
    Optional<List<String>> services =
        anyService ? Optional.empty() : mentionedServices(cluster.plan(), steps);
    Optional<Vocabulary> vocabulary = cluster.plan().map(plan -> Vocabularies.of(plan, services));
    vocabulary.ifPresent(actions.faults()::checkServices);
    ClusterLayout plan =
        cluster
            .plan()
            .orElseGet(() ->
                ClusterLayout.of(group(1), group(0), group(0))
                    .runBy(dialects.profiles().getFirst()));
    var expectReader =
        new ExpectReader(
            dialects.of(plan.orchestrator()).checks(), vocabulary, stepsReader, problems);
    Expectations expect =
        top.get("expect").map(expectReader::expectations).orElse(Expectations.none());
    var settings = new SettingsReader(problems);
    NetworkModel network = settings.network(top.get("network"));
    actions.faults().checkNetwork(network);

    var clients = new WorkloadReader(new TargetReader(cluster.plan(), problems), problems);
    List<ClientsPlan> workload = top.get("workload").map(clients::workload).orElse(List.of());
    String name =
        top.need("name", "the file", problems)
            .flatMap(n -> scalars.text(n, "name", NAME, "lowercase letters, digits and -"))
            .orElse("");
    new CapabilityKeys(plan.orchestrator(), problems).report(top);
    var swarmReader = new RandomSectionReader(plan, this, problems);
    Optional<SwarmPlan> swarm = swarmReader.random(top);
    Optional<LivenessPlan> liveness = top.get("liveness").flatMap(swarmReader::liveness);
    ScenarioSpec scenario =
        ScenarioSpec.on(plan, name)
            .about(Scalars.or(top, "about", "", n -> scalars.text(n, "about")).strip())
            .seed(Scalars.or(top, "seed", ScenarioSpec.DEFAULT_SEED, n -> seed(n, problems)))
            .servedNanos(top.get("served").flatMap(n -> served(n, problems)))
            .campaignSeeds(top.get("seeds").flatMap(n -> seeds(n, problems)))
            .settings(settings.settings(top.get("settings"), cluster.rule(), plan.orchestrator()))
            .network(network)
            .disk(settings.disk(top.get("disk")))
            .clocks(new ClockReader(problems).model(top.get("clocks")))
            .containers(new BehaviourReader(problems).containers(top))
            // A student's commands must not read the files of the teacher who runs them.
            .files(files(top, directory.filter(_ -> !top.has(ExerciseReader.KEY)), problems))
            .workload(workload)
            .steps(steps)
            .swarm(swarm)
            .liveness(liveness)
            .limits(limits(top, problems))
            .expect(expect)
            .seen(expectReader.seen())
            .replay(expectReader.replay(top))
            .verdict(
                top.get("verdict")
                    .map(n -> expectReader.verdict(n, expect, top.has("liveness")))
                    .orElse(new ExpectedVerdict.Holds()))
            .build();
    return top.get(ExerciseReader.KEY)
        .map(node -> new DocumentValue(node, "the exercise", actions, problems))
        .flatMap(section -> new ExerciseReader(scenario, problems).read(top, section))
        .orElseGet(() -> withEnd(top, scenario, problems));
  }

  private static Optional<SeedRange> seeds(Node node, Problems problems) {
    Optional<String> text = new Scalars(problems).text(node, "seeds");
    Optional<SeedRange> seeds = text.flatMap(SeedRange::parse);
    if (text.isPresent() && seeds.isEmpty()) {
      problems.add(node, "seeds must be a range of whole numbers, as in 0..9999");
    }
    return seeds;
  }

  private static Optional<Long> served(Node node, Problems problems) {
    try {
      return new Scalars(problems)
          .text(node, "served")
          .map(date -> Duration.between(VirtualClock.EPOCH, Instant.parse(date)).toNanos());
    } catch (DateTimeException | ArithmeticException invalid) {
      problems.add(node, "served must be a date, as in 2026-03-01T12:00:00Z");
      return Optional.empty();
    }
  }

  private static Limits limits(Section top, Problems problems) {
    return top.get("limits")
        .flatMap(n -> Section.of(n, "limits", List.of("events"), problems))
        .flatMap(section -> section.need("events", "limits", problems))
        .flatMap(n -> new Scalars(problems).number(n, "events", 1, 1_000_000_000_000L))
        .map(Limits::new)
        .orElse(Limits.STANDARD);
  }

  private static ScenarioFiles files(Section top, Optional<Path> directory, Problems problems) {
    var inline = new TreeMap<String, String>();
    top.get("files")
        .flatMap(node -> Section.open(node, "files", problems))
        .ifPresent(section -> {
          for (String path : section.keys()) {
            section
                .get(path)
                .flatMap(node -> fileText(node, path, problems))
                .ifPresent(text -> inline.put(path, text));
          }
        });
    return new ScenarioFiles(inline, directory);
  }

  /** Reads the content of an inline file, which may be empty. */
  private static Optional<String> fileText(Node node, String path, Problems problems) {
    return node instanceof ScalarNode scalar && scalar.getValue().isBlank()
        ? Optional.of(scalar.getValue())
        : new Scalars(problems).text(node, "\"" + path + "\"");
  }

  private static NodeGroup group(int count) {
    return NodeGroup.of(count);
  }

  private static Optional<Long> seed(Node node, Problems problems) {
    Optional<String> given =
        new Scalars(problems)
            .text(node, "seed", SEED, "a whole number, or 0x and up to 16 hexadecimal digits");
    try {
      return given.map(text ->
          text.startsWith("0x")
              ? Long.parseUnsignedLong(text.substring(2), 16)
              : text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text, 10));
    } catch (NumberFormatException tooLarge) {
      problems.add(
          node, "seed must fit into 64 bits: from -9223372036854775808 to 18446744073709551615");
      return Optional.empty();
    }
  }

  /** Reads {@code ends:}, or sets the default end. */
  private static ScenarioSpec withEnd(Section top, ScenarioSpec scenario, Problems problems) {
    long last = scenario.lastMentionedNanos();
    Optional<Long> ends =
        top.get("ends").flatMap(n -> new Scalars(problems).positiveDuration(n, "ends"));
    if (ends.isPresent() && ends.get() < last) {
      problems.add(
          top.get("ends").orElseThrow(),
          "the scenario ends before its last step or expectation, which is at "
              + Durations.format(last));
    }
    long standard = scenario.standardEndNanos();
    return scenario
        .but()
        .endsNanos(ends.orElse(standard))
        .end(ends.equals(Optional.of(standard)) ? ScenarioEnd.FIXED : ScenarioEnd.BY_TIME)
        .build();
  }

  /**
   * Returns the imported services and the words of all docker commands, which include every service
   * name; empty if a stack file may define more.
   */
  static Optional<List<String>> mentionedServices(
      Optional<ClusterLayout> cluster, List<Step> steps) {
    var words = new TreeSet<String>();
    cluster.flatMap(ClusterLayout::imported).ifPresent(swarm -> words.addAll(swarm.serviceNames()));
    for (Step step : steps) {
      if (step.action() instanceof Action.Command docker
          && docker.program().equals("docker")
          && !docker
              .command()
              .startsWith("stack ", DockerCommandLine.commandStart(docker.command()))) {
        words.addAll(List.of(docker.command().split("[\\s=\"']+")));
      } else if (step.action() instanceof Action.Command) {
        // A stack file or a manifest may define any name, and controllers derive others.
        return Optional.empty();
      }
    }
    return Optional.of(List.copyOf(words));
  }
}
