package dev.swarmsim.cli.recording;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.report.Report;
import dev.swarmsim.simulator.report.ReportPage;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.cause.Cause;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes HTML reports that include the command to reproduce the run. */
public final class HtmlReportWriter {
  private final CliContext context;
  private final String note;
  private final List<FailureExplanation> explanations;

  public HtmlReportWriter(CliContext context) {
    this(context, "", List.of());
  }

  /**
   * @param note a notice about the origin of the run; may be empty
   * @param explanations those of the run's failed checks
   */
  public HtmlReportWriter(CliContext context, String note, List<FailureExplanation> explanations) {
    this.context = context;
    this.note = note;
    this.explanations = explanations;
  }

  /**
   * Writes the report of a run.
   *
   * @param file the scenario path as given
   */
  public void write(
      Path file, ScenarioSpec scenario, RunResult result, ReportRecorder recorder, Appendable out) {
    write(file, scenario, result, recorder, Optional.empty(), out);
  }

  /**
   * Writes the report of a run with its cause analysis.
   *
   * @param cause when the failure became inevitable, if known
   */
  public void write(
      Path file,
      ScenarioSpec scenario,
      RunResult result,
      ReportRecorder recorder,
      Optional<Cause> cause,
      Appendable out) {
    String repeat = command("run", file) + " --seed " + Seeds.format(result.seed());
    write(scenario, result, recorder, repeat, cause, out);
  }

  /**
   * Writes the report of a recorded session.
   *
   * @param directory the session path as given
   */
  public void writeSession(
      Path directory,
      ScenarioSpec scenario,
      RunResult result,
      ReportRecorder recorder,
      Appendable out) {
    Path name = SessionDirectory.of(directory).path().toAbsolutePath().normalize().getFileName();
    write(
        scenario.but().name("Session " + name).build(),
        result,
        recorder,
        command("replay", directory),
        Optional.empty(),
        out);
  }

  /** Returns the shell command that applies a subcommand to a file. */
  private String command(String name, Path file) {
    return "%s %s %s"
        .formatted(
            DockerCommandLine.quote(context.command()),
            name,
            DockerCommandLine.quote(file.toString()));
  }

  private void write(
      ScenarioSpec scenario,
      RunResult result,
      ReportRecorder recorder,
      String repeat,
      Optional<Cause> cause,
      Appendable out) {
    String seed = Seeds.format(result.seed());
    try {
      ReportPage.write(
          new Report(
              scenario,
              result,
              recorder,
              repeat,
              seed,
              Version.ofBuild(),
              note,
              cause,
              explanations),
          out);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
