package dev.swarmsim.cli.learn.quorum;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.runner.subsets.QuorumExperiment;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Prints the quorum tables. */
public final class QuorumReport {
  private final Paint paint;
  private final ClusterWords words;
  private final Consumer<String> lines;

  /**
   * Creates a report.
   *
   * @param lines receives the formatted lines
   */
  public QuorumReport(Paint paint, ClusterWords words, Consumer<String> lines) {
    this.words = words;
    this.paint = paint;
    this.lines = lines;
  }

  /** Prints the header above the {@link #row}s. */
  public void head() {
    lines.accept(
        paint.strong(
            words.sentence("managers")
                + "  quorum  may fail   quorum (N+1)/2  tolerance (N-1)/2   every subset crashed"
                + " once"));
  }

  /** Prints the row for one group size. */
  public void row(QuorumNumbers numbers, Optional<SubsetResults> tally) {
    String quoted = numbers.quotedQuorum() + (numbers.quoteIsRight() ? "  " : " !");
    lines.accept(
        String.format(
                Locale.ROOT,
                "%" + words.sentence("managers").length() + "d  %6d  %8d   %14s  %17d   %s",
                numbers.managers(),
                numbers.majority(),
                numbers.tolerance(),
                quoted,
                numbers.quotedTolerance(),
                tally.map(this::simulated).orElse(""))
            .stripTrailing());
  }

  private String simulated(SubsetResults tally) {
    String counts =
        String.format(Locale.ROOT, "%d of %d writable", tally.writable(), tally.subsets());
    return counts
        + (tally.agrees()
            ? paint.good(", as predicted")
            : paint.bad(", NOT as predicted: " + surprise(tally)));
  }

  private String surprise(SubsetResults tally) {
    QuorumExperiment.Outcome outcome = tally.surprise().orElseThrow();
    return "%s with %s crashed"
        .formatted(
            outcome.writable() ? "writable" : "not writable",
            outcome.crashed().isEmpty()
                ? "no " + words.manager()
                : String.join(", ", outcome.crashed()));
  }

  /**
   * Prints the explanation below the table.
   *
   * @param command the command that starts swarmsim
   */
  public void lesson(String command) {
    lines.accept("");
    """
    The quorum is a majority: N/2, rounded down, + 1. So any two quorums share a %s.
    Course notes often give the quorum as (N+1)/2, and the fault tolerance, which is how many
    may fail, as (N-1)/2. Their two columns round down, which is right for the tolerance.
    For even N (marked !), the quorum (N+1)/2 is right only if it is rounded up. Rounded down,
    it is one short: both halves could commit writes (split brain).
    An even number of %s tolerates no more failures than the odd number below it.
    """
        .formatted(words.manager(), words.sentence("managers"))
        .lines()
        .forEach(lines);
    lines.accept("");
    lines.accept("  " + command + " run scenarios/half-is-not-a-majority.yaml    see it happen");
    lines.accept(
        "  " + command + " quorum 4                                     four managers in detail");
  }

  /** Prints the results for one group size, by number of crashed managers. */
  public void detail(QuorumNumbers numbers, SubsetResults tally) {
    lines.accept(
        String.format(
            Locale.ROOT,
            "%s: quorum %s, so %d may fail.",
            Prose.count(numbers.managers(), words.manager()),
            numbers.sum(),
            numbers.tolerance()));
    compareWithQuoted(numbers);
    lines.accept("");
    lines.accept(paint.strong("crashed  left   by the formula   simulated"));
    for (int crashed = 0; crashed <= numbers.managers(); crashed++) {
      SubsetResults.Count count = tally.byCrashed().get(crashed);
      int left = numbers.managers() - crashed;
      String formula =
          "%d %s %d  %s"
              .formatted(
                  left,
                  count.predicted() ? ">=" : "< ",
                  numbers.majority(),
                  count.predicted() ? "writes" : "stops ");
      lines.accept(
          String.format(
              Locale.ROOT,
              "%7d  %4d   %-15s  %d of %d subsets writable",
              crashed,
              left,
              formula,
              count.writable(),
              count.subsets()));
    }
    lines.accept("");
    lines.accept(
        tally.agrees()
            ? paint.good(
                String.format(Locale.ROOT, "all %d subsets match the formula", tally.subsets()))
            : paint.bad("the formula does not hold: " + surprise(tally)));
  }

  private void compareWithQuoted(QuorumNumbers numbers) {
    String text =
        numbers.quoteIsRight()
            ? "The often-quoted quorum (N+1)/2 = %1$d is the same, and so is the tolerance (N-1)/2"
                + " = %3$d."
            : """
            The often-quoted quorum (N+1)/2 = %1$d.5 is right only if it is rounded up to %2$d.
            Rounded down, it is one short: two halves of %1$d could both commit.
            The tolerance (N-1)/2 = %3$d.5 is right if it is rounded down.
            """;
    String.format(
            Locale.ROOT,
            text,
            numbers.quotedQuorum(),
            numbers.majority(),
            numbers.quotedTolerance())
        .lines()
        .forEach(lines);
  }
}
