package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.drift.DriftReport;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what changed between two imports. */
@picocli.CommandLine.Command(
    header = "Shows what changed between two imports of your swarm or cluster.",
    description = {
      "Hidden values are compared if the second was imported with --earlier and the first.",
      "Exit codes: 0 no changes, 6 undecided, 7 changes."
    },
    footer = "  swarmsim diff last-week.swarm shop.swarm")
public final class SwarmDiffCommand extends CliCommand {
  @Parameters(index = "0", paramLabel = "OLD", description = "The earlier swarm or cluster file.")
  private Path earlier;

  @Parameters(index = "1", paramLabel = "NEW", description = "The later one.")
  private Path later;

  @Mixin private AdviceOutput output;

  @Option(
      names = "--with-values",
      description = "Show private values; both files must have been imported with them.")
  private boolean withValues;

  private final CliContext context;

  public SwarmDiffCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Optional<Capability> needs() {
    return Optional.of(Capability.ADVICE);
  }

  @Override
  public Integer call() {
    output.requireWritable(false);
    Side old = read(earlier);
    Side now = read(later);
    AdviceCommand.require(
        old.orchestrator().equals(now.orchestrator()),
        "\"%s\" is of %s, and \"%s\" of %s; compare two imports of one cluster"
            .formatted(earlier, old.orchestrator().title(), later, now.orchestrator().title()));
    DriftReport drift = Advisors.of(old.orchestrator()).diff(old.file(), now.file(), withValues);
    Advice advice = drift.advice();
    JsonObject json =
        JsonOutput.by(Version.build()).put("command", "diff").put("verdict", advice.verdict());
    output
        .write(
            this,
            context,
            advice,
            (sink, paint) -> output.render(advice, "", List.of(), json, paint).forEach(sink::line))
        .ifPresent(this::print);
    return AssumingCommand.Ruling.of(advice, drift.hasChanges(), ExitCode.CHANGES).exitCode();
  }

  private record Side(OrchestratorProfile orchestrator, ImportedCluster file) {}

  private Side read(Path file) {
    if (!Files.exists(file)) {
      throw ScenarioLoader.missing(file);
    }
    output.protect(file);
    try {
      String text = FileLimit.ofImported(file).readText(file);
      OrchestratorProfile orchestrator = Orchestrators.ofImported(text);
      orchestrator.require(needs().orElseThrow(), "diff");
      ImportedCluster imported =
          Orchestrators.plugin(orchestrator).imported(text).orElseGet(() -> SwarmFile.parse(text));
      AdviceCommand.require(
          !withValues || !Advisors.of(orchestrator).hidesValues(imported),
          "\"" + file + "\" has no private values to show; omit --with-values");
      return new Side(orchestrator, imported);
    } catch (IOException unreadable) {
      throw new UserErrorException(
          ExitCode.INVALID_SCENARIO, "cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
    } catch (ImportException invalid) {
      throw new UserErrorException(ExitCode.INVALID_SCENARIO, file + ": " + invalid.getMessage());
    }
  }
}
