package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.ci.Checkout;
import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.ci.GitHubAnnotations;
import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.report.LogCondenser;
import dev.swarmsim.cli.report.LogPrinter;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.advisor.CopyNeeds;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.advice.swarm.advisor.SwarmAdvisor;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Base class of the commands that examine a user's swarm: their common options and output. */
abstract class AdviceCommand extends CliCommand {
  /** The help of the parameter that names the swarm. */
  static final String SWARM_HELP =
      "An imported swarm or cluster, or a scenario whose steps build one.";

  private static final long MAX_DOWN_NANOS = TimeUnit.HOURS.toNanos(1);

  /** An imported file of about 300 pods. */
  private static final int LARGE_CHARACTERS = 4 << 20;

  @Mixin private AdviceOutput output;

  @Option(names = "--show-run", description = "Print the log of the run behind the result instead.")
  private boolean showRun;

  @Option(
      names = "--save-run",
      paramLabel = "FILE",
      description =
          "Save that run as a scenario for run, explain and report. It includes every file and"
              + " variable that the run reads.")
  private Optional<Path> saveRun = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = Seeds.class,
      description = "Random seed, for other timings (default: the scenario's seed).")
  private Optional<Long> seed = Optional.empty();

  @Option(names = "--notes", description = "Repeat what the import has left out and assumed.")
  private boolean allNotes;

  @Spec private CommandSpec parsed;

  private final Simulator simulator;
  private final CliContext context;
  private final RunThreads threads = new RunThreads();
  private final Set<String> notes = new LinkedHashSet<>();

  /** The file that was examined, with the first of its notes, which has the date of the import. */
  private String origin = "";

  /** Cancels the runs on other threads that are no longer needed. */
  private volatile boolean ended;

  AdviceCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  /** Examines the swarm, calls {@link #present} and returns the exit code. */
  abstract int advise() throws ScenarioException;

  /** Returns whether the command line can be printed, which it cannot if it has private values. */
  boolean mayRepeatArguments() {
    return true;
  }

  /** Returns whether the advice itself says how to see a run. */
  boolean namesItsRuns(Advice advice) {
    return false;
  }

  /** Returns whether the command has findings for a build server. */
  boolean hasFindings() {
    return false;
  }

  @Override
  public Optional<Capability> needs() {
    return Optional.of(Capability.ADVICE);
  }

  @Override
  public final Integer call() throws ScenarioException {
    require(
        !showRun || output.isText(),
        "--show-run prints text; for a page of the run, use --save-run and the command report");
    output.requireWritable(hasFindings());
    saveRun.ifPresent(ReportSink::requireWritable);
    try (threads) {
      return advise();
    } catch (RehearsalException impossible) {
      throw new UserErrorException(ExitCode.USAGE, impossible.getMessage());
    } catch (CancellationException interrupted) {
      return ExitCode.INTERRUPTED;
    } finally {
      ended = true;
    }
  }

  /** Throws a usage error unless the condition holds. */
  static void require(boolean condition, String message) {
    if (!condition) {
      throw new UserErrorException(ExitCode.USAGE, message);
    }
  }

  /** Returns threads for runs that do not depend on each other. */
  final Executor threads() {
    return threads;
  }

  /** Validates the duration of a reboot. */
  static void requireDownTime(long nanos) {
    require(nanos > 0 && nanos <= MAX_DOWN_NANOS, "--down must be more than 0s and at most 1h");
  }

  /** Rejects an output file that would replace this input. */
  final void protect(Path input) {
    output.protect(input);
    saveRun.ifPresent(file -> AdviceOutput.protect(input, file));
  }

  /** Reads an imported swarm or a scenario. */
  final ScenarioSpec swarm(Path file) throws ScenarioException {
    if (Files.exists(file)) {
      protect(file);
    } else if (!ScenarioLoader.isBuiltIn(file)) {
      throw ScenarioLoader.missing(file);
    }
    ScenarioSpec scenario =
        new ScenarioLoader(simulator.reader(), this::printError).readOfAnySize(file);
    saveRun.ifPresent(_ -> ScenarioLoader.requireRecordable(scenario));
    scenario.orchestrator().require(needs().orElseThrow(), parsed.name());
    List<String> ofFile = Advisors.of(scenario.orchestrator()).notes(scenario);
    notes.addAll(ofFile);
    origin = file.getFileName() + (ofFile.isEmpty() ? "" : ". " + ofFile.getFirst());
    allNotes |= Advisors.of(scenario.orchestrator()).repeatsNotes();
    return seeded(scenario);
  }

  /** Returns a scenario with the seed that the options request. */
  final ScenarioSpec seeded(ScenarioSpec scenario) {
    return scenario.but().seed(seed.orElse(scenario.seed())).build();
  }

  /** Returns what is true once Ctrl-C was pressed, or the command has ended. */
  final BooleanSupplier cancelled() {
    BooleanSupplier interrupted = context.interrupted();
    return () -> ended || interrupted.getAsBoolean();
  }

  /** Adds a sentence to the footer. */
  final void note(String sentence) {
    notes.add(sentence);
  }

  /** Opens the rehearsal of a swarm, for a command that only Swarm has. */
  final Rehearsal rehearse(Path file) throws ScenarioException {
    ScenarioSpec scenario = swarm(file);
    scenario.orchestrator().require(Capability.SWARM_API, parsed.name());
    return open(new SwarmAdvisor(), scenario, UserAssumptions.none(), file);
  }

  /** Opens a rehearsal that Ctrl-C cancels. */
  final <R extends SteppedRun<R>> R open(
      Advisor<R, ?> advisor, ScenarioSpec scenario, UserAssumptions assumptions, Path file) {
    R rehearsal = openWithSpare(advisor, scenario, assumptions);
    ClusterWords words = scenario.orchestrator().words();
    require(
        !rehearsal.state().nodes().isEmpty() || (findsData() && advisor.hasStartedEmpty(rehearsal)),
        "\"%s\" has no %s with a %s that is up".formatted(file, words.cluster(), words.manager()));
    rehearsal
        .failedSetup()
        .ifPresent(error -> notes.add("A step of " + file + " failed, in " + error));
    return rehearsal;
  }

  /** Returns whether the command has advice for a store that was started without its data. */
  boolean findsData() {
    return false;
  }

  /** Opens a rehearsal. A large copy takes seconds to start, so a second one starts beside it. */
  final <R extends SteppedRun<R>> R openWithSpare(
      Advisor<R, ?> advisor, ScenarioSpec cluster, UserAssumptions assumptions) {
    ScenarioSpec scenario =
        advisor.prepare(
            cluster, assumptions, new CopyNeeds(writesPage() || saveRun.isPresent(), onlyNode()));
    threads.measureShared();
    if (!needsSecondRun() || Runtime.getRuntime().availableProcessors() == 1 || !isLarge(cluster)) {
      return advisor.open(scenario, assumptions, cancelled()).repeatedOn(threads);
    }
    CompletableFuture<R> spare =
        CompletableFuture.supplyAsync(
            () -> advisor.open(scenario, assumptions, cancelled()),
            task -> Thread.ofPlatform().name("spare-copy").daemon().start(task));
    R rehearsal = advisor.open(scenario, assumptions, cancelled());
    rehearsal.offerFresh(spare);
    return rehearsal.repeatedOn(threads);
  }

  static boolean isLarge(ScenarioSpec cluster) {
    return cluster
        .cluster()
        .imported()
        .filter(file -> file.text().length() > LARGE_CHARACTERS)
        .isPresent();
  }

  /** Returns the one node that the question touches, if there is one. */
  Optional<String> onlyNode() {
    return Optional.empty();
  }

  /** Returns whether the command is likely to open more than one run. */
  boolean needsSecondRun() {
    return true;
  }

  /** Writes the advice as the options request. */
  final void present(Advice advice) {
    present(advice, Optional.empty());
  }

  /** Writes the advice, or its result for build servers. */
  final void present(Advice advice, Optional<CiResult> result) {
    require(
        advice.run().isPresent() || (!showRun && saveRun.isEmpty()),
        "there is no run behind this result to show or save");
    saveRun.ifPresent(
        file -> ReportSink.writePrivate(file, ScenarioWriter.write(advice.run().orElseThrow())));

    output
        .write(
            this,
            context,
            advice,
            (sink, paint) -> {
              if (showRun) {
                printRun(advice.run().orElseThrow(), paint, sink);
              } else {
                result
                    .flatMap(found -> output.forBuildServer(found, Checkout.of(context)))
                    .map(List::of)
                    .orElseGet(
                        () -> output.render(advice, origin, footer(advice), json(advice), paint))
                    .forEach(sink::line);
              }
            })
        .ifPresent(this::print);
    if (result.isEmpty()) {
      return;
    }
    GitHubAnnotations.print(result.get(), this, context, output.printsDocument());
    if (output.isSarif()) {
      result.get().misplaced().forEach(sentence -> printError("warning: " + sentence));
    }
  }

  /** Returns the sentences of the footer. */
  final List<String> notes() {
    return List.copyOf(notes);
  }

  /** Returns whether the advice is written as a web page. */
  final boolean writesPage() {
    return output.isPage();
  }

  private JsonObject json(Advice advice) {
    return JsonOutput.by(Version.build())
        .put("command", parsed.name())
        .put("verdict", advice.verdict())
        .put("notes", List.copyOf(notes))
        .put("showRun", advice.run().flatMap(_ -> runCommand()).orElse(null));
  }

  private List<Block> footer(Advice advice) {
    var footer = new ArrayList<Block>();
    List<String> ofImport = notes.stream().filter(note -> note.startsWith("Import: ")).toList();
    boolean brief = !allNotes && !writesPage() && ofImport.size() > 1;
    notes.stream()
        .filter(note -> !brief || !ofImport.contains(note))
        .forEach(note -> footer.add(new Block.Paragraph(Tone.PLAIN, note)));
    if (brief) {
      footer.add(
          new Block.Paragraph(
              Tone.PLAIN,
              "The import has %s notes on what the copy lacks and assumes; --notes repeats them."
                  .formatted(ofImport.size())));
    }
    if (advice.run().isPresent() && (saveRun.isPresent() || !namesItsRuns(advice))) {
      Optional<String> command = runCommand();
      footer.add(
          new Block.Paragraph(
              Tone.PLAIN,
              "To see the run behind this"
                  + (command.isPresent()
                      ? ":"
                      : ", put --show-run after the word " + parsed.name() + ".")));
      command.ifPresent(
          line -> footer.add(new Block.Commands(List.of(new Block.Command(line, "")))));
    }
    return footer;
  }

  /** Returns the shell command that shows the run: this one, without its output options. */
  private Optional<String> runCommand() {
    if (saveRun.isPresent()) {
      return Optional.of(line(List.of("run", saveRun.get().toString())));
    }
    return mayRepeatArguments()
        ? Optional.of(showRunCommand(List.of(), List.of()))
        : Optional.empty();
  }

  /** Returns this command with {@code --show-run}, more words, and without some of its options. */
  final String showRunCommand(List<String> added, List<String> omitted) {
    var words = new ArrayList<>(List.of(parsed.name(), "--show-run"));
    words.addAll(added);
    words.addAll(arguments(omitted));
    return line(words);
  }

  private String line(List<String> words) {
    return Stream.concat(Stream.of(context.command()), words.stream())
        .map(DockerCommandLine::quote)
        .collect(Collectors.joining(" "));
  }

  private List<String> arguments(List<String> omitted) {
    var result = parsed.commandLine().getParseResult();
    var words = new ArrayList<String>();
    for (var option : result.matchedOptionsSet()) {
      String name = option.names()[0];
      if (omitted.contains(name)) {
        continue;
      }
      if (option.arity().max() == 0) {
        words.add(Boolean.FALSE.equals(option.getValue()) ? name + "=false" : name);
      } else if (!List.of("-o", "--format", "--save-run").contains(name)) {
        option.originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
      }
    }
    if (result.expandedArgs().contains("--")) {
      words.add("--");
    }
    result
        .matchedPositionalsSet()
        .forEach(parameter -> words.addAll(parameter.originalStringValues()));
    return words;
  }

  private void printRun(ScenarioSpec run, Paint paint, ReportSink sink) {
    int width = run.cluster().names().stream().mapToInt(String::length).max().orElse(0);
    var condenser =
        new LogCondenser(
            run.orchestrator().words(), new LogPrinter(width, paint, sink::line)::print);
    RunResult result = simulator.run(run, RunOptions.DEFAULT, condenser);
    condenser.end();
    sink.line("seed " + Seeds.format(result.seed()) + ", trace " + result.traceHash());
  }
}
