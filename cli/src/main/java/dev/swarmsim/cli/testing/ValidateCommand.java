package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.WorkloadTypos;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Parameters;

/** Checks scenario files for errors without running them. */
@picocli.CommandLine.Command(
    header = "Finds errors in scenario files without running them.",
    footer = {"  swarmsim validate scenarios/quorum-loss.yaml", "  swarmsim validate scenarios/"})
public final class ValidateCommand extends CliCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|DIR",
      description = "Scenario files or directories.")
  private List<Path> named;

  private final Simulator simulator;
  private final CliContext context;

  public ValidateCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() {
    Paint paint = paint(context);
    var loader = new ScenarioLoader(simulator.reader(), this::printError);
    List<Path> files = ScenarioLoader.files(named);
    int invalid = 0;
    for (Path file : files) {
      try {
        ScenarioSpec scenario = loader.read(file);
        print(paint.good("valid") + "    " + file);
        WorkloadTypos.in(scenario)
            .forEach(typo ->
                printError("%s:%s: warning: %s".formatted(file, typo.line(), typo.message())));
      } catch (ScenarioException errors) {
        invalid++;
        print(paint.bad("invalid") + "  " + file);
        printError(errors.getMessage().stripTrailing());
      }
    }
    if (files.size() > 1) {
      print(
          "%d scenarios: %d valid, %d invalid"
              .formatted(files.size(), files.size() - invalid, invalid));
    }
    return invalid == 0 ? ExitCode.SUCCESS : ExitCode.INVALID_SCENARIO;
  }
}
