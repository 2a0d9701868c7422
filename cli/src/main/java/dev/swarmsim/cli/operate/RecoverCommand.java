package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds the steps that restore a lost quorum. */
@picocli.CommandLine.Command(
    header = "Finds the ways to restore a lost quorum, and what each loses.",
    description = {
      "Tries restarting managers and --force-new-cluster on simulated copies of the cluster, and on"
          + " Kubernetes also the restore of a snapshot of etcd. The run behind the result is that"
          + " of the last way.",
      "Exit codes: 0 the cluster has a quorum, 7 there are steps to take, 8 no way works."
    },
    footer = {
      "  swarmsim recover broken.swarm",
      "  swarmsim recover shop.swarm --down manager-1,manager-2",
      "  swarmsim recover prod.cluster --down cp2,cp3"
    })
public final class RecoverCommand extends AdviceCommand {
  @Parameters(paramLabel = "SWARM", description = SWARM_HELP)
  private Path swarm;

  @Option(
      names = "--down",
      split = ",",
      paramLabel = "NODE",
      description = "Nodes that have failed since the import.")
  private List<String> down = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "NODE",
      description =
          "Manager on which to force a new cluster (default: the first that is up; on Kubernetes"
              + " the one with the newest data).")
  private Optional<String> from = Optional.empty();

  @Mixin private RunsOption runs;

  public RecoverCommand(Simulator simulator, CliContext context) {
    super(simulator, context);
  }

  @Override
  public Optional<Capability> needs() {
    return Optional.of(Capability.QUORUM_RECOVERY);
  }

  @Override
  boolean findsData() {
    return true;
  }

  @Override
  int advise() throws ScenarioException {
    ScenarioSpec cluster = swarm(swarm);
    Advice advice = ask(Advisors.of(cluster.orchestrator()), cluster);
    present(advice);
    return switch (advice.tone()) {
      case GOOD, PLAIN -> ExitCode.SUCCESS;
      case WARNING -> ExitCode.CHANGES;
      case BAD -> ExitCode.BLOCKED;
    };
  }

  private <R extends SteppedRun<R>> Advice ask(Advisor<R, ?> advisor, ScenarioSpec cluster) {
    return advisor.recover(
        open(advisor, cluster, UserAssumptions.none(), swarm), down, from, runs.count());
  }
}
