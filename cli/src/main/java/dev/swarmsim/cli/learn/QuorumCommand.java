package dev.swarmsim.cli.learn;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.learn.quorum.QuorumNumbers;
import dev.swarmsim.cli.learn.quorum.QuorumReport;
import dev.swarmsim.cli.learn.quorum.SubsetResults;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the quorum numbers and verifies them on simulated clusters. */
@picocli.CommandLine.Command(
    header = "Shows how many managers form a quorum and how many can fail.",
    description = {
      "Verifies the formula by simulation: for every subset of the managers, crashes that subset"
          + " and attempts a write.",
      "",
      "Exit code: 1 if the simulation and the formula disagree."
    },
    footer = {
      "  swarmsim quorum  show the table for 1 to 9 managers",
      "  swarmsim quorum 5  show five managers in detail",
      "  swarmsim quorum --simulate 7  simulate all sizes up to seven",
      "  swarmsim quorum 3 --orchestrator k8s  try three members of etcd"
    })
public final class QuorumCommand extends CliCommand {
  private static final int MAX_MANAGERS = 9;

  @Parameters(arity = "0..1", paramLabel = "N", description = "Number of managers, 1 to 9.")
  private Optional<Integer> managers = Optional.empty();

  @Option(
      names = "--simulate",
      paramLabel = "N",
      defaultValue = "5",
      description =
          "Largest number of managers to simulate, 0 to 9 (default: 5). Each extra manager doubles"
              + " the time.")
  private int simulate;

  @Option(
      names = "--orchestrator",
      paramLabel = "NAME",
      description =
          "swarm, or kubernetes or k8s, whose managers are the members of etcd (default: swarm).")
  private Optional<String> orchestrator = Optional.empty();

  private final Simulator simulator;
  private final CliContext context;

  public QuorumCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  private OrchestratorProfile orchestrator() {
    if (orchestrator.isEmpty()) {
      return Orchestrators.profiles().getFirst();
    }
    return Orchestrators.named(orchestrator.get())
        .filter(one -> one.has(Capability.SWARM_API) || one.has(Capability.KUBERNETES_API))
        .orElseThrow(() ->
            new UserErrorException(
                ExitCode.USAGE,
                "unknown orchestrator \"%s\"; use swarm or kubernetes"
                    .formatted(orchestrator.get())));
  }

  @Override
  public Integer call() {
    var report = new QuorumReport(paint(context), orchestrator().words(), this::print);
    if (managers.isPresent()) {
      requireRange("N", managers.get(), 1);
      SubsetResults tally = tally(managers.get());
      report.detail(QuorumNumbers.of(managers.get()), tally);
      return tally.agrees() ? ExitCode.SUCCESS : ExitCode.CHECK_FAILED;
    }
    requireRange("--simulate", simulate, 0);
    return table(report);
  }

  private int table(QuorumReport report) {
    boolean agrees = true;
    report.head();
    for (int n = 1; n <= MAX_MANAGERS; n++) {
      Optional<SubsetResults> tally = n <= simulate ? Optional.of(tally(n)) : Optional.empty();
      report.row(QuorumNumbers.of(n), tally);
      agrees &= tally.map(SubsetResults::agrees).orElse(true);
    }
    report.lesson(DockerCommandLine.quote(context.command()));
    return agrees ? ExitCode.SUCCESS : ExitCode.CHECK_FAILED;
  }

  private SubsetResults tally(int n) {
    if (n > 6) {
      printError("simulating %d subsets of %d managers ...".formatted(1 << n, n));
    }
    return SubsetResults.of(n, simulator.quorumExperiment(orchestrator()).run(n));
  }

  private static void requireRange(String what, int value, int least) {
    if (value < least || value > MAX_MANAGERS) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "%s must be a number of managers from %d to %d, not %d"
              .formatted(what, least, MAX_MANAGERS, value));
    }
  }
}
