package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.maintenance.RebootOrder;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds an order in which to reboot all nodes. */
@picocli.CommandLine.Command(
    header = "Finds an order in which to reboot all nodes without a gap.",
    description = {
      "Prints the steps, which it has tried on a simulated copy of the swarm or cluster.",
      "Exit codes: 0 no gap, 6 undecided, 9  some node needs a maintenance window."
    },
    footer = "  swarmsim reboots shop.swarm --down 5m")
public final class RebootsCommand extends AssumingCommand {
  @Parameters(paramLabel = "CLUSTER", description = SWARM_HELP)
  private Path swarm;

  @Option(
      names = "--down",
      paramLabel = "TIME",
      defaultValue = "2m",
      converter = DurationConverter.class,
      description = "How long a reboot takes (default: 2m).")
  private long downNanos;

  @Mixin private RunsOption runs;

  public RebootsCommand(Simulator simulator, CliContext context) {
    super(simulator, context);
  }

  @Override
  int advise() throws ScenarioException {
    requireDownTime(downNanos);
    ScenarioSpec cluster = swarm(swarm);
    return decide(
        cluster,
        assumptions -> {
          Advice advice = ask(Advisors.of(cluster.orchestrator()), cluster, assumptions);
          return Ruling.of(advice, advice.tone() == Tone.BAD, ExitCode.AT_RISK);
        });
  }

  private <R extends SteppedRun<R>, N> Advice ask(
      Advisor<R, N> advisor, ScenarioSpec cluster, UserAssumptions assumptions) {
    return RebootOrder.of(
        advisor.upkeep(), open(advisor, cluster, assumptions, swarm), downNanos, runs.count());
  }

  @Override
  boolean needsSecondRun() {
    return runs.count().orElse(2) > 1;
  }
}
