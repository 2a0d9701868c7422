package dev.swarmsim.cli.learn.quorum;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.scenario.ClusterWords;
import dev.swarmsim.simulator.subsets.QuorumExperiment;
import dev.swarmsim.simulator.text.Prose;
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
                + "  majority  may fail   quoted: (N+1)/2  (N-1)/2   every subset crashed once"));
  }

  /** Prints the row for one group size. */
  public void row(QuorumNumbers numbers, Optional<SubsetResults> tally) {
    String quoted = numbers.quotedQuorum() + (numbers.quoteIsRight() ? "  " : " !");
    lines.accept(
        String.format(
                Locale.ROOT,
                "%" + words.sentence("managers").length() + "d  %8d  %8d   %17s  %7d   %s",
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
    lines.accept(
        "A majority is N/2, rounded down, + 1, so any two majorities share a "
            + words.manager()
            + ".");
    lines.accept(
        "The often-quoted (N+1)/2 is the same for odd N. For even N (marked !) it is one short:");
    lines.accept(
        "both halves could commit writes (split brain). The fault tolerance (N-1)/2 is correct"
            + " for");
    lines.accept(
        "every N. An even number of "
            + words.sentence("managers")
            + " tolerates no more failures than the odd number");
    lines.accept("below it.");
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
            "%s: majority %s, so %d may fail.",
            Prose.count(numbers.managers(), words.manager()),
            numbers.sum(),
            numbers.tolerance()));
    lines.accept(
        numbers.quoteIsRight()
            ? String.format(
                Locale.ROOT, "The often-quoted (N+1)/2 = %d is the same.", numbers.quotedQuorum())
            : String.format(
                Locale.ROOT,
                "The often-quoted (N+1)/2 = %d is one short: two halves of %d could both commit.",
                numbers.quotedQuorum(),
                numbers.managers() / 2));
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
}
