package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.swarm.maintenance.Rebalancing;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds the forced updates that spread tasks evenly again. */
@picocli.CommandLine.Command(
    header = "Finds the updates that spread a swarm's tasks again (Swarm only).",
    description = {
      "Swarm moves no task to a node that returns; docker service update --force does.",
      "Exit codes: 0 nothing to do, 7 updates would help, 8 no quorum."
    },
    footer = "  swarmsim rebalance shop.swarm")
public final class RebalanceCommand extends AdviceCommand {
  @Parameters(paramLabel = "SWARM", description = SWARM_HELP)
  private Path swarm;

  @Option(
      names = "--allow-gaps",
      description = "Include updates that stop all tasks of a service for a while.")
  private boolean allowGaps;

  public RebalanceCommand(Simulator simulator, CliContext context) {
    super(simulator, context);
  }

  @Override
  public Optional<Capability> needs() {
    return Optional.of(Capability.REBALANCING);
  }

  @Override
  int advise() throws ScenarioException {
    Advice advice = Rebalancing.of(rehearse(swarm), allowGaps);
    present(advice);
    return switch (advice.tone()) {
      case PLAIN, GOOD -> ExitCode.SUCCESS;
      case WARNING -> ExitCode.CHANGES;
      case BAD -> ExitCode.BLOCKED;
    };
  }
}
