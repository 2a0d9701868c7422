package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;

/** Draws the pictures of an advice page as static HTML and SVG. */
final class AdvicePictures {
  private static final int MAX_SERIES = 24;
  private static final int CHART_WIDTH = 1000;
  private static final int CHART_HEIGHT = 40;

  /** The width of the levels before time 0 and after the last change. */
  private static final int CHART_MARGIN = 30;

  private static final int CELL = 22;
  private static final int CHARACTER_WIDTH = 8;

  private AdvicePictures() {}

  static String draw(Block.Picture picture) {
    return switch (picture) {
      case Block.FindingCard card -> ""; // FindingMarkup puts these before all other blocks.

      case Block.Chart(var series) -> series.isEmpty() ? "" : chart(series);
      case Block.NodeMap(var nodes) ->
          figure(
              "Tasks on each node: + starts, − stops",
              "<div class=\"machines\">" + Markup.each(nodes, AdvicePictures::card) + "</div>");
      case Block.Matrix matrix ->
          figure(
              "Each pair of nodes, and each node alone at the end of its row: × lasting harm, !"
                  + " interruption or data left behind",
              matrix(matrix));
    };
  }

  private static String figure(String caption, String content) {
    return "<figure>" + Markup.element("figcaption", caption) + content + "</figure>";
  }

  private static String chart(List<Block.Series> all) {
    List<Block.Series> shown = all.stream().limit(MAX_SERIES).toList();
    long endNanos =
        TimeUnit.SECONDS.toNanos(
            Math.max(
                1,
                Prose.seconds(
                    shown.stream().mapToLong(Block.Series::doneNanos).max().orElseThrow())));
    return figure(
        "Running tasks over time"
            + (shown.size() < all.size()
                ? ", " + shown.size() + " of " + all.size() + " services"
                : "")
            + ". Amber: some are missing. Red: none runs."
            + (shown.stream().anyMatch(AdvicePictures::isDoneLater)
                ? " A change is done at the dashed line; for an update, that includes its monitor"
                    + " time."
                : ""),
        "<div class=\"levels\">%s<span></span><div class=\"scale\"><span>0s</span><span>%s</span></div></div>"
            .formatted(
                Markup.each(shown, series -> series(series, endNanos)), Prose.duration(endNanos)));
  }

  private static boolean isDoneLater(Block.Series series) {
    return Prose.seconds(series.doneNanos()) > Prose.seconds(series.points().getLast().fromNanos());
  }

  /** Draws the running tasks in a neutral colour, and above them those that are missing. */
  private static String series(Block.Series series, long endNanos) {
    List<Period<Integer>> points = series.points();
    var range = points.stream().mapToInt(Period::value).summaryStatistics();
    int first = points.getFirst().value();
    IntUnaryOperator top =
        running -> CHART_HEIGHT - running * (CHART_HEIGHT - 2) / Math.max(1, range.getMax());
    var line = new StringBuilder("M0 " + CHART_HEIGHT);
    var missing = new StringBuilder();
    for (int i = 0; i < points.size(); i++) {
      int running = points.get(i).value();
      long from = i == 0 ? 0 : x(points.get(i).fromNanos(), endNanos);
      long to = i + 1 < points.size() ? x(points.get(i + 1).fromNanos(), endNanos) : CHART_WIDTH;
      line.append("V%sH%s".formatted(top.applyAsInt(running), to));
      if (running < first) {
        missing.append(
            "<path class=\"missing %s\" d=\"M%s %sH%sV%sH%2$sz\"/>"
                .formatted(
                    Markup.style(running == 0 ? Tone.BAD : Tone.WARNING),
                    from,
                    top.applyAsInt(first),
                    Math.max(to, from + 2),
                    top.applyAsInt(running)));
      }
    }
    String summary = first + " → " + points.getLast().value() + ", fewest " + range.getMin();
    String done = "";
    if (isDoneLater(series)) {
      summary +=
          "; steady at %s, done at %s"
              .formatted(
                  Prose.duration(points.getLast().fromNanos()), Prose.duration(series.doneNanos()));
      done =
          "<path class=\"done\" d=\"M%s -3V%s\"/>"
              .formatted(x(series.doneNanos(), endNanos), CHART_HEIGHT + 3);
    }
    return """
    <div>%s<small>%s</small></div>
    <svg viewBox="0 0 %s %s" preserveAspectRatio="none" aria-hidden="true">%s<path class="level" d="%sV%4$s"/>%s</svg>
    """
        .formatted(
            Markup.text(series.name()), summary, CHART_WIDTH, CHART_HEIGHT, missing, line, done);
  }

  private static long x(long nanos, long endNanos) {
    return CHART_MARGIN + Math.round((double) nanos / endNanos * (CHART_WIDTH - 2 * CHART_MARGIN));
  }

  private static String card(Block.Card node) {
    return "<div class=\"%s\">%s%s<ul>%s</ul></div>"
        .formatted(
            Markup.style(node.tone()),
            Markup.element("b", node.name()),
            Markup.element("small", node.status()),
            tasks(node.kept(), "", Tone.PLAIN)
                + tasks(node.stopped(), "− ", Tone.BAD)
                + tasks(node.started(), "+ ", Tone.GOOD));
  }

  private static String tasks(List<String> services, String sign, Tone tone) {
    var counts = new LinkedHashMap<String, Integer>();
    services.forEach(name -> counts.merge(name, 1, Integer::sum));
    return Markup.each(
        counts.keySet(),
        name ->
            "<li class=\"%s\">%s</li>"
                .formatted(
                    Markup.style(tone),
                    Markup.text(
                        sign + name + (counts.get(name) > 1 ? " ×" + counts.get(name) : ""))));
  }

  private static String matrix(Block.Matrix matrix) {
    int margin =
        CHARACTER_WIDTH * (1 + matrix.names().stream().mapToInt(String::length).max().orElse(0));
    int side = CELL * matrix.names().size();
    var svg = new StringBuilder();
    for (int row = 0; row < matrix.names().size(); row++) {
      String name = Markup.text(matrix.names().get(row));
      int middle = row * CELL + CELL / 2;
      svg.append("<text x=\"-6\" y=\"%s\">%s</text>".formatted(middle, name));
      svg.append(
          "<text transform=\"translate(%s %s) rotate(-90)\">%s</text>"
              .formatted(middle, side + 6, name));
      for (int column = 0; column <= row; column++) {
        svg.append(cell(matrix.rows().get(row).get(column), column * CELL, row * CELL));
      }
    }
    return "<svg class=\"pairs\" role=\"img\" aria-label=\"Outcome for each pair of nodes\" width=\"%1$s\" viewBox=\"-%2$s 0 %1$s %1$s\">%3$s</svg>"
        .formatted(margin + side, margin, svg);
  }

  private static String cell(Block.Paragraph cell, int x, int y) {
    String mark =
        switch (cell.tone()) {
          case PLAIN, GOOD -> "";
          case WARNING -> "!";
          case BAD -> "×";
        };
    return """
    <g class="%s" transform="translate(%s %s)">%s<rect width="20" height="20" rx="3"/><text x="10" y="10">%s</text></g>
    """
        .formatted(Markup.style(cell.tone()), x, y, Markup.element("title", cell.text()), mark);
  }
}
