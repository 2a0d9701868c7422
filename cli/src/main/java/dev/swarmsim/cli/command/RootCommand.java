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
      "swarmsim - a Docker Swarm you can break on your laptop",
      "",
      "Quick start:",
      "  swarmsim demo quorum-loss                  watch three managers lose their quorum",
      "  swarmsim run scenarios/quorum-loss.yaml    run the same failure as a scenario",
      "  swarmsim serve                             start a swarm for the real docker command",
      "  swarmsim quorum 5                          see how many of five managers can fail",
      ""
    },
    footer = {
      "",
      "Options:     --color auto|always|never, --help, --version",
      "Exit codes:  0 held, 1 check failed, 2 usage error, 3 invalid scenario, 4 internal error,",
      "             5 replay differed, 6 undecided, 7 changes, 8 blocked, 9 at risk, 130"
          + " interrupted",
      "More help:   swarmsim help COMMAND",
      "",
      "Every swarm is simulated: no command changes a real Docker daemon; import reads one."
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
