package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.report.Html;
import dev.swarmsim.simulator.report.PageTemplate;
import dev.swarmsim.simulator.report.WebFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Renders a comparison as a self-contained HTML file. The sentence, the events and the differences
 * are static text; a script draws the bars and plays both recordings.
 *
 * @param twin has finished
 * @param about the description of the run; may be empty
 * @param repeat the command that prints this comparison
 */
public record ComparisonPage(
    Twin twin,
    KubernetesComparison comparison,
    String name,
    String about,
    String repeat,
    String version) {
  /**
   * Writes the page.
   *
   * @throws IOException if {@code out} cannot be written
   */
  public void write(Appendable out) throws IOException {
    var data =
        new JsonObject()
            .put("first", twin.swarmRecorder().after(0).build())
            .put("second", twin.recorder().after(0).build());
    comparison.summary().ifPresent(summary -> data.put("figures", summary.json()));
    PageTemplate.write(
        "compare/comparison-page.html",
        Map.of(
            "name", Html.text(name),
            "about", Html.text(about),
            "answer", answer(),
            "rows", rows(),
            "differences", differences(),
            "repeat", Html.text(repeat),
            "version", Html.text(version),
            "style", WebFiles.style("compare/comparison-page.css"),
            "script", WebFiles.script("compare/comparison-page.js"),
            "data", PageTemplate.data(data.build())),
        out);
  }

  private String answer() {
    return comparison
        .summary()
        .map(summary -> paragraph(summary.sentence()))
        .orElseGet(() ->
            paragraph("No figures to compare, because the two sides had different faults:")
                + list(comparison.missed()));
  }

  private String differences() {
    return paragraph(KubernetesComparison.BASIS)
        + (comparison.untranslated().isEmpty()
            ? ""
            : paragraph("This differs on Kubernetes:") + list(comparison.untranslated()));
  }

  private String rows() {
    var html = new StringBuilder();
    if (comparison.omittedRows() > 0) {
      html.append(
          row(
              comparison.rows().getFirst().timeNanos(),
              both(comparison.omittedRows() + " earlier rows are omitted")));
    }
    boolean ended = false;
    for (ComparisonRow row : comparison.rows()) {
      if (!ended && row.timeNanos() > comparison.endNanos()) {
        ended = true;
        html.append(
            row(
                comparison.endNanos(),
                "<td class=\"end\">the run ends</td><td class=\"end\">it continues without further"
                    + " input</td>"));
      }
      String cell = "<td>" + Html.text(row.counted()) + "</td>";
      html.append(
          row(
              row.timeNanos(),
              switch (row.side()) {
                case BOTH -> both(row.text());
                case SWARM -> cell + "<td></td>";
                case KUBERNETES -> "<td></td>" + cell;
              }));
    }
    return html.toString();
  }

  private static String both(String text) {
    return "<td colspan=\"2\">" + Html.text(text) + "</td>";
  }

  private String row(long timeNanos, String cells) {
    long nanos = timeNanos - comparison.beganNanos();
    return "<tr><th scope=\"row\"><button type=\"button\" value=\"%s\">%s</button></th>%s</tr>\n"
        .formatted(Math.ceilDiv(nanos, 1_000), VirtualTimes.clock(nanos), cells);
  }

  private static String paragraph(String text) {
    return "<p>" + Html.text(text) + "</p>";
  }

  private static String list(List<String> texts) {
    return texts.stream()
        .map(text -> "<li>" + Html.text(text) + "</li>")
        .collect(Collectors.joining("", "<ul>", "</ul>"));
  }
}
