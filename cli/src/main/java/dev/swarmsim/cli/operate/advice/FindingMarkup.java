package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Renders the findings of a check: an index by subject, and a card for each, which opens on a
 * click.
 */
final class FindingMarkup {
  private FindingMarkup() {}

  /**
   * Returns the index and the cards.
   *
   * @param drawn the runs that the page has recorded
   */
  static String of(List<Block.FindingCard> cards, List<ScenarioSpec> drawn) {
    return (cards.size() > 1 ? index(cards) : "")
        + IntStream.range(0, cards.size())
            .mapToObj(i -> card(cards.get(i), i == 0, drawn))
            .collect(Collectors.joining());
  }

  /** The subjects are in the order of their worst findings. */
  private static String index(List<Block.FindingCard> cards) {
    var links = new LinkedHashMap<String, String>();
    for (Block.FindingCard card : cards) {
      String link =
          "<a class=\"severity %1$s\" href=\"#%2$s\">%1$s: %3$s</a> "
              .formatted(
                  Markup.text(card.severity()),
                  Markup.text(card.id()),
                  Markup.text(card.id().split(":", 2)[0]));
      card.subjects().forEach(subject -> links.merge(subject, link, String::concat));
    }
    return "<nav aria-label=\"Findings by subject\"><dl>%s</dl></nav>\n"
        .formatted(
            Markup.each(
                links.keySet(),
                subject ->
                    "<div>"
                        + Markup.element("dt", subject)
                        + "<dd>"
                        + links.get(subject)
                        + "</dd></div>"));
  }

  private static String card(Block.FindingCard card, boolean open, List<ScenarioSpec> drawn) {
    String[] sentences = card.text().split("(?<=\\.) ", 2);
    String evidence = card.evidence().isEmpty() ? "" : Markup.element("p", card.evidence());
    return
"""
<details class="finding %1$s" id="%2$s"%3$s><summary><b class="severity %1$s">%1$s</b>%4$s</summary>
<div class="advice">%5$s</div>%6$s<div class="advice">%7$s<small>For --only and --waive: %2$s</small></div></details>
"""
        .formatted(
            Markup.text(card.severity()),
            Markup.text(card.id()),
            open ? " open" : "",
            Markup.element("h2", sentences[0]),
            sentences.length > 1
                ? AdvicePage.block(new Block.Paragraph(Tone.PLAIN, sentences[1]))
                : "",
            card.run()
                .filter(run -> drawn.contains(run.scenario()))
                .map(run ->
                    "<div class=\"run\" data-run=\"%s\" data-start=\"%s\" data-workloads=\"%s\"%s>%s</div>"
                        .formatted(
                            drawn.indexOf(run.scenario()),
                            TimeUnit.NANOSECONDS.toMicros(run.eventNanos()),
                            Markup.text(String.join(" ", run.workloads())),
                            run.outage() ? " data-outage" : "",
                            evidence))
                .orElse(evidence),
            Markup.each(card.details(), AdvicePage::block));
  }
}
