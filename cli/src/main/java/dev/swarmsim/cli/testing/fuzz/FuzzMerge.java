package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.report.CampaignReport;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.campaign.CampaignRun;
import dev.swarmsim.simulator.campaign.CampaignTotals;
import dev.swarmsim.simulator.campaign.LogHeader;
import dev.swarmsim.simulator.campaign.ResultLog;
import dev.swarmsim.simulator.campaign.RunSet;
import dev.swarmsim.simulator.campaign.Shard;
import dev.swarmsim.simulator.campaign.ShardCoverage;
import dev.swarmsim.simulator.campaign.ShardPlan;
import dev.swarmsim.simulator.campaign.ShardStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Merges the results of several campaigns; duplicate runs count once. */
final class FuzzMerge {
  private final CliContext context;
  private final boolean sameScenarios;
  private final CampaignTotals tally = new CampaignTotals();
  private final StoredRuns stored = new StoredRuns();
  private final RunSet seen = new RunSet();
  private final ShardCoverage coverage = new ShardCoverage();
  private Optional<LogHeader> merged = Optional.empty();

  /**
   * @param sameScenarios whether to assume that scenarios match if they cannot be compared
   */
  FuzzMerge(CliContext context, boolean sameScenarios) {
    this.context = context;
    this.sameScenarios = sameScenarios;
  }

  /**
   * Reads and merges result directories or result files.
   *
   * @throws UserErrorException if one contains no results, or those of a different scenario
   */
  FuzzOutcome merge(List<Path> directories) {
    for (Path file : ResultFiles.of(directories)) {
      var lines = new Lines(file);
      try {
        ResultLog.read(file, lines);
        lines.plans.values().forEach(coverage::add);
        ShardStatus.beside(file).ifPresent(status -> coverage.add(status, lines.runs));
      } catch (IOException unreadable) {
        throw new UserErrorException(
            ExitCode.USAGE,
            "cannot merge the results in \"" + file + "\": " + IoErrorText.of(unreadable));
      }
    }
    LogHeader header =
        merged.orElseThrow(() ->
            new UserErrorException(
                ExitCode.USAGE, "--merge needs one or more result directories written by --out"));
    return FuzzOutcome.of(
        tally,
        new CampaignReport.Invocation(tally, tally.wallNanos(), Optional.empty()),
        header.scenarios(),
        stored,
        coverage.gaps(seen),
        context);
  }

  /** Adds the runs of one file to the totals. */
  private final class Lines implements ResultLog.Lines {
    private final Path file;

    /** The last plan of each shard; a resumed campaign may have other seeds. */
    private final Map<Shard, ShardPlan> plans = new LinkedHashMap<>();

    private long runs;

    Lines(Path file) {
      this.file = file;
    }

    @Override
    public void header(LogHeader header) throws IOException {
      header.plan().ifPresent(plan -> plans.put(plan.shard(), plan));
      merged = Optional.of(merged.isEmpty() ? header : merged.get().and(header, sameScenarios));
    }

    @Override
    public void run(CampaignRun run, Build build) {
      runs++;
      if (seen.add(run.result().scenario(), run.result().seed())) {
        tally.add(run);
        stored.add(build, 1);
      }
    }

    @Override
    public void damaged(long number) {
      stored.addDamaged(file, number);
    }
  }
}
