package dev.swarmsim.cli.debug.step;

import dev.swarmsim.cli.report.LogCondenser;
import dev.swarmsim.cli.report.LogPrinter;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.record.RunStepper;
import dev.swarmsim.simulator.record.TraceRecord;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Interprets the commands of {@code swarmsim step} and prints the events they reach. An invalid
 * command prints a hint and changes nothing.
 */
public final class StepShell {
  /** The list of commands, shown by {@code help} and by {@code swarmsim step --help}. */
  public static final String HELP =
      """
        next [N]        go forward one event, or N (an empty line also means next)
        back [N]        go back one event, or N
        to TIME         go to a virtual time, such as 1m30s
        to #N           go to event N
        find node NODE  go to the next event on a node
        find KIND       go to the next event of a kind, such as commits, Received or docker
        find fault      go to the next scenario step; also: find election, find violation
        show NODE       print the state of a node
        nodes           list the nodes
        story           turn log output on or off
        help            list these commands
        quit            exit\
      """;

  private static final List<String> COMMANDS =
      List.of("next", "back", "to", "find", "show", "nodes", "story", "help", "quit");

  /** Keywords that {@code find} accepts in addition to event kinds. */
  private static final List<String> SIGNS = List.of("fault", "election", "violation", "node");

  private static final int MAX_EVENTS = 20;
  private static final long SLOW_RERUN_NANOS = 100_000_000;

  private final RunStepper walk;
  private final Consumer<String> lines;
  private final LongSupplier realNanos;
  private final LogPrinter printer;
  private boolean logEnabled = true;
  private boolean open = true;
  private boolean hadError;

  /** An invalid command. */
  private static final class InvalidCommandException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidCommandException(String message) {
      super(message);
    }
  }

  /**
   * Creates a shell at the start of a run.
   *
   * @param lines receives the output
   * @param realNanos wall clock for timing backward steps, which rerun the scenario
   */
  public StepShell(
      ScenarioSpec scenario, RunOptions options, Consumer<String> lines, LongSupplier realNanos) {
    this.lines = lines;
    this.realNanos = realNanos;
    int width = scenario.cluster().names().stream().mapToInt(String::length).max().orElse(0);
    this.printer = new LogPrinter(width, Paint.PLAIN, lines);
    this.walk = new RunStepper(scenario, options, this::printLog);
  }

  /** Returns true until the user enters {@code quit}. */
  public boolean open() {
    return open;
  }

  /** Returns whether any command was invalid. */
  public boolean hadError() {
    return hadError;
  }

  /** Returns the trace hash of the run; empty before its end. */
  public Optional<String> endHash() {
    return walk.endHash();
  }

  /** Returns the prompt, such as {@code #1234 0:30.125> }. */
  public String prompt() {
    return "#" + walk.event() + " " + VirtualTimes.clock(walk.nowNanos()) + "> ";
  }

  /** Executes a command; an empty line means {@code next}. */
  public void type(String line) {
    String[] words = line.isBlank() ? new String[] {"next"} : line.strip().split("\\s+", -1);
    try {
      run(words);
    } catch (InvalidCommandException error) {
      hadError = true;
      lines.accept("error: " + error.getMessage());
    }
  }

  private void run(String[] words) throws InvalidCommandException {
    switch (words[0]) {
      case "next", "n" -> {
        long from = walk.event();
        walk.next(count(words));
        arrived(from);
      }
      case "back", "b" -> goTo(walk.event() - count(words));
      case "to" -> to(word(words, "to 75s, or to #1234"));
      case "find", "f" -> find(words);
      case "show", "s" -> show(word(words, "show w1"));
      case "nodes" -> lines.accept(String.join(" ", walk.nodes()));
      case "story" -> {
        logEnabled = !logEnabled;
        lines.accept(logEnabled ? "log output is on" : "log output is off");
      }
      case "help", "?" -> HELP.lines().forEach(lines);
      case "quit", "q" -> open = false;
      default -> throw unknown(words[0], "command", COMMANDS);
    }
  }

  private void to(String place) throws InvalidCommandException {
    if (place.startsWith("#")) {
      goTo(number(place.substring(1), "to #1234"));
      return;
    }
    long from = walk.event();
    long time;
    try {
      time = Durations.parse(place);
    } catch (TextException error) {
      throw new InvalidCommandException(error.getMessage());
    }
    long before = walk.nowNanos();
    timed(time < before, () -> walk.toTime(time));
    arrived(time < before ? walk.before() : from);
  }

  private void goTo(long event) {
    long from = walk.event();
    boolean back = event < from;
    timed(back, () -> walk.toEvent(event));
    arrived(back ? walk.before() : from);
  }

  private void timed(boolean back, Runnable going) {
    long began = realNanos.getAsLong();
    going.run();
    long took = realNanos.getAsLong() - began;
    if (back && took >= SLOW_RERUN_NANOS) {
      lines.accept(
          String.format(Locale.ROOT, "reran from the start in %.1f s", took / 1_000_000_000.0));
    }
  }

  private void find(String[] words) throws InvalidCommandException {
    String what = word(words, "find election");
    boolean found =
        switch (what) {
          case "fault" -> walk.toNext(RunStepper.Breakpoint.FAULT);
          case "election" -> walk.toNext(RunStepper.Breakpoint.ELECTION);
          case "violation" -> walk.toNext(RunStepper.Breakpoint.VIOLATION);
          case "node" -> walk.toNext(on(words));
          default -> walk.toNext(record -> record.what().equalsIgnoreCase(what));
        };
    if (found) {
      arrived(walk.before());
      return;
    }
    if (!SIGNS.contains(what)) {
      requireKind(what);
    }
    lines.accept("no match before the end of the run; still at #" + walk.event());
  }

  private void requireKind(String what) throws InvalidCommandException {
    SortedSet<String> kinds = walk.kinds();
    if (!kinds.contains(what)) {
      kinds.removeAll(walk.nodes());
      kinds.addAll(SIGNS);
      throw unknown(what, "event kind", kinds);
    }
  }

  private static InvalidCommandException unknown(
      String word, String what, Collection<String> known) {
    String near =
        Suggestions.nearest(word, known)
            .map(meant -> " (did you mean \"" + meant + "\"?)")
            .orElse("");
    return new InvalidCommandException(
        "unknown %s \"%s\"%s; available: %s".formatted(what, word, near, String.join(", ", known)));
  }

  private Predicate<TraceRecord> on(String[] words) throws InvalidCommandException {
    if (words.length < 3) {
      throw new InvalidCommandException("missing node, for example: find node w1");
    }
    String node = known(words[2]);
    return record -> record.node().equals(node);
  }

  private void show(String node) throws InvalidCommandException {
    try {
      walk.report(known(node)).lines().forEach(lines);
    } catch (IllegalArgumentException noPage) {
      throw new InvalidCommandException(noPage.getMessage());
    }
  }

  private String known(String node) throws InvalidCommandException {
    if (!walk.nodes().contains(node)) {
      throw new InvalidCommandException(
          "unknown node \"%s\"; available: %s".formatted(node, String.join(" ", walk.nodes())));
    }
    return node;
  }

  /** Prints the events after the given one, or only the last 20 if there are more. */
  private void arrived(long from) {
    List<TraceRecord> events = walk.since(from + 1);
    int left = Math.max(0, events.size() - MAX_EVENTS);
    if (left > 0) {
      lines.accept("... " + left + (left == 1 ? " event" : " events"));
    }
    events
        .subList(left, events.size())
        .forEach(event -> lines.accept("#" + event.number() + "  " + event.text()));
    if (walk.over()) {
      lines.accept("the run ended at " + VirtualTimes.clock(walk.nowNanos()));
    }
  }

  private void printLog(RunLogLine line) {
    if (logEnabled && !LogCondenser.isProgress(line)) {
      printer.print(line);
    }
  }

  private static long count(String[] words) throws InvalidCommandException {
    return words.length < 2 ? 1 : number(words[1], words[0] + " 10");
  }

  private static String word(String[] words, String example) throws InvalidCommandException {
    return Optional.of(words)
        .filter(all -> all.length > 1)
        .map(all -> all[1])
        .orElseThrow(
            () -> new InvalidCommandException("missing argument, for example: " + example));
  }

  private static long number(String text, String example) throws InvalidCommandException {
    if (!text.matches("[0-9]{1,12}")) {
      throw new InvalidCommandException(
          "\"%s\" is not a number; for example: %s".formatted(text, example));
    }
    return Long.parseLong(text);
  }
}
