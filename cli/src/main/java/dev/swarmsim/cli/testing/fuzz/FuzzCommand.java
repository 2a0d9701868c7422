package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.cli.ci.Checkout;
import dev.swarmsim.cli.ci.JUnitXml;
import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.JitChoice;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.input.SwarmWithFaults;
import dev.swarmsim.cli.report.ReportFormat;
import dev.swarmsim.cli.testing.ReportOptions;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.cli.text.ShardConverter;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.campaign.Shard;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeedRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Runs a campaign: scenarios with many seeds, with the failures grouped by kind. */
@picocli.CommandLine.Command(
    header = "Runs scenarios with many seeds and groups the failures.",
    description = {
      "Saved results from other swarmsim versions also count; the report shows how many there are.",
      "",
      "Exit code: 0 passed, 1 check failed, 4 internal error, 5 replay differed, 6 undecided (a run"
          + " is counted as undecided, saved results are damaged, or a shard is missing or"
          + " unfinished)."
    },
    footer = {
      "  swarmsim fuzz --time 10m  run the built-in campaign",
      "  swarmsim fuzz my.yaml --seeds 0..99999  run one scenario with 100,000 seeds",
      "  swarmsim fuzz campaigns/ --out results  save the result of every run",
      "  swarmsim fuzz campaigns/ --out results --resume  continue after Ctrl-C or a crash",
      "  swarmsim fuzz my.yaml --seeds $GITHUB_SHA --time 5m  use new seeds for each commit",
      "  swarmsim fuzz my.yaml --shard 0/4 --out part0  run the first of four shards",
      "  swarmsim fuzz --merge part0 part1 part2 part3  combine the results of the shards",
      "  swarmsim fuzz --shard 0/4 --shared night  run a shard on a shared file system",
      "  swarmsim fuzz --status night  show the progress of all shards"
    })
public final class FuzzCommand extends CliCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "FILE|DIR",
      description =
          "Scenario files or directories (default: the built-in campaign). With --merge or"
              + " --status: result directories, or their parent.")
  private List<Path> named = new ArrayList<>();

  @Option(
      names = "--seeds",
      paramLabel = "FROM..TO",
      converter = Ranges.class,
      description =
          "Inclusive seed range, or a 40-digit commit hash that selects a billion seeds (default:"
              + " the scenario's range, otherwise 0..9999).")
  private Optional<SeedRange> seeds = Optional.empty();

  @Option(
      names = "--time",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "Stop starting runs after this wall-clock time, such as 10m (default: no limit).")
  private Optional<Long> timeNanos = Optional.empty();

  @Option(
      names = "--failures",
      paramLabel = "N",
      defaultValue = "100",
      description = "Stop starting runs after N failures (default: 100).")
  private long failures;

  @Option(
      names = {"-j", "--jobs"},
      paramLabel = "N",
      defaultValue = "0",
      description = "Number of parallel runs (default: one per processor).")
  private int jobs;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      converter = ShardConverter.class,
      description = "Run only every Nth seed, starting at offset I (0 to N-1).")
  private Shard shard = Shard.WHOLE;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Write one JSON line per run to DIR/results.jsonl. Existing results are never"
              + " overwritten; continue them with --resume.")
  private Optional<Path> out = Optional.empty();

  @Option(
      names = "--shared",
      paramLabel = "DIR",
      description =
          "Like --out, for a directory that all shards share: each writes to its own subdirectory,"
              + " and --failures counts the failures of all.")
  private Optional<Path> shared = Optional.empty();

  @Option(names = "--status", description = "Print the progress of running or ended shards.")
  private boolean status;

  @Option(names = "--resume", description = "Continue the campaign saved in --out or --shared.")
  private boolean resume;

  @Option(
      names = "--merge",
      description = "Report saved results without running anything; duplicate runs count once.")
  private boolean merge;

  @Option(
      names = "--same-scenarios",
      description =
          "With --resume or --merge: assume the scenarios match saved results from an older version"
              + " that stored too little to verify this.")
  private boolean sameScenarios;

  @Mixin private ReportOptions reporting;

  @Spec private CommandSpec spec;

  private final Simulator simulator;
  private final CliContext context;

  public FuzzCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() {
    if (shared.isPresent() && out.isPresent()) {
      throw new UserErrorException(ExitCode.USAGE, "use either --out or --shared");
    }
    if (status) {
      return printStatus();
    }
    if (resume && directory().isEmpty()) {
      throw new UserErrorException(
          ExitCode.USAGE, "--resume needs --out DIR, the directory with the saved results");
    }
    seeds.ifPresent(
        range -> JitChoice.make(spec, this::scenarios, 1.0 + range.last() - range.first()));

    FuzzOutcome outcome;
    try (var sink = reporting.open(this)) {
      outcome = merge ? new FuzzMerge(context, sameScenarios).merge(named) : run();
      Build build = Version.build();
      switch (reporting.format()) {
        case TEXT -> outcome.report().text(build).forEach(sink::line);
        case JSON -> sink.line(outcome.report().json(build));
        case JUNIT ->
            sink.line(JUnitXml.text(outcome.report().forCi(build), build, Checkout.of(context)));
      }
      sink.commit();
    }
    outcome.problems().forEach(this::printError);
    reporting.annotate(outcome.report().forCi(Version.build()), this, context);
    if (outcome.writeError().isPresent()) {
      throw outcome.writeError().get();
    }
    return context.interrupted().getAsBoolean() ? ExitCode.INTERRUPTED : outcome.exitCode();
  }

  private List<ScenarioSpec> scenarios() throws ScenarioException {
    var loader = new ScenarioLoader(simulator.reader(), _ -> {});
    var scenarios = new ArrayList<ScenarioSpec>();
    for (Path file : files()) {
      scenarios.add(loader.read(file));
    }
    return scenarios;
  }

  private List<Path> files() {
    return named.isEmpty()
        ? List.of(Path.of(DefaultCampaign.NAME))
        : ScenarioLoader.files(named).stream().map(SwarmWithFaults::nameFor).toList();
  }

  private int printStatus() {
    if (merge || reporting.format() != ReportFormat.TEXT) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "--status prints only progress, as text; use --merge instead for a report");
    }
    try (var sink = reporting.open(this)) {
      FuzzStatus.lines(named).forEach(sink::line);
      sink.commit();
    }
    return ExitCode.SUCCESS;
  }

  /** Returns the directory for this process's results. */
  private Optional<Path> directory() {
    return out.or(
        () -> shared.map(all -> all.resolve("shard-" + shard.index() + "-of-" + shard.count())));
  }

  private FuzzOutcome run() {
    if (jobs < 0) {
      throw new UserErrorException(ExitCode.USAGE, "--jobs must be 0 or more");
    }
    if (failures < 1 || timeNanos.filter(time -> time == 0).isPresent()) {
      throw new UserErrorException(
          ExitCode.USAGE, "--failures must be at least 1 and --time longer than 0s");
    }
    var progress =
        new FuzzProgress(context.errorsAreTerminal(), this::printError, System::nanoTime);
    var runner =
        new FuzzRunner(
            new FuzzRunner.Plan(
                seeds,
                timeNanos.orElse(Long.MAX_VALUE),
                failures,
                jobs == 0 ? Runtime.getRuntime().availableProcessors() : jobs,
                shard,
                directory(),
                shared,
                resume,
                sameScenarios),
            new ScenarioLoader(simulator.reader(), this::printError),
            context,
            progress);
    return runner.run(files());
  }

  /** Parses a seed range or a commit hash. */
  static final class Ranges implements ITypeConverter<SeedRange> {
    private static final long A_BILLION = 1_000_000_000L;
    private static final int DIGITS = 14;

    @Override
    public SeedRange convert(String text) {
      if (text.matches("[0-9a-f]{40}")) {
        long first = Long.parseLong(text.substring(0, DIGITS), 16);
        return new SeedRange(first, first + A_BILLION - 1);
      }
      return SeedRange.parse(text)
          .orElseThrow(() ->
              new TypeConversionException(
                  "\""
                      + text
                      + "\" is not a seed range such as 0..99999, or a 40-digit commit hash"));
    }
  }
}
