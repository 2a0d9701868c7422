package dev.swarmsim.cli;

import dev.swarmsim.cli.step.StepShell;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.BufferedReader;
import java.io.IOException;
import picocli.CommandLine.Mixin;

/** Steps through a run event by event, forwards and backwards. */
@picocli.CommandLine.Command(
    header = "Steps through a run event by event, forwards and backwards.",
    description = {"Reads one command per line from standard input:", StepShell.HELP},
    footer = {
      "  swarmsim step scenarios/leader-crash.yaml",
      "  swarmsim step run1  step through a recorded run",
      "  printf 'to 60s\\nfind election\\nshow m2\\n' | swarmsim step scenarios/leader-crash.yaml"
    })
final class StepCommand extends Command {
  @Mixin private ChosenRun chosen;

  private final Simulator simulator;
  private final Surroundings surroundings;

  StepCommand(Simulator simulator, Surroundings surroundings) {
    this.simulator = simulator;
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ScenarioException {
    Scenario scenario = chosen.scenario(simulator, this::printError);
    NewRun newRun = chosen.newRun();
    newRun.begins(this::printError);
    var shell = new StepShell(scenario, chosen.options(), this::print, System::nanoTime);
    try (var input = new BufferedReader(surroundings.input())) {
      while (shell.open()) {
        if (surroundings.inputIsTerminal()) {
          printText(shell.prompt());
        }
        String line = input.readLine();
        if (line == null) {
          break;
        }
        shell.type(line);
      }
    } catch (IOException unreadable) {
      throw new MistakeException(
          ExitCode.USAGE, "cannot read standard input: " + unreadable.getMessage());
    }
    shell.endHash().ifPresent(hash -> newRun.ended(hash, this::printError));
    return shell.mistaken() ? ExitCode.USAGE : ExitCode.HELD;
  }
}
