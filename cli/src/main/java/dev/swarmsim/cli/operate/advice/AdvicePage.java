package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.rehearsal.SteppedRun;
import dev.swarmsim.simulator.report.WebFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Renders advice as a self-contained HTML page. */
public final class AdvicePage {
  /** Beyond this, the player is too crowded to be worth a second run. */
  private static final int MAX_PLAYER_NODES = 200;

  private AdvicePage() {}

  /**
   * Returns the page.
   *
   * @param footer the blocks about the origin of the advice
   */
  public static String html(Advice advice, List<Block> footer) {
    // The run of a finding shows what its sentence says, so it comes first.
    Optional<String> played =
        advice.blocks().stream()
            .flatMap(
                block ->
                    block instanceof Block.FindingCard card && card.played()
                        ? Stream.of(firstSentence(card.text()) + " Press Play to see the effect.")
                        : Stream.empty())
            .findFirst();
    String player =
        advice.run().map(run -> player(run, played.orElse("The run behind this"))).orElse("");
    return """
    <!doctype html>
    <html lang="en">
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <link rel="icon" href="data:,">
    <title>%1$s</title>
    <style>%2$s</style>
    <main>
    <div class="advice"><h1>%1$s</h1><p class="summary %3$s">%4$s</p></div>
    %8$s
    <div class="advice">%5$s</div>
    %7$s
    <footer class="advice">%6$s</footer>
    </main>
    </html>\
    """
        .formatted(
            Markup.text(advice.title()),
            WebFiles.style("ui/theme.css", "drawing/stage.css", "advice/advice.css"),
            Markup.style(advice.tone()),
            Markup.text(advice.verdict()),
            Markup.each(advice.blocks(), AdvicePage::block),
            Markup.each(footer, AdvicePage::block),
            played.isPresent() ? "" : player,
            played.isPresent() ? player : "");
  }

  private static String player(ScenarioSpec run, String heading) {
    OptionalLong startNanos = SteppedRun.firstStepNanos(run);
    if (startNanos.isEmpty() || run.cluster().names().size() > MAX_PLAYER_NODES) {
      return "";
    }
    return """
    <div class="advice"><h2>%s</h2></div>
    <div id="run" class="card" data-start="%s"></div>
    <script type="application/json" id="recording">%s</script>
    <script type="module">%s</script>
    """
        .formatted(
            Markup.text(heading),
            TimeUnit.NANOSECONDS.toMicros(startNanos.getAsLong()),
            RedactedDiagram.record(run),
            WebFiles.script("advice/advice.js"));
  }

  private static String block(Block block) {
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
          preformatted(
              commands.stream().map(command -> AdviceText.command(command, Paint.PLAIN)).toList());
      case Block.Diff(var entries) -> Markup.each(entries, AdvicePage::entry);
      case Block.Patch(var lines) -> preformatted(lines);
      case Block.Picture picture -> AdvicePictures.draw(picture);
    };
  }

  private static String firstSentence(String text) {
    return text.split("(?<=\\.) ", 2)[0];
  }

  static String finding(Block.FindingCard card) {
    String headline = firstSentence(card.text());
    String rest = card.text().substring(headline.length()).strip();
    return "<article class=\"finding %1$s\"><b>%1$s</b>%2$s%3$s%4$s%5$s</article>\n"
        .formatted(
            Markup.text(card.severity()),
            Markup.element("h2", headline),
            rest.isEmpty() ? "" : block(new Block.Paragraph(Tone.PLAIN, rest)),
            Markup.each(card.details(), AdvicePage::block),
            Markup.element("small", "For --only and --waive: " + card.id()));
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
