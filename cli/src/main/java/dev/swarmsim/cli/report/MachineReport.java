package dev.swarmsim.cli.report;

import dev.swarmsim.cli.ci.Checkout;
import dev.swarmsim.cli.ci.JUnitXml;
import dev.swarmsim.simulator.base.stored.Build;
import java.util.List;

/** Formats verdicts in a machine-readable format. */
public final class MachineReport {
  private MachineReport() {}

  /**
   * Returns the whole report, without a trailing line feed.
   *
   * @param format JSON or JUnit XML
   * @param build the build that ran them
   */
  public static String text(
      ReportFormat format, List<Outcome> outcomes, Build build, Checkout checkout) {
    return switch (format) {
      case JSON -> JsonReport.text(outcomes, build);
      case JUNIT -> JUnitXml.text(RunResults.of(outcomes, build), build, checkout);
      case TEXT -> throw new IllegalArgumentException("use TextReport for text output");
    };
  }
}
