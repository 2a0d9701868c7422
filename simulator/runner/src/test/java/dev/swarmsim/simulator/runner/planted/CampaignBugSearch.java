package dev.swarmsim.simulator.runner.planted;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * Searches for one bug: from several first seeds, tries consecutive seeds until a check detects it.
 * The budget is processor time, so that load on the machine changes nothing.
 */
final class CampaignBugSearch {
  /** Where the searches begin. */
  static final List<Long> BEGINNINGS = List.of(0L, 10_000L, 20_000L);

  private static final double NANOS = 1e9;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final CampaignBug bug;
  private final List<Found> found = new ArrayList<>();
  private final List<Integer> tried = new ArrayList<>();
  private long tookNanos;

  /** A seed that shows the bug, how many were tried until then, and the check that noticed. */
  record Found(long seed, int tries, String check) {}

  CampaignBugSearch(CampaignBug bug) {
    this.bug = bug;
  }

  /**
   * Searches.
   *
   * @param timeoutNanos how much time of the processor each search may take
   */
  CampaignBugSearch run(long timeoutNanos) {
    long began = THREADS.getCurrentThreadCpuTime();
    LongFunction<String> campaign = bug.planted();
    for (long beginning : BEGINNINGS) {
      hunt(campaign, beginning, timeoutNanos);
    }
    tookNanos = THREADS.getCurrentThreadCpuTime() - began;
    return this;
  }

  private void hunt(LongFunction<String> campaign, long beginning, long timeoutNanos) {
    long end = THREADS.getCurrentThreadCpuTime() + timeoutNanos;
    int tries = 0;
    while (THREADS.getCurrentThreadCpuTime() < end) {
      long seed = beginning + tries;
      tries++;
      String check = campaign.apply(seed);
      if (!check.isEmpty()) {
        found.add(new Found(seed, tries, check));
        break;
      }
    }
    tried.add(tries);
  }

  CampaignBug bug() {
    return bug;
  }

  List<Found> found() {
    return found;
  }

  /** The row of the table. */
  String row() {
    SortedSet<String> checks = new TreeSet<>();
    found.forEach(one -> checks.add(one.check()));
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %d of %d | %s | %.1f | %s |",
        bug.id(),
        bug.mutation(),
        checks.isEmpty() ? "–" : String.join(", ", checks),
        found.size(),
        BEGINNINGS.size(),
        median(),
        tookNanos / NANOS / BEGINNINGS.size(),
        found.isEmpty() ? "–" : Long.toString(found.getFirst().seed()));
  }

  /**
   * The middle one of the numbers of seeds; of a search that found nothing it is known from below.
   */
  private String median() {
    int middle = BEGINNINGS.size() / 2;
    List<Integer> tries = found.stream().map(Found::tries).sorted().toList();
    return tries.size() > middle
        ? Integer.toString(tries.get(middle))
        : "more than " + tried.stream().sorted().toList().get(middle);
  }
}
