package dev.swarmsim.cli.report;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.server.sweep.SweepResult;
import dev.swarmsim.simulator.stored.Build;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;

/**
 * Formats the result of a sweep as text, JSON, JUnit XML or GitHub annotations.
 *
 * @param repeat the command that repeats a trial of a given name
 */
public record SweepReport(
    SweepResult result, String file, long wallNanos, UnaryOperator<String> repeat) {
  public int exitCode() {
    return !result.failures().isEmpty()
        ? ExitCode.CHECK_FAILED
        : result.holds() ? ExitCode.SUCCESS : ExitCode.UNDECIDED;
  }

  public List<String> text() {
    return result.text(repeat).stream().map(InertText::of).toList();
  }

  /** Returns the report as JSON, without a trailing line feed. */
  public String json(Build build) {
    return JsonOutput.text(
        JsonOutput.by(build)
            .put("file", file)
            .put("program", result.subject())
            .put("wallNanos", wallNanos)
            .put("trials", result.planned())
            .put("notRun", result.notRun())
            .put("passed", result.passed())
            .put("failures", result.failures().stream().map(this::json).toList())
            .put("undecided", result.undecided().stream().map(this::json).toList())
            .put("notes", result.notes()));
  }

  private Map<String, Object> json(SweepResult.Finding finding) {
    return new JsonObject()
        .put("text", finding.sentence())
        .put("trials", finding.trials())
        .put("differences", finding.differences())
        .put("output", finding.output())
        .put("journal", finding.journal().map(Path::toString).orElse(null))
        .put("repeat", finding.trials().stream().findFirst().map(repeat).orElse(null))
        .build();
  }

  /**
   * Returns JUnit XML with one test case for each finding and one for the whole sweep. What is
   * undecided is an error.
   */
  public String junit(Build build) {
    var text = new StringWriter();
    String seconds = String.format(Locale.ROOT, "%.3f", wallNanos / 1e9);
    try {
      var out = new IndentedXml(XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text));
      out.declaration();
      out.open("testsuites", "name", "swarmsim " + build.version());
      out.open(
          "testsuite",
          "name",
          "sweep",
          "tests",
          Integer.toString(findings().size() + 1),
          "failures",
          Integer.toString(result.failures().size()),
          "errors",
          Integer.toString(result.undecided().size() + Math.min(1, result.notRun())),
          "skipped",
          "0",
          "time",
          seconds);
      out.open(
          "testcase",
          "name",
          Prose.count(result.planned(), "trial"),
          "classname",
          "sweep",
          "time",
          seconds);
      if (result.notRun() > 0) {
        out.text(
            "error",
            "the sweep is unfinished",
            Prose.count(result.notRun(), "trial") + " did not run");
      }
      out.close();
      for (SweepResult.Finding finding : findings()) {
        out.open(
            "testcase",
            "name",
            finding.sentence(),
            "classname",
            "sweep",
            "file",
            file,
            "time",
            "0");
        out.text(
            result.failures().contains(finding) ? "failure" : "error",
            Prose.count(finding.trials().size(), "trial"),
            details(finding));
        out.close();
      }
      out.close();
      out.close();
      out.end();
    } catch (XMLStreamException impossible) {
      throw new IllegalStateException("cannot write XML into memory", impossible);
    }
    return text.toString();
  }

  public List<String> annotations() {
    return findings().stream()
        .map(finding -> GitHubAnnotations.error(file, 1, finding.sentence(), details(finding)))
        .toList();
  }

  private List<SweepResult.Finding> findings() {
    return Stream.concat(result.failures().stream(), result.undecided().stream()).toList();
  }

  private String details(SweepResult.Finding finding) {
    return String.join("\n", finding.details(repeat));
  }
}
