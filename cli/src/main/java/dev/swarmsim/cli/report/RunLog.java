package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.cluster.WorkloadStatus;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.function.Consumer;

/** The log that {@code run} prints: the run's own lines, and those that are only printed. */
public final class RunLog {
  private final boolean verbose;

  private final LogPrinter printer;
  private final LogCondenser condenser;
  private final StatusLog status;
  private final OutageLog outages;

  /**
   * @param verbose whether to print every line instead of the condensed log
   * @param lines receives the formatted lines
   */
  public RunLog(ScenarioSpec scenario, boolean verbose, Paint paint, Consumer<String> lines) {
    int width = scenario.cluster().names().stream().mapToInt(String::length).max().orElse(0);
    this.verbose = verbose;

    this.printer = new LogPrinter(width, paint, lines);
    this.condenser = new LogCondenser(scenario.orchestrator().words(), printer::print);
    this.status = new StatusLog(this::printStatus);
    this.outages = new OutageLog(this::printStatus);
  }

  /** Prints what the scenario is about, and what the marks mean; call it before the run. */
  public void begin(ScenarioSpec scenario) {
    printer.printHeading(scenario.name(), scenario.about());
  }

  private void printStatus(long timeNanos, WorkloadStatus.Line line) {
    condenser.end();
    printer.print(timeNanos, line);
  }

  /** Returns the options with the observers that this log needs. */
  public RunOptions on(RunOptions options) {
    return options.watchedBy(status).watchedBy(outages).watchedBy(new ErrorMarks());
  }

  /** Prints one of the run's lines, possibly later. */
  public void print(RunLogLine line) {
    if (verbose) {
      printer.print(line);
    } else {
      condenser.accept(line);
    }
  }

  /** Prints what is still buffered; call it after the run. */
  public void end() {
    status.end();
    outages.end();
    condenser.end();
  }

  /** Marks the errors that do not fail the run. */
  private final class ErrorMarks implements Observer {
    @Override
    public void errorAccepted(long timeNanos, String node, boolean expected) {
      String text =
          expected
              ? "the scenario expects this error"
              : "the scenario allows this error (may-fail)";
      print(new RunLogLine(timeNanos, RunLogLine.Kind.CHECK, node, text));
    }
  }
}
