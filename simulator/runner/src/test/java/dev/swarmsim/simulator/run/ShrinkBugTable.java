package dev.swarmsim.simulator.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Takes the first failing run of the default campaign for each planted bug, makes it small, and
 * writes a row of {@code docs/generated/shrunk-bugs.md} about it.
 *
 * <p>Arguments: the page, to which rows are added; how many seconds of two processors each may
 * take; the ids of the bugs, all of them if none is named. An id with a seed, as in {@code
 * R01=144}, saves the search for the seed.
 */
public final class ShrinkBugTable {
  private static final int MOST_SEEDS = 1_000;

  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
  private final Path page;
  private final long patienceNanos;

  private ShrinkBugTable(Path page, long patienceNanos) {
    this.page = page;
    this.patienceNanos = patienceNanos;
  }

  /** Writes the rows. */
  public static void main(String[] arguments) throws IOException {
    var table =
        new ShrinkBugTable(
            Path.of(arguments[0]), TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[1])));
    List<String> named = List.of(arguments).subList(2, arguments.length);
    if (named.isEmpty() || !Files.exists(table.page)) {
      Files.writeString(table.page, HEAD);
    }
    for (CampaignBug bug : CampaignBug.all()) {
      OptionalLong known =
          named.stream()
              .filter(name -> name.startsWith(bug.id() + "="))
              .mapToLong(name -> Long.parseLong(name.substring(bug.id().length() + 1)))
              .findFirst();
      if (named.isEmpty() || named.contains(bug.id()) || known.isPresent()) {
        table.add(bug, known);
      }
    }
  }

  private static final String HEAD =
      """
      # Planted bugs, shrunk

      For each bug of [planted-bugs-campaign.md](planted-bugs-campaign.md) a run of the default
      campaign that shows it, made small by the shrinker with two threads. Seconds are of
      processor time; «done» says that nothing more could be left out, else time was up. Written by
      `ShrinkBugTable` in the tests of `simulator`.

      | bug | what is done wrong | fails in | seed | before | after | seconds | runs | done |
      | --- | --- | --- | --- | --- | --- | --- | --- | --- |
      """;

  private void add(CampaignBug bug, OptionalLong known) throws IOException {
    OptionalLong seed = known.isPresent() ? known : firstSeed(bug.planted());
    if (seed.isEmpty()) {
      out.println(bug.id() + ": not found in " + MOST_SEEDS + " seeds");
      return;
    }
    List<String> shrunk = bug.shrinker().apply(seed.getAsLong(), patienceNanos);
    String row = "| %s | %s | %s |%n".formatted(bug.id(), bug.mutation(), shrunk.getFirst());
    out.print(row);
    out.println(shrunk.getLast());
    Files.writeString(page, Files.readString(page) + row);
  }

  private static OptionalLong firstSeed(LongFunction<String> trial) {
    return LongStream.range(0, MOST_SEEDS).filter(seed -> !trial.apply(seed).isEmpty()).findFirst();
  }
}
