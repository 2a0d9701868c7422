package dev.swarmsim.cli.report;

import java.util.Locale;

/** Output format of a report. */
public enum ReportFormat {
  /** Human-readable text. */
  TEXT,
  /** Machine-readable JSON. */
  JSON,
  /** JUnit XML, for CI servers. */
  JUNIT;

  /** Returns the value as written on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
