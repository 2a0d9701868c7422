package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.cli.ci.Checkout;
import dev.swarmsim.cli.ci.JUnitXml;
import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.report.SweepReport;
import dev.swarmsim.cli.testing.ReportOptions;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.ShardConverter;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.campaign.Shard;
import dev.swarmsim.simulator.campaign.StopRules;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.sweep.Sweep;
import dev.swarmsim.sweep.SweepException;
import dev.swarmsim.sweep.SweepResult;
import dev.swarmsim.sweep.SweepSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarmsim sweep}: tries each fault at each request of the user's program. */
@CommandLine.Command(
    header = "Tries every fault at every request of your own program.",
    description = {
      "The program is a controller or a deployment script in any language. It gets KUBECONFIG or"
          + " DOCKER_HOST for a fresh simulated cluster in each trial, and must reach the same"
          + " objects as without a fault, with no damage on the way. It runs many times with your"
          + " permissions: this is no sandbox.",
      "",
      "Exit code: 0 passed, 1 a trial failed, 2 the program does not work without faults, 6"
          + " undecided (a fault never fired, the program is not repeatable or did not resume its"
          + " work, or trials were left)."
    },
    footer = {
      "  swarmsim sweep website.yaml -- node controller.js  test a controller",
      "  swarmsim sweep shop.yaml -- ./deploy.sh  test a script",
      "  swarmsim sweep shop.yaml --trial 'kill *' -- ./deploy.sh  try only one fault"
    })
public final class SweepCommand extends CliCommand {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int MAX_JOBS = 256;

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description =
          "The scenario. Its steps at 0s run before the program starts, and later ones whenever it"
              + " has come to rest.")
  private Path file;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "PROGRAM",
      description =
          "The program and its arguments, after --. In an argument, '$(SWARMSIM_PORT)' stands for a"
              + " free port and '$(KUBECONFIG)' for the trial's file.")
  private List<String> program = List.of();

  @Option(
      names = "--trial",
      paramLabel = "NAME",
      description = "Run only the trials of this name, in which * stands for any text.")
  private String trial = "*";

  @Option(
      names = "--ignore",
      paramLabel = "WHAT",
      description =
          "Do not compare this object, field or kind of difference, such as"
              + " 'website/*:status.attempts', 'job/check:rerun' or 'crashed'. Can be repeated.")
  private List<String> ignored = new ArrayList<>();

  @Option(
      names = "--as",
      paramLabel = "NAMESPACE/NAME",
      description =
          "Run as this service account, which the steps at 0s create (default: as administrator).")
  private Optional<String> account = Optional.empty();

  @Option(
      names = "--patience",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "The longest pause of the program before it acts or retries (default: 3s).")
  private Optional<Long> patienceNanos = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Time for the program to connect, and to end or come to rest (default: 1m).")
  private Optional<Long> timeoutNanos = Optional.empty();

  @Option(
      names = "--script",
      description = "Wait for the program to end, even if it pauses as long as a controller.")
  private boolean script;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Stop starting trials after this wall-clock time (default: no limit).")
  private Optional<Long> timeNanos = Optional.empty();

  @Option(
      names = "--failures",
      paramLabel = "N",
      defaultValue = "100",
      description = "Stop starting trials after N failures (default: 100).")
  private long failures;

  @Option(
      names = {"-j", "--jobs"},
      paramLabel = "N",
      defaultValue = "0",
      description = "Number of parallel trials (default: four per processor, at most 24).")
  private int jobs;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      converter = ShardConverter.class,
      description = "Run only part I (0 to N-1) of N parts of the trials.")
  private Shard shard = Shard.WHOLE;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Keep the journals of failures in DIR (default: the temporary directory).")
  private Path out = Path.of(System.getProperty("java.io.tmpdir"));

  @Mixin private CopyOptions copying;

  @Option(
      names = "--keep-env",
      paramLabel = "NAME",
      description =
          "Keep a variable that is removed because it could lead to a real cluster, such as"
              + " KUBE_NAMESPACE. Can be repeated.")
  private List<String> keptVariables = new ArrayList<>();

  @Mixin private ReportOptions reporting;

  private final Simulator simulator;
  private final CliContext context;
  private long trialsBeganNanos;
  private long printedNanos;

  public SweepCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  /** An argument such as {@code @body.json} belongs to the program. */
  @Override
  public void configure(CommandLine parser) {
    parser.setExpandAtFiles(false);
  }

  @Override
  public Integer call() throws ScenarioException {
    SweepSettings settings = settings();
    ScenarioSpec scenario = new ScenarioLoader(simulator.reader(), this::printError).read(file);
    long beganNanos = System.nanoTime();
    try (var sink = reporting.open(this)) {
      Files.createDirectories(out);
      // The report's file and --out exist by now, so they do not count as changed files.
      SweepResult result = sweep(scenario, settings);
      var report =
          new SweepReport(result, file.toString(), System.nanoTime() - beganNanos, this::repeat);
      switch (reporting.format()) {
        case TEXT -> report.text().forEach(sink::line);
        case JSON -> sink.line(report.json(settings.build()));
        case JUNIT ->
            sink.line(JUnitXml.text(report.forCi(), settings.build(), Checkout.of(context)));
      }
      sink.commit();
      reporting.annotate(report.forCi(), this, context);
      return context.interrupted().getAsBoolean() ? ExitCode.INTERRUPTED : report.exitCode();
    } catch (SweepException broken) {
      throw new UserErrorException(ExitCode.USAGE, InertText.of(broken.getMessage()));
    } catch (InterruptedException stopped) {
      throw new UserErrorException(ExitCode.INTERRUPTED, "interrupted");
    } catch (IOException failed) {
      throw unwritable(failed);
    } catch (UncheckedIOException failed) {
      throw unwritable(failed.getCause());
    }
  }

  private SweepResult sweep(ScenarioSpec scenario, SweepSettings settings)
      throws IOException, InterruptedException {
    var environment = new ProgramEnvironment(context.environment(), keptVariables);
    try (var directory =
        copying.open(
            Path.of("").toRealPath(), program, context.environment(), out, settings.jobs())) {
      while (true) {
        try {
          return sweep(scenario, new ExternalProgram(program, environment, directory), settings);
        } catch (WorkingDirectory.IncompleteCopyException incomplete) {
          printError(InertText.of(incomplete.getMessage()));
          directory.addMissed();
        }
      }
    }
  }

  private SweepResult sweep(ScenarioSpec scenario, ExternalProgram external, SweepSettings settings)
      throws InterruptedException {
    Sweep sweep;
    try {
      sweep = new Sweep(scenario, external, settings);
    } catch (SweepException unfit) {
      throw new UserErrorException(ExitCode.INVALID_SCENARIO, file + ": " + unfit.getMessage());
    }
    if (context.errorsAreTerminal()) {
      printError("running the program three times without faults");
    }
    try {
      return sweep.run(this::printProgress);
    } catch (SweepException broken) {
      var lines = new ArrayList<>(List.of(broken.getMessage()));
      lines.addAll(external.notes());
      throw new SweepException(String.join("\n", lines));
    }
  }

  private UserErrorException unwritable(IOException failed) {
    return new UserErrorException(
        ExitCode.USAGE, "cannot run a trial in \"%s\": %s".formatted(out, IoErrorText.of(failed)));
  }

  private SweepSettings settings() {
    require(
        !program.isEmpty(),
        "name the program after the scenario, as in: swarmsim sweep shop.yaml -- ./deploy.sh");
    require(jobs >= 0 && jobs <= MAX_JOBS, "--jobs must be from 0 to " + MAX_JOBS);
    require(failures >= 1, "--failures must be at least 1");
    require(
        Stream.of(patienceNanos, timeoutNanos, timeNanos).noneMatch(Optional.of(0L)::equals),
        "--patience, --timeout and --time must be longer than 0s");
    return new SweepSettings(
        patienceNanos.orElse(SweepSettings.DEFAULT_PATIENCE_NANOS),
        timeoutNanos.orElse(SweepSettings.DEFAULT_TIMEOUT_NANOS),
        script,
        ignored,
        account,
        trial,
        jobs == 0 ? SweepSettings.defaultJobs() : jobs,
        shard,
        new StopRules(timeNanos.orElse(Long.MAX_VALUE), failures, context.interrupted()),
        out,
        Version.build());
  }

  private static void require(boolean valid, String message) {
    if (!valid) {
      throw new UserErrorException(ExitCode.USAGE, message);
    }
  }

  /** Returns the command that runs one trial with the same options. */
  private String repeat(String name) {
    var words =
        new ArrayList<>(List.of(context.command(), "sweep", file.toString(), "--trial", name));
    account.ifPresent(user -> words.addAll(List.of("--as", user)));
    ignored.forEach(pattern -> words.addAll(List.of("--ignore", pattern)));
    keptVariables.forEach(variable -> words.addAll(List.of("--keep-env", variable)));
    words.addAll(copying.words());
    patienceNanos.ifPresent(nanos -> words.addAll(List.of("--patience", Durations.format(nanos))));
    timeoutNanos.ifPresent(nanos -> words.addAll(List.of("--timeout", Durations.format(nanos))));
    words.addAll(jobs == 1 ? List.of("--jobs", "1") : List.of());
    words.addAll(script ? List.of("--script", "--") : List.of("--"));
    words.addAll(program);
    return words.stream().map(DockerCommandLine::quote).collect(Collectors.joining(" "));
  }

  private void printProgress(int trials, int planned, int failed) {
    long now = System.nanoTime();
    if (trials == 0) {
      trialsBeganNanos = now;
      printedNanos = now;
    } else if (context.errorsAreTerminal() && now - printedNanos >= PROGRESS_NANOS) {
      printedNanos = now;
      printError(
          "%d of %s, %s, %d s left"
              .formatted(
                  trials,
                  Prose.count(planned, "trial"),
                  Prose.count(failed, "failure"),
                  TimeUnit.NANOSECONDS.toSeconds(
                      (now - trialsBeganNanos) / trials * (planned - trials))));
    }
  }
}
