package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks whether a node can be demoted, drained, rebooted or removed. */
@picocli.CommandLine.Command(
    header = "Tries to demote, drain, reboot and remove one node.",
    description = {
      "Tries each operation on a simulated copy of the swarm or cluster.",
      "Exit codes: 0 safe, perhaps with caution, 6 undecided, 9  unsafe."
    },
    footer = {
      "  swarmsim safe shop.swarm manager-2",
      "  swarmsim safe shop.swarm worker-7 --to reboot --down 5m"
    })
public final class SafeCommand extends AssumingCommand {
  @Parameters(index = "0", paramLabel = "CLUSTER", description = SWARM_HELP)
  private Path swarm;

  @Parameters(index = "1", paramLabel = "NODE", description = "The node's name or id.")
  private String node;

  @Option(
      names = "--to",
      paramLabel = "WHAT",
      split = ",",
      description = "demote, drain, reboot (without a drain) or remove (default: each).")
  private List<NodeSafety.Operation> operations = new ArrayList<>();

  @Option(
      names = "--down",
      paramLabel = "TIME",
      defaultValue = "2m",
      converter = DurationConverter.class,
      description = "How long a reboot takes (default: 2m).")
  private long downNanos;

  @Mixin private RunsOption runs;

  public SafeCommand(Simulator simulator, CliContext context) {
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
    return NodeSafety.of(
        advisor.upkeep(),
        open(advisor, cluster, assumptions, swarm),
        node,
        operations,
        downNanos,
        runs.count(),
        threads());
  }

  @Override
  boolean needsSecondRun() {
    return runs.count().orElse(2) > 1;
  }

  @Override
  Optional<String> onlyNode() {
    return Optional.of(node);
  }
}
