package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.cli.text.WordWrap;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Renders advice for a terminal, with the verdict last. */
public final class AdviceText {
  private static final int WIDTH = 120;
  private static final int MAX_REASONS = 10;

  private AdviceText() {}

  /**
   * Returns the lines.
   *
   * @param footer the blocks about the origin of the advice
   */
  public static List<String> lines(Advice advice, List<Block> footer, Paint paint) {
    var lines = new ArrayList<String>();
    lines.add(paint.strong(inert(advice.title())));
    for (List<Block> section : List.of(advice.blocks(), footer, verdict(advice))) {
      boolean continues = false;
      for (Block block : section) {
        List<String> next = block(block, paint);
        if (next.isEmpty()) {
          continue;
        }
        if (!continues || block instanceof Block.Heading) {
          lines.add("");
        }
        lines.addAll(next);
        continues = block instanceof Block.Heading || block instanceof Block.Paragraph;
      }
    }
    return lines;
  }

  /** A decided verdict is one line. An undecided one has short lines, and one for each reason. */
  private static List<Block> verdict(Advice advice) {
    List<String> reasons = advice.undecided();
    var lines = new ArrayList<String>();
    if (reasons.isEmpty()) {
      lines.add(advice.verdict());
    } else {
      Prose.sentences(advice.summary()).forEach(one -> lines.addAll(WordWrap.wrap(one, WIDTH, 2)));
      String alone = advice.undecidedStart() + " " + reasons.getFirst() + ".";
      if (reasons.size() == 1 && alone.length() <= WIDTH) {
        lines.add(alone);
      } else {
        lines.add(advice.undecidedStart());
        reasons.stream()
            .limit(MAX_REASONS)
            .forEach(reason -> lines.addAll(WordWrap.wrap("  " + reason, WIDTH, 4)));
      }
      if (reasons.size() > MAX_REASONS) {
        lines.add(
            "  and %s more, which --format json lists".formatted(reasons.size() - MAX_REASONS));
      }
    }
    return lines.stream().<Block>map(line -> new Block.Paragraph(advice.tone(), line)).toList();
  }

  static List<String> block(Block block, Paint paint) {
    return switch (block) {
      case Block.Heading(var text) -> List.of(paint.strong(inert(text)));
      case Block.Paragraph(var tone, var text) -> List.of(toned(tone, text, paint));
      case Block.Table table -> table(table, paint);
      case Block.Commands(var commands) ->
          commands.stream().map(command -> "  " + command(command, paint)).toList();
      case Block.Diff(var entries) ->
          entries.stream().flatMap(entry -> entry(entry, paint).stream()).toList();
      case Block.Patch(var lines) ->
          lines.stream()
              .map(line ->
                  "  "
                      + toned(
                          line.startsWith("+")
                              ? Tone.GOOD
                              : line.startsWith("-") ? Tone.BAD : Tone.PLAIN,
                          line,
                          paint))
              .toList();
      case Block.Folded(var title, var blocks) ->
          Stream.concat(
                  Stream.of(inert(title) + ":"),
                  blocks.stream().flatMap(one -> block(one, paint).stream()))
              .toList();
      case Block.Picture picture -> List.of();
    };
  }

  static String command(Block.Command command, Paint paint) {
    String comment =
        command.comment().isEmpty() ? "" : paint.faint("# " + inert(command.comment()));
    return (paint.typed(inert(command.line())) + "  " + comment).strip();
  }

  private static List<String> entry(Block.Entry entry, Paint paint) {
    var lines = new ArrayList<String>();
    lines.add(paint.strong(entry.sign() + " " + inert(entry.subject())));
    entry.settings().forEach(setting -> lines.add("    " + inert(setting)));
    entry
        .effects()
        .forEach(effect -> lines.add("    " + toned(effect.tone(), effect.text(), paint)));
    return lines;
  }

  private static List<String> table(Block.Table table, Paint paint) {
    int[] widths = table.header().stream().mapToInt(String::length).toArray();
    table
        .rows()
        .forEach(row ->
            Arrays.setAll(widths, i -> Math.max(widths[i], inert(row.cells().get(i)).length())));
    var lines = new ArrayList<String>();
    lines.add(paint.faint(aligned(table.header(), widths)));
    table.rows().forEach(row -> lines.add(toned(row.tone(), aligned(row.cells(), widths), paint)));
    return lines;
  }

  private static String aligned(List<String> cells, int[] widths) {
    var line = new StringBuilder();
    for (int i = 0; i < widths.length; i++) {
      String cell = inert(cells.get(i));
      line.append(cell).append(" ".repeat(widths[i] - cell.length() + 2));
    }
    return line.toString().stripTrailing();
  }

  private static String toned(Tone tone, String text, Paint paint) {
    return switch (tone) {
      case PLAIN -> inert(text);
      case GOOD -> paint.good(inert(text));
      case WARNING -> paint.warning(inert(text));
      case BAD -> paint.bad(inert(text));
    };
  }

  /** Keeps a text on one line, so that a value cannot pose as another line of the advice. */
  static String inert(String text) {
    return InertText.of(text.replace("\r", "\\r").replace("\n", "\\n"));
  }
}
