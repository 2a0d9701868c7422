package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.report.PageTemplate;
import dev.swarmsim.simulator.report.WebFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Renders advice as a self-contained HTML page. */
public final class AdvicePage {
  /** Beyond this, a drawing is not worth the time of a second run. */
  private static final int MAX_PLAYER_NODES = 200;

  private AdvicePage() {}

  /**
   * Returns the page.
   *
   * @param origin what was examined, and when it was imported; may be empty
   * @param footer the blocks about the origin of the advice
   */
  public static String html(Advice advice, String origin, List<Block> footer) {
    List<Block.FindingCard> cards =
        advice.blocks().stream()
            .filter(Block.FindingCard.class::isInstance)
            .map(Block.FindingCard.class::cast)
            .toList();
    List<ScenarioSpec> drawn =
        (cards.isEmpty()
                ? advice.run().stream()
                : cards.stream()
                    .flatMap(card -> card.run().stream())
                    .map(Block.FindingRun::scenario))
            .distinct()
            .filter(run ->
                SteppedRun.firstStepNanos(run).isPresent()
                    && run.cluster().names().size() <= MAX_PLAYER_NODES)
            .toList();
    return """
    <!doctype html>
    <html lang="en">
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <link rel="icon" href="data:,">
    <title>%1$s</title>
    <style>%2$s</style>
    <main>
    <div class="advice"><h1>%1$s</h1>%11$s<p class="summary %3$s">%4$s</p></div>
    %8$s
    <div class="advice">%5$s</div>
    %7$s
    <footer class="advice">%6$s</footer>
    </main>
    <script type="application/json" id="data">%9$s</script>
    <script type="module">%10$s</script>
    </html>\
    """
        .formatted(
            Markup.text(advice.title()),
            WebFiles.style("ui/theme.css", "drawing/stage.css", "advice/advice.css"),
            Markup.style(advice.tone()),
            Markup.text(advice.verdict()),
            Markup.each(advice.blocks(), AdvicePage::block),
            Markup.each(footer, AdvicePage::block),
            cards.isEmpty() ? Markup.each(drawn, AdvicePage::player) : "",
            FindingMarkup.of(cards, drawn),
            PageTemplate.data(
                Map.of(
                    "runs",
                    drawn.parallelStream()
                        .map(RedactedDiagram::record)
                        .map(Json.Written::new)
                        .toList())),
            WebFiles.script("advice/advice.js"),
            origin.isEmpty() ? "" : Markup.element("small", origin));
  }

  private static String player(ScenarioSpec run) {
    return
"""
<div class="advice"><h2>The run behind this</h2></div>
<div id="run" class="run" data-run="0" data-start="%s"></div>
"""
        .formatted(TimeUnit.NANOSECONDS.toMicros(SteppedRun.firstStepNanos(run).orElseThrow()));
  }

  static String block(Block block) {
    return switch (block) {
      case Block.Heading(var text) -> Markup.element("h2", text);
      case Block.Paragraph(var tone, var text) ->
          "<p class=\"%s\">%s</p>\n".formatted(Markup.style(tone), Markup.text(text));
      case Block.Table(var header, var rows) ->
          "<div class=\"rows\" tabindex=\"0\"><table><tr>%s</tr>%s</table></div>\n"
              .formatted(
                  Markup.each(header, cell -> Markup.element("th", cell)),
                  Markup.each(rows, AdvicePage::row));
      case Block.Commands(var commands) ->
          "<div class=\"copyable\">"
              + preformatted(
                  commands.stream()
                      .map(command -> AdviceText.command(command, Paint.PLAIN))
                      .toList())
              + "</div>";
      case Block.Diff(var entries) -> Markup.each(entries, AdvicePage::entry);
      case Block.Patch(var lines) ->
          "<div class=\"copyable\"><pre class=\"patch\">"
              + Markup.each(lines, AdvicePage::changedLine)
              + "</pre></div>";
      case Block.Folded(var title, var blocks) ->
          "<details>"
              + Markup.element("summary", title)
              + Markup.each(blocks, AdvicePage::block)
              + "</details>";
      case Block.Picture picture -> AdvicePictures.draw(picture);
    };
  }

  private static String changedLine(String line) {
    return Markup.element(
            line.startsWith("+") ? "ins" : line.startsWith("-") ? "del" : "span", line)
        + "\n";
  }

  private static String row(Block.Row row) {
    return "<tr class=\"%s\">%s</tr>\n"
        .formatted(
            Markup.style(row.tone()), Markup.each(row.cells(), cell -> Markup.element("td", cell)));
  }

  private static String entry(Block.Entry entry) {
    return "<article>"
        + Markup.element("h2", entry.sign() + " " + entry.subject())
        + preformatted(entry.settings())
        + Markup.each(entry.effects(), AdvicePage::block)
        + "</article>\n";
  }

  private static String preformatted(List<String> lines) {
    return lines.isEmpty()
        ? ""
        : "<pre>" + Markup.each(lines, line -> Markup.text(line) + "\n") + "</pre>";
  }
}
