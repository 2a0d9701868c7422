package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.rehearsal.NodeInventory;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.survive.LossStudy;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.advice.survive.SurvivalAdvice;
import dev.swarmsim.simulator.advice.survive.SurvivalTable;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what each failure of nodes or zones would do. */
@picocli.CommandLine.Command(
    header = "Shows what the loss of each node and each zone would cost.",
    description = {
      "Computes every failure with the scheduler, and verifies some by full runs.",
      "Exit codes: 0 no lasting harm, 6 undecided, 9 a failure does lasting harm."
    },
    footer = {
      "  swarmsim survive shop.swarm --lose 1,2  every node and every pair",
      "  swarmsim survive shop.swarm --by rack  also whole racks",
      "  swarmsim survive shop.swarm --only zone=b,worker-7  one failure"
    })
public final class SurviveCommand extends AssumingCommand {

  private static final int MAX_RUNS = 1000;

  @Parameters(paramLabel = "CLUSTER", description = SWARM_HELP)
  private Path swarm;

  @Option(
      names = "--lose",
      paramLabel = "N",
      split = ",",
      description = "How many nodes or zones fail together (default: 1).")
  private List<Integer> sizes = new ArrayList<>();

  @Mixin private ZoneOption zones;

  @Option(
      names = "--only",
      paramLabel = "NODE",
      split = ",",
      description = "Examine the failure of exactly these nodes or LABEL=VALUE groups.")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--verify",
      paramLabel = "N",
      description = "Full runs: half of the worst failures, half of random ones (default: 8).")
  private int runs = 8;

  @Option(names = "--all", description = "Give every failure a row.")
  private boolean all;

  public SurviveCommand(Simulator simulator, CliContext context) {
    super(simulator, context);
  }

  @Override
  int advise() throws ScenarioException {
    require(sizes.stream().allMatch(size -> size >= 1), "--lose must be at least 1");
    require(runs >= 0 && runs <= MAX_RUNS, "--verify must be from 0 to " + MAX_RUNS);
    require(
        only.isEmpty() || (sizes.isEmpty() && !zones.isGiven()),
        "--only names one failure; omit --lose and --by");
    ScenarioSpec cluster = swarm(swarm);
    return decide(
        cluster, assumptions -> examine(Advisors.of(cluster.orchestrator()), cluster, assumptions));
  }

  private <R extends SteppedRun<R>, N> Ruling examine(
      Advisor<R, N> advisor, ScenarioSpec cluster, UserAssumptions assumptions) {
    LossStudy<N> study = advisor.losses(open(advisor, cluster, assumptions, swarm));
    SurvivalTable<N> table = SurvivalTable.of(study, losses(study.state()), runs, assumptions);
    Advice advice = SurvivalAdvice.of(table, all);
    return Ruling.of(advice, !table.harmful().isEmpty(), ExitCode.AT_RISK);
  }

  private <N> List<Loss<N>> losses(NodeInventory<N> state) {
    if (!only.isEmpty()) {
      return List.of(Losses.named(state, only));
    }
    return Losses.all(state, sizes.isEmpty() ? List.of(1) : sizes, zones.labels(state));
  }

  @Override
  boolean needsSecondRun() {
    return runs > 0;
  }
}
