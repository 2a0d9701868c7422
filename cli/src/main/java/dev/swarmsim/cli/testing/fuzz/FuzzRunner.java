package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.report.CampaignReport;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.campaign.Campaign;
import dev.swarmsim.simulator.campaign.CampaignRun;
import dev.swarmsim.simulator.campaign.CampaignStopReason;
import dev.swarmsim.simulator.campaign.CampaignTotals;
import dev.swarmsim.simulator.campaign.LogHeader;
import dev.swarmsim.simulator.campaign.ResultLog;
import dev.swarmsim.simulator.campaign.SeededScenario;
import dev.swarmsim.simulator.campaign.Shard;
import dev.swarmsim.simulator.campaign.ShardCoverage;
import dev.swarmsim.simulator.campaign.StopRules;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeedRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** Runs one campaign: reads the scenarios, saves the results and builds the report. */
final class FuzzRunner {
  private static final SeedRange DEFAULT_SEEDS = new SeedRange(0, 9_999);

  private final Plan plan;
  private final ScenarioLoader loader;
  private final CliContext context;
  private final FuzzProgress progress;
  private final CampaignTotals tally = new CampaignTotals();
  private final CampaignTotals fresh = new CampaignTotals();
  private final StoredRuns stored = new StoredRuns();
  private final AtomicReference<UserErrorException> writeError = new AtomicReference<>();
  private final NavigableMap<String, LogHeader.Source> sources = new TreeMap<>();

  /**
   * Campaign settings from the command line.
   *
   * @param seeds range for all scenarios; empty to use each scenario's range
   * @param timeNanos wall-clock time after which no run starts
   * @param failures number of failures after which no run starts
   * @param jobs number of parallel runs
   * @param shard this machine's share of the seeds
   * @param out directory for the results
   * @param shared directory in which all shards count their failures
   * @param resume whether to continue from existing results
   * @param sameScenarios whether to assume that scenarios match if they cannot be compared
   */
  record Plan(
      Optional<SeedRange> seeds,
      long timeNanos,
      long failures,
      int jobs,
      Shard shard,
      Optional<Path> out,
      Optional<Path> shared,
      boolean resume,
      boolean sameScenarios) {}

  FuzzRunner(Plan plan, ScenarioLoader loader, CliContext context, FuzzProgress progress) {
    this.plan = plan;
    this.loader = loader;
    this.context = context;
    this.progress = progress;
  }

  /**
   * Runs the scenarios of these files.
   *
   * @throws UserErrorException if a scenario is invalid or the results cannot be saved
   */
  FuzzOutcome run(List<Path> named) {
    List<ScenarioSpec> scenarios = scenarios(named);
    var campaign =
        new Campaign(
            scenarios.stream().map(this::seeded).toList(),
            plan.shard(),
            new StopRules(plan.timeNanos(), plan.failures(), this::interrupted),
            RunOptions.DEFAULT,
            progress.nanoClock());
    long began = progress.nanoClock().getAsLong();
    CampaignStopReason ending =
        plan.out().isPresent()
            ? runAndSave(campaign, scenarios, plan.out().get())
            : play(campaign, run -> run);
    long wallNanos = progress.nanoClock().getAsLong() - began;
    stored.add(Version.build(), fresh.runs());
    return FuzzOutcome.of(
            tally,
            new CampaignReport.Invocation(fresh, wallNanos, Optional.of(ending)),
            sources,
            stored,
            stoppedByOtherShards(campaign, ending),
            context)
        .withWriteError(Optional.ofNullable(writeError.get()));
  }

  /** Returns this shard as unfinished if it has no failure of its own to explain the stop. */
  private List<ShardCoverage.Gap> stoppedByOtherShards(
      Campaign campaign, CampaignStopReason ending) {
    return ending == CampaignStopReason.FAILURES && tally.failures() == 0
        ? List.of(new ShardCoverage.Gap(campaign.plan(), tally.runs(), false))
        : List.of();
  }

  /** Returns whether to stop: after Ctrl-C, or once results can no longer be saved. */
  private boolean interrupted() {
    return writeError.get() != null || context.interrupted().getAsBoolean();
  }

  private SeededScenario seeded(ScenarioSpec scenario) {
    return new SeededScenario(
        scenario, plan.seeds().or(scenario::campaignSeeds).orElse(DEFAULT_SEEDS));
  }

  private List<ScenarioSpec> scenarios(List<Path> named) {
    var scenarios = new ArrayList<ScenarioSpec>();
    for (Path file : named) {
      try {
        ScenarioSpec scenario = loader.read(file);
        LogHeader.Source other =
            sources.putIfAbsent(scenario.name(), LogHeader.Source.of(file.toString(), scenario));
        if (other != null) {
          throw new UserErrorException(
              ExitCode.INVALID_SCENARIO,
              "%s and %s are both named %s; rename one, because results are stored by name"
                  .formatted(other.file(), file, scenario.name()));
        }
        scenarios.add(scenario);
      } catch (ScenarioException invalid) {
        throw new UserErrorException(
            ExitCode.INVALID_SCENARIO,
            invalid.problems().getFirst().render().stripTrailing().replaceFirst("^error: ", ""));
      }
    }
    return scenarios;
  }

  private CampaignStopReason runAndSave(
      Campaign campaign, List<ScenarioSpec> scenarios, Path directory) {
    Path file = directory.resolve(ResultLog.FILE);
    boolean continues = Files.exists(file);
    if (continues && !plan.resume()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "\""
              + file
              + "\" contains results of an earlier campaign; add --resume to continue it, or choose"
              + " another directory");
    }
    var results = new SecretFreeResults();
    for (ScenarioSpec scenario : scenarios) {
      sources.put(scenario.name(), results.add(sources.get(scenario.name()), scenario));
    }
    var header = new LogHeader(Version.build(), sources, Optional.of(campaign.plan()));
    try {
      Files.createDirectories(directory);
      try (ResultLog log =
          continues
              ? ResultLog.resume(file, header, plan.sameScenarios(), new SavedRuns(campaign, file))
              : ResultLog.create(file, header)) {
        var publisher =
            new ShardPublisher(campaign, directory, plan.shared(), progress.nanoClock());
        publisher.started(tally);
        CampaignStopReason ending =
            play(
                campaign,
                run -> {
                  CampaignRun hidden = results.hide(run);
                  save(
                      file,
                      () -> {
                        log.add(hidden);
                        publisher.saved(hidden.result());
                      });
                  return hidden;
                });
        save(file, () -> publisher.ended(ending));
        return ending;
      }
    } catch (IOException failed) {
      throw writeError(file, failed);
    }
  }

  private static UserErrorException writeError(Path file, IOException failed) {
    return new UserErrorException(
        ExitCode.USAGE, "cannot save results in \"" + file + "\": " + IoErrorText.of(failed));
  }

  /** Counts the saved runs and makes the campaign skip them. */
  private final class SavedRuns implements ResultLog.Lines {
    private final Campaign campaign;
    private final Path file;

    SavedRuns(Campaign campaign, Path file) {
      this.campaign = campaign;
      this.file = file;
    }

    @Override
    public void run(CampaignRun run, Build build) {
      if (campaign.skip(run.result())) {
        tally.add(run);
        stored.add(build, 1);
      }
    }

    @Override
    public void damaged(long number) {
      stored.addDamaged(file, number);
    }
  }

  private interface Write {
    void run() throws IOException;
  }

  /** Stores the first write error, which stops the campaign but keeps its report. */
  private void save(Path file, Write write) {
    try {
      write.run();
    } catch (IOException full) {
      writeError.compareAndSet(null, writeError(file, full));
    }
  }

  /**
   * @param keep saves a run, and returns it as it was saved
   */
  private CampaignStopReason play(Campaign campaign, UnaryOperator<CampaignRun> keep) {
    progress.start(campaign.size(), plan.timeNanos());
    ExecutorService threads = Executors.newFixedThreadPool(plan.jobs());
    try {
      return campaign.run(
          threads,
          plan.jobs(),
          ended -> {
            CampaignRun run = keep.apply(ended);
            tally.add(run);
            fresh.add(run);
            progress.ran(tally, fresh);
          });
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return CampaignStopReason.INTERRUPTED;
    } finally {
      threads.shutdown();
    }
  }
}
