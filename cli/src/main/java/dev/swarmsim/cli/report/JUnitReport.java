package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.stored.Build;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;

/**
 * Formats verdicts as JUnit XML: one suite per file, one test case per check. Times are real
 * seconds; all checks run together, so each gets an equal share. A run that fails without a broken
 * check gets an extra failing case, {@code verdict}.
 */
final class JUnitReport {
  private static final int MILLIS_DIGITS = 3;

  private JUnitReport() {}

  static String text(List<Outcome> outcomes, Build build) {
    var text = new StringWriter();
    try {
      var out = new IndentedXml(XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text));
      out.declaration();
      out.open("testsuites", "name", "swarmsim " + build.version());
      for (Outcome outcome : outcomes) {
        switch (outcome) {
          case Outcome.Ran ran -> ran(out, ran, build);
          case Outcome.Invalid invalid -> invalid(out, invalid);
        }
      }
      out.close();
      out.end();
    } catch (XMLStreamException impossible) {
      throw new IllegalStateException("cannot write XML into memory", impossible);
    }
    return text.toString();
  }

  private static void ran(IndentedXml out, Outcome.Ran ran, Build build) throws XMLStreamException {
    boolean excused = ran.result().held();
    long broken = excused ? 0 : ran.count(CheckResult.Outcome.BROKEN);
    boolean verdictCase = !excused && broken == 0;
    int cases = ran.result().checks().size() + (verdictCase ? 1 : 0);
    open(
        out,
        ran.result().scenario(),
        ran.file(),
        new int[] {
          cases,
          (int) broken + (verdictCase ? 1 : 0),
          0,
          (int) ran.count(CheckResult.Outcome.UNDECIDED)
        },
        seconds(ran.wallNanos()));
    long caseNanos = ran.wallNanos() / Math.max(cases, 1);
    out.open("properties");
    out.empty("property", "name", "seed", "value", Seeds.format(ran.result().seed()));
    out.empty("property", "name", "traceHash", "value", ran.result().traceHash());
    out.empty("property", "name", "commit", "value", build.commit());
    out.empty("property", "name", "virtualSeconds", "value", seconds(ran.result().virtualNanos()));
    out.close();
    for (CheckResult check : ran.result().checks()) {
      check(out, ran, check, excused, caseNanos);
    }
    if (verdictCase) {
      openCase(out, "verdict", ran.result().scenario(), ran.file(), 0, caseNanos);
      out.text(
          "failure",
          "the run did not end with the expected verdict",
          String.join("\n", ran.followUp().lines()));
      out.close();
    }
    out.close();
  }

  private static void check(
      IndentedXml out, Outcome.Ran ran, CheckResult check, boolean excused, long nanos)
      throws XMLStreamException {
    openCase(out, check.name(), ran.result().scenario(), ran.file(), check.line(), nanos);
    String message = check.detail().isEmpty() ? "broken" : check.detail();
    switch (check.outcome()) {
      case HELD -> {}
      case BROKEN -> {
        if (excused) {
          out.text("system-out", "broken as expected: " + message);
        } else {
          String details =
              check.detail().isEmpty() ? message : String.join("\n", ran.details(check));
          out.text("failure", message, details + "\n" + String.join("\n", ran.followUp().lines()));
        }
      }
      case UNDECIDED -> out.empty("skipped", "message", "undecided: " + check.detail());
    }
    out.close();
  }

  private static void invalid(IndentedXml out, Outcome.Invalid invalid) throws XMLStreamException {
    open(out, invalid.file(), invalid.file(), new int[] {1, 0, 1, 0}, "0");
    openCase(
        out, "is a scenario", invalid.file(), invalid.file(), invalid.problems().get(0).line(), 0);
    var text = new StringBuilder();
    invalid.problems().forEach(problem -> text.append(problem.render()));
    out.text("error", invalid.problems().get(0).message(), text.toString());
    out.close();
    out.close();
  }

  /** Opens a suite; the counts are of cases, failures, errors and skipped cases. */
  private static void open(IndentedXml out, String name, String file, int[] counts, String seconds)
      throws XMLStreamException {
    out.open(
        "testsuite",
        "name",
        name,
        "file",
        file,
        "tests",
        Integer.toString(counts[0]),
        "failures",
        Integer.toString(counts[1]),
        "errors",
        Integer.toString(counts[2]),
        "skipped",
        Integer.toString(counts[3]),
        "time",
        seconds);
  }

  private static void openCase(
      IndentedXml out, String name, String suite, String file, int line, long nanos)
      throws XMLStreamException {
    if (line > 0) {
      out.open(
          "testcase",
          "name",
          name,
          "classname",
          suite,
          "file",
          file,
          "line",
          Integer.toString(line),
          "time",
          seconds(nanos));
    } else {
      out.open("testcase", "name", name, "classname", suite, "file", file, "time", seconds(nanos));
    }
  }

  private static String seconds(long nanos) {
    return BigDecimal.valueOf(TimeUnit.NANOSECONDS.toMillis(nanos), MILLIS_DIGITS)
        .stripTrailingZeros()
        .toPlainString();
  }
}
