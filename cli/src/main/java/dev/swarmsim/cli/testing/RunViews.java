package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.recording.HtmlReportWriter;
import dev.swarmsim.cli.report.ColumnLog;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.record.ClientLog;
import dev.swarmsim.simulator.report.ReportRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Optional views of a run: HTML report, client history and column log. */
final class RunViews {
  private final CliContext context;
  private final Optional<Path> html;
  private final Optional<Path> history;
  private final boolean columns;
  private final ClientLog clients = new ClientLog();
  private Optional<ReportRecorder> recorder = Optional.empty();
  private Optional<ColumnLog> log = Optional.empty();

  /**
   * @param html file for the HTML report
   * @param history file for the client history
   * @param columns whether to print the log in columns
   */
  RunViews(CliContext context, Optional<Path> html, Optional<Path> history, boolean columns) {
    this.context = context;
    this.html = html;
    this.history = history;
    this.columns = columns;
  }

  /** Returns whether the column log replaces the usual log. */
  boolean replacesLog() {
    return columns;
  }

  boolean writesReport() {
    return html.isPresent();
  }

  /** Returns the options with an observer for each requested view. */
  RunOptions on(RunOptions options, ScenarioSpec scenario, Paint paint, Consumer<String> lines) {
    html.ifPresent(ReportSink::requireWritable);
    history.ifPresent(ReportSink::requireWritable);
    RunOptions watched = options;
    if (html.isPresent()) {
      recorder = Optional.of(new ReportRecorder(scenario));
      watched = recorder.get().on(watched);
    }
    if (history.isPresent()) {
      watched = watched.watchedBy(clients);
    }
    if (columns) {
      log = Optional.of(new ColumnLog(scenario.orchestrator(), managers(scenario), paint, lines));
      watched = watched.watchedBy(log.get());
    }
    return watched;
  }

  private static List<String> managers(ScenarioSpec scenario) {
    return scenario.cluster().nodes().stream()
        .filter(node -> node.part() == NodePlan.Part.MANAGER)
        .map(NodePlan::name)
        .toList();
  }

  /** Writes the views after the run has ended. */
  void done(
      Path file, ScenarioSpec scenario, RunResult result, List<FailureExplanation> explanations) {
    log.ifPresent(ColumnLog::end);
    if (history.isPresent()) {
      ReportSink.write(history.get(), out -> out.print(clients.page(scenario)));
    }
    if (html.isPresent() && recorder.isPresent()) {
      ReportSink.write(
          html.get(),
          out ->
              new HtmlReportWriter(context, "", explanations)
                  .write(file, scenario, result, recorder.get(), out));
    }
  }
}
