package dev.swarmsim.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Top-level command: declares the global options and prints the overview. */
@Command(
    name = "swarmsim",
    versionProvider = Version.class,
    header = {
      "swarmsim - a Docker Swarm or Kubernetes that you can break on your laptop",
      "",
      "Teach quorum loss:",
      "  swarmsim demo quorum-loss  a lesson: two of three managers fail",
      "  swarmsim lesson --all -o site  the course as a website",
      "  swarmsim serve  a swarm for your browser and for docker",
      "  swarmsim serve --orchestrator k8s  Kubernetes for your browser and kubectl",
      "Replay a failure:",
      "  swarmsim run quorum-loss  run a scenario, the same each time",
      "  swarmsim report DIR -o my.yaml  save a session of serve as a scenario",
      "  swarmsim explain my.yaml  see why it fails",
      "Test a property (for JUnit and jqwik, see docs/guides/junit.md):",
      "  swarmsim fuzz drain --seeds 1..100  test its expectations with 100 seeds",
      "Examine your own swarm or cluster:",
      "  swarmsim import  read a swarm; or add --orchestrator k8s",
      "  swarmsim check my.swarm  see what will hurt, and the fixes",
      "  swarmsim check -f manifests/  the same without a cluster",
      "Find more:",
      "  swarmsim list lessons  also: scenarios, faults, checks",
      "  swarmsim help COMMAND  examples and options of a command",
      "  swarmsim help all  all commands, and the exit codes",
      "",
      "Everything is simulated: no command changes a real swarm or cluster."
    })
public final class RootCommand implements Callable<Integer> {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help.")
  @SuppressWarnings("unused") // picocli shows the help when it is set
  private boolean help;

  @Option(names = "--version", versionHelp = true, description = "Show the version.")
  @SuppressWarnings("unused") // picocli shows the version when it is set
  private boolean version;

  @Option(
      names = {"--color", "--colour"},
      paramLabel = "WHEN",
      scope = ScopeType.INHERIT,
      defaultValue = "auto",
      description = "Use colour: auto, always or never (default: auto, which honours NO_COLOR).")
  private ColourMode colour = ColourMode.AUTO;

  @Spec private CommandSpec spec;

  ColourMode colour() {
    return colour;
  }

  @Override
  public Integer call() {
    spec.commandLine().usage(spec.commandLine().getOut(), CommandLine.Help.Ansi.OFF);
    return ExitCode.SUCCESS;
  }
}
