package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.campaign.CampaignTotals;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Prints the progress of a campaign every two seconds, on terminals only. */
final class FuzzProgress {
  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final double NANOS = 1e9;

  private final boolean terminal;
  private final Consumer<String> lines;
  private final LongSupplier nanoClock;
  private long beganNanos;
  private long printedNanos;
  private long runs;
  private long endNanos;

  FuzzProgress(boolean terminal, Consumer<String> lines, LongSupplier nanoClock) {
    this.terminal = terminal;
    this.lines = lines;
    this.nanoClock = nanoClock;
  }

  /** Returns the wall clock, in nanoseconds. */
  LongSupplier nanoClock() {
    return nanoClock;
  }

  /**
   * Starts measuring progress.
   *
   * @param all maximum number of runs, including resumed ones
   * @param wallNanos time limit; {@link Long#MAX_VALUE} for none
   */
  void start(long all, long wallNanos) {
    beganNanos = nanoClock.getAsLong();
    printedNanos = beganNanos;
    runs = all;
    endNanos = wallNanos;
  }

  /**
   * Prints progress after a run, if a line is due.
   *
   * @param tally all runs so far
   * @param fresh the runs of this invocation
   */
  void ran(CampaignTotals tally, CampaignTotals fresh) {
    long now = nanoClock.getAsLong();
    if (terminal && now - printedNanos >= EVERY_NANOS) {
      printedNanos = now;
      lines.accept(line(tally, fresh, now - beganNanos));
    }
  }

  private String line(CampaignTotals tally, CampaignTotals fresh, long tookNanos) {
    double seconds = tookNanos / NANOS;
    double perSecond = fresh.runs() / seconds;
    double left = Math.min((runs - tally.runs()) / perSecond, (endNanos - tookNanos) / NANOS);
    return String.format(
        Locale.ROOT,
        "%s, %,.1f/s, %,.0f virtual s/s, %s of %s, %s, %,.0f s left",
        Prose.count(tally.runs(), "run"),
        perSecond,
        fresh.virtualNanos() / NANOS / seconds,
        Prose.count(tally.failures(), "failure"),
        Prose.count(tally.groups().size(), "kind"),
        Prose.count(tally.reached().size(), "mark"),
        left);
  }
}
