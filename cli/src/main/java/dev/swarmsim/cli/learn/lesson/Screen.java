package dev.swarmsim.cli.learn.lesson;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.cli.text.WordWrap;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.lessons.play.Evidence;
import dev.swarmsim.simulator.lessons.play.LessonRemark;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the parts of a lesson in lines of 80 characters. */
final class Screen {
  private static final int WIDTH = 80;
  private static final int COMMAND_HANG = 4;

  /** Column at which the text of a listing starts, after its time. */
  private static final int LISTING_HANG = 12;

  private final Paint paint;

  Screen(Paint paint) {
    this.paint = paint;
  }

  List<String> heading(String title, long timeNanos) {
    String left = "== " + title + " ";
    String right = " " + VirtualTimes.clock(timeNanos) + " ==";
    return prose(
        left + "=".repeat(Math.max(2, WIDTH - left.length() - right.length())) + right,
        paint::strong);
  }

  List<String> prose(String text) {
    return wrapped(text.lines().toList(), 0);
  }

  List<String> prose(String text, UnaryOperator<String> ink) {
    return prose(text).stream().map(ink).toList();
  }

  List<String> numbered(List<String> items) {
    return wrapped(
        IntStream.range(0, items.size())
            .mapToObj(i -> "  " + (i + 1) + ") " + items.get(i).replace('\n', ' '))
            .toList(),
        5);
  }

  /** Formats a command, with shell continuation lines if it is long. */
  List<String> command(String node, String command) {
    return wrapped(
            WordWrap.wrapCommand(
                (node.isEmpty() ? "> " : node + " $ ") + command, WIDTH, COMMAND_HANG),
            COMMAND_HANG)
        .stream()
        .map(paint::typed)
        .toList();
  }

  /** Formats a decisive moment: its time, and what the lesson says about it. */
  List<String> stop(LessonRemark stop) {
    return wrapped(
        List.of(
            "%10s  %s"
                .formatted(VirtualTimes.clock(stop.atNanos()), stop.text().replace('\n', ' '))),
        LISTING_HANG);
  }

  List<String> evidence(Evidence evidence) {
    return switch (evidence) {
      case Evidence.Command command ->
          joined(
              command(command.node(), command.command()), Printout.lines(command.lines(), WIDTH));
      case Evidence.Edit edit ->
          joined(prose(edit.title() + ":", paint::strong), wrapped(edit.lines(), COMMAND_HANG));
      case Evidence.Listing(var title, var lines) ->
          joined(prose(title + ":", paint::strong), wrapped(lines, LISTING_HANG));
      case Evidence.Picture(var nodes, var lines, var searched) ->
          joined(
              new SwarmPicture(paint).draw(nodes), prose(String.join("\n", lines), paint::strong));
      case Evidence.Chart chart ->
          joined(prose(chart.result().title() + ":", paint::strong), wrapped(chart.lines(), 0));
    };
  }

  static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static List<String> wrapped(List<String> lines, int hang) {
    return lines.stream().flatMap(line -> WordWrap.wrap(line, WIDTH, hang).stream()).toList();
  }
}
