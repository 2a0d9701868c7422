package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders advice as the Markdown of GitHub and GitLab, with the verdict first. */
public final class AdviceMarkdown {
  private static final Pattern BACKTICKS = Pattern.compile("`+");
  private static final Pattern WORD = Pattern.compile("\\S+");

  /**
   * Marks a word that could become markup, a link, a mention, an emoji or a GitLab quick action.
   * Backslashes do not disable all of these, but a code span does.
   */
  private static final Pattern ACTIVE =
      Pattern.compile("[\\\\`*\\[\\]<>&~$@#!|]|\\b_|_\\b|:\\S|(?i:www\\.)|^[-/=]");

  private AdviceMarkdown() {}

  /**
   * Returns the lines.
   *
   * @param footer the blocks about the origin of the advice
   */
  public static List<String> lines(Advice advice, List<Block> footer) {
    var lines =
        new ArrayList<>(
            List.of("### " + text(advice.title()), "", "**" + text(advice.verdict()) + "**"));
    for (Block block : Stream.concat(advice.blocks().stream(), footer.stream()).toList()) {
      List<String> next = block(block);
      if (!next.isEmpty()) {
        lines.add("");
        lines.addAll(next);
      }
    }
    return lines;
  }

  private static List<String> block(Block block) {
    return switch (block) {
      case Block.Heading heading -> List.of("#### " + text(heading.text()));
      case Block.Paragraph paragraph -> List.of(text(paragraph.text()));
      case Block.Table(var header, var rows) ->
          Stream.concat(
                  Stream.of(row(header), "|" + " --- |".repeat(header.size())),
                  rows.stream().map(row -> row(row.cells())))
              .toList();
      case Block.Commands(var commands) ->
          fenced(
              "sh",
              commands.stream().map(command -> AdviceText.command(command, Paint.PLAIN)).toList());
      case Block.Diff diff -> fenced("diff", AdviceText.block(diff, Paint.PLAIN));
      case Block.Patch(var lines) -> fenced("diff", lines.stream().map(AdviceText::inert).toList());
      case Block.Folded(var title, var blocks) ->
          Stream.concat(
                  Stream.of(text(title) + ":", ""),
                  blocks.stream().flatMap(one -> block(one).stream()))
              .toList();
      case Block.Picture picture -> List.of();
    };
  }

  private static String row(List<String> cells) {
    return cells.stream()
        .map(cell -> text(cell).replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |"));
  }

  private static List<String> fenced(String language, List<String> lines) {
    String fence = "``" + delimiter(String.join("\n", lines));
    return Stream.of(List.of(fence + language), lines, List.of(fence))
        .flatMap(List::stream)
        .toList();
  }

  private static String text(String text) {
    return WORD.matcher(AdviceText.inert(text).strip())
        .replaceAll(word ->
            Matcher.quoteReplacement(
                ACTIVE.matcher(word.group()).find() ? code(word.group()) : word.group()));
  }

  private static String code(String word) {
    String delimiter = delimiter(word);
    return delimiter + (delimiter.length() > 1 ? " " + word + " " : word) + delimiter;
  }

  /** Returns a run of backticks that is longer than any in the text. */
  private static String delimiter(String text) {
    return "`"
        .repeat(
            1
                + BACKTICKS
                    .matcher(text)
                    .results()
                    .mapToInt(run -> run.end() - run.start())
                    .max()
                    .orElse(0));
  }
}
