package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.debug.step.StepShell;
import dev.swarmsim.cli.input.RerunNotice;
import dev.swarmsim.cli.input.RunSelection;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.BufferedReader;
import java.io.IOException;
import picocli.CommandLine.Mixin;

/** Steps through a run event by event, forwards and backwards. */
@picocli.CommandLine.Command(
    header = "Debugs a run event by event, forwards and backwards.",
    description = {"Reads one command per line from standard input:", StepShell.HELP},
    footer = {
      "  swarmsim step leader-crash",
      "  swarmsim step run1  a recorded run",
      "  printf 'to 60s\\nfind election\\nshow m2\\n' | swarmsim step leader-crash"
    })
public final class StepCommand extends CliCommand {
  @Mixin private RunSelection selection;

  private final Simulator simulator;
  private final CliContext context;

  public StepCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    ScenarioSpec scenario = selection.scenario(simulator, this::printError);
    RerunNotice notice = selection.notice();
    notice.printOrigin(this::printError);
    var shell = new StepShell(scenario, selection.options(), this::print, System::nanoTime);
    try (var input = new BufferedReader(context.keyboard())) {
      while (shell.open()) {
        if (context.inputIsTerminal()) {
          printText(shell.prompt());
        }
        String line = input.readLine();
        if (line == null) {
          break;
        }
        shell.type(line);
      }
    } catch (IOException unreadable) {
      throw new UserErrorException(
          ExitCode.USAGE, "cannot read standard input: " + unreadable.getMessage());
    }
    shell.endHash().ifPresent(hash -> notice.printComparison(hash, this::printError));
    return shell.hadError() ? ExitCode.USAGE : ExitCode.SUCCESS;
  }
}
