package dev.swarmsim.simulator.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Plants every bug in the swarm of the default campaign and writes down how many seeds it takes
 * until a check notices; then runs the campaign without a bug. What a page says of bugs that are
 * not looked for this time stays.
 *
 * <p>Arguments: the page to write; the file of known seeds to write; for how many seconds each of
 * three searches goes on; how many seconds to run without a bug, 0 for leaving what is written
 * there; which bugs, none for all.
 */
final class CampaignBugTable {
  private static final double NANOS = 1e9;
  private static final String CONTROL = "## Without a bug";

  private final PrintStream out;
  private final Path page;
  private final Path seeds;
  private final SortedMap<String, String> rows = new TreeMap<>();
  private final SortedMap<String, String> known = new TreeMap<>();
  private String control = "";

  private CampaignBugTable(PrintStream out, Path page, Path seeds) throws IOException {
    this.out = out;
    this.page = page;
    this.seeds = seeds;
    if (Files.exists(page)) {
      String text = Files.readString(page);
      text.lines().filter(line -> line.matches("\\| [A-Z][0-9].*")).forEach(this::keep);
      int begin = text.indexOf(CONTROL);
      control = begin < 0 ? "" : text.substring(begin);
    }
    if (Files.exists(seeds)) {
      Files.readString(seeds).lines().forEach(line -> known.put(line.split(" ", 2)[0], line));
    }
  }

  private void keep(String row) {
    String id = row.split(" ", 3)[1];
    if (CampaignBug.all().stream().anyMatch(bug -> bug.id().equals(id))) {
      rows.put(id, row);
    }
  }

  /** Writes the page. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    var table = new CampaignBugTable(System.out, Path.of(arguments[0]), Path.of(arguments[1]));
    List<String> ids = List.of(arguments).subList(4, arguments.length);
    List<CampaignBug> bugs =
        CampaignBug.all().stream().filter(bug -> ids.isEmpty() || ids.contains(bug.id())).toList();
    table.hunt(bugs, TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[2])));
    table.control(TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[3])));
  }

  private void hunt(List<CampaignBug> bugs, long patienceNanos)
      throws IOException, InterruptedException, ExecutionException {
    ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      var done = new ExecutorCompletionService<BugHunt>(threads);
      bugs.forEach(bug -> done.submit(() -> new BugHunt(bug).run(patienceNanos)));
      for (int i = 0; i < bugs.size(); i++) {
        add(done.take().get());
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private void add(BugHunt hunt) throws IOException {
    String id = hunt.bug().id();
    out.println(hunt.row());
    rows.put(id, hunt.row());
    known.remove(id);
    if (!hunt.found().isEmpty()) {
      BugHunt.Found first = hunt.found().getFirst();
      known.put(id, "%s %d %s".formatted(id, first.seed(), first.check()));
    }
    // Whoever stops the search keeps what it has found.
    write();
  }

  private void write() throws IOException {
    Files.writeString(
        page, HEAD + String.join("\n", rows.values()) + "\n\n" + control, StandardCharsets.UTF_8);
    Files.writeString(seeds, String.join("\n", known.values()) + "\n", StandardCharsets.UTF_8);
  }

  private static final String HEAD =
      """
      # Bugs that the default campaign finds

      Each bug is planted (test code only; the product has no switch) in the swarm of the campaign that
      `swarmsim fuzz` runs when it is given no file, and a check has to notice. Seeds are tried one
      after the other from 0, from 10,000 and from 20,000; «median seeds» is how many it took, seconds
      are processor time for each beginning, that of compiling the bytecode included. Written by
      `scripts/planted-bugs campaign`; see `CampaignBug` for the mutations.

      A row with «more than» was looked for with so many seeds from each beginning, not for ever. The check
      `raft-steps` names the rule of Raft that a single step breaks; what comes of it may need a sequence of
      elections that a whole swarm seldom goes through.

      That an agent does not repeat a report without an answer is no bug that any run could show: an answer is
      lost only with its connection, and with that the session; a new session reports everything anew.

      | bug | what is done wrong | caught by | found | median seeds | seconds | a seed that shows it |
      | --- | --- | --- | --- | --- | --- | --- |
      """;

  private void control(long patienceNanos) throws IOException {
    if (patienceNanos == 0) {
      return;
    }
    var none = new CampaignTrial();
    long start = System.nanoTime();
    int runs = 0;
    var alarms = new StringBuilder();
    int count = 0;
    while (System.nanoTime() - start < patienceNanos) {
      String check = none.apply(runs);
      if (!check.isEmpty()) {
        count++;
        alarms.append("- seed ").append(runs).append(": ").append(check).append('\n');
      }
      runs++;
    }
    control =
        String.format(
            Locale.ROOT,
            "%s%n%nSeeds 0 to %d: %d alarms, in %.0f s on one thread.%n%s",
            CONTROL,
            runs - 1,
            count,
            (System.nanoTime() - start) / NANOS,
            alarms);
    out.print(control);
    write();
  }
}
