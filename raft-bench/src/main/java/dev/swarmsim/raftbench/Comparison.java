package dev.swarmsim.raftbench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Runs the trials and prints their tables. {@code scripts/bench-raft} describes the arguments. */
public final class Comparison {
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xms1g",
          "-Xmx1g",
          "-XX:+AlwaysPreTouch",
          "-XX:+IgnoreUnrecognizedVMOptions", // The next exists only on Linux.
          "-XX:+UseTransparentHugePages",
          "-XX:+UseParallelGC",
          "--enable-native-access=ALL-UNNAMED",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "-Djava.net.preferIPv4Stack=true",
          "-Dagrona.disable.bounds.checks=true");

  /** The subject that is another build of our library. */
  private static final String BEFORE = "before";

  private static final String SWARMSIM = Subject.SWARMSIM.toString();

  private static final String OURS = System.getProperty("java.class.path");

  /** A trial may take this much longer than its warm-up and its measurements. */
  private static final long SPARE_SECONDS = 60;

  private static final long SETTLE_MILLIS = 500;
  private static final String NUMBER = "[1-9][0-9]{0,5}";
  private static final Path DISK = Path.of(System.getProperty("bench.disk"));
  private static final Path MEMORY =
      Files.isDirectory(Path.of("/dev/shm")) ? Path.of("/dev/shm") : DISK;

  /** A key's values, and the form of a valid list of them. */
  private record Option(String values, String form, String expected) {}

  private final Map<String, Option> options = new TreeMap<>();

  private final Tables tables = new Tables();

  private boolean failed;

  private Comparison() {
    String subjects =
        Arrays.stream(Subject.values()).map(Subject::toString).collect(Collectors.joining(","));
    options.put("subjects", new Option(subjects, list(subjects.replace(',', '|')), subjects));
    options.put("storage", new Option("synced,memory", list("synced|memory"), "synced,memory"));
    options.put("bytes", new Option("100,16384", list("[1-9][0-9]{1,5}"), "10 to 999999"));
    options.put("in-flight", new Option("256,1", list("[1-9][0-9]{0,3}"), "1 to 9999"));
    options.put("warm-up", new Option("10,24", NUMBER + "," + NUMBER, "MIN,MAX in seconds"));
    options.put("rate", new Option("1000", list(NUMBER), "commands a second"));
    options.put("seconds", new Option("1", NUMBER, "whole seconds"));
    options.put("rounds", new Option("5", NUMBER, "a positive number"));
    options.put("groups", new Option("1", NUMBER, "a positive number"));
    options.put(BEFORE, new Option("", ".+", "a class path"));
  }

  /** Exits with 1 if a trial failed, and with 2 for a wrong argument. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (List.of(arguments).equals(List.of("metrics"))) {
      System.exit(
          java(OURS, MetricsCost.class, List.of(DISK.toString())).inheritIO().start().waitFor());
    }
    var comparison = new Comparison();
    for (String argument : arguments) {
      Optional<String> error = comparison.set(argument);
      if (error.isPresent()) {
        System.err.println("scripts/bench-raft: " + error.get());
        System.exit(2);
      }
    }
    if (comparison.hasBefore() && !comparison.values("subjects").contains(SWARMSIM)) {
      System.err.println("scripts/bench-raft: before needs swarmsim among the subjects");
      System.exit(2);
    }
    comparison.run();
    System.exit(comparison.failed ? 1 : 0);
  }

  private static String list(String item) {
    return "(" + item + ")(,(" + item + "))*";
  }

  private Optional<String> set(String argument) {
    String[] parts = argument.split("=", 2);
    Option option = options.get(parts[0]);
    if (option == null || parts.length < 2) {
      return Optional.of(
          "\"%s\" is not KEY=VALUE with a key of %s".formatted(argument, options.keySet()));
    }
    options.put(parts[0], new Option(parts[1], option.form(), option.expected()));
    if (parts[0].equals(BEFORE)) {
      // The JVM would skip a missing part, and measure the present build twice.
      for (String part : parts[1].split(File.pathSeparator, -1)) {
        if (!Files.exists(Path.of(part))) {
          return Optional.of("before names \"%s\", which does not exist".formatted(part));
        }
      }
    }
    return parts[1].matches(option.form())
        ? Optional.empty()
        : Optional.of("%s takes %s, not \"%s\"".formatted(parts[0], option.expected(), parts[1]));
  }

  private List<String> values(String key) {
    return List.of(options.get(key).values().split(","));
  }

  private void run() throws IOException {
    for (String bytes : values("bytes")) {
      for (String storage : values("storage")) {
        for (int group = 0; group < number("groups"); group++) {
          for (List<String> subjects : turns()) {
            System.err.printf("%s, %s, %s bytes%n", String.join(" and ", subjects), storage, bytes);
            trial(subjects, storage, bytes);
          }
        }
        tables.flushLoads();
      }
      tables.flushFailovers();
    }
  }

  /** Returns the subjects that run together: each alone, but the other build beside ours. */
  private List<List<String>> turns() {
    var turns = new ArrayList<List<String>>();
    for (String subject : values("subjects")) {
      turns.add(
          subject.equals(SWARMSIM) && hasBefore() ? List.of(subject, BEFORE) : List.of(subject));
    }
    return turns;
  }

  private boolean hasBefore() {
    return !options.get(BEFORE).values().isEmpty();
  }

  private long number(String key) {
    return Long.parseLong(values(key).getFirst());
  }

  /** Adds no results if any members end with a wrong state, or the trial fails before. */
  private void trial(List<String> names, String storage, String bytes) throws IOException {
    Subject subject = Subject.valueOf(names.getFirst().toUpperCase(Locale.ROOT));
    long maxWarmUp = Long.parseLong(values("warm-up").getLast());
    int loads = values("in-flight").size() + values("rate").size();
    long seconds = maxWarmUp + loads * number("rounds") * (1 + number("seconds")) + SPARE_SECONDS;
    var limit = Duration.ofSeconds(names.size() * seconds);
    var groups = new ArrayList<GroupTrial>();
    try {
      var warmUps = new ArrayList<WarmUp>();
      for (String name : names) {
        groups.add(new GroupTrial(storage.equals("synced") ? DISK : MEMORY, MEMORY, limit));
        groups.getLast().start(subject, classPath(name), storage, bytes);
        warmUps.add(WarmUp.run(groups.getLast(), number("warm-up"), maxWarmUp));
      }
      for (var table : measure(groups, storage + ", " + bytes + " bytes").entrySet()) {
        for (int i = 0; i < names.size(); i++) {
          tables.add(table.getKey(), names.get(i), warmUps.get(i), table.getValue().get(i));
        }
      }
      // The time depends on timeouts, not on the size of earlier commands.
      if (subject.elects() && bytes.equals(values("bytes").getFirst())) {
        for (int i = 0; i < names.size(); i++) {
          tables.addFailover(names.get(i), groups.get(i).killLeader());
        }
      }
    } catch (Exception e) {
      failed = true;
      System.out.printf(
          "%n%s failed (%s, %s bytes): %s%n", String.join(" or ", names), storage, bytes, e);
      for (GroupTrial group : groups) {
        group.printOutput();
      }
    } finally {
      groups.forEach(GroupTrial::close);
    }
  }

  /** Returns the rounds of each group under each load, by the title of the load's table. */
  private Map<String, List<List<GroupTrial.Measurement>>> measure(
      List<GroupTrial> groups, String setUp) throws Exception {
    var results = new LinkedHashMap<String, List<List<GroupTrial.Measurement>>>();
    for (String kind : List.of("in-flight", "rate")) {
      for (String value : values(kind)) {
        results.put(
            setUp + ", " + value + (kind.equals("rate") ? " a second" : " in flight"),
            rounds(groups, kind + " " + value));
      }
    }
    return results;
  }

  /** The groups take turns, so that a machine whose speed drifts favours none. */
  private List<List<GroupTrial.Measurement>> rounds(List<GroupTrial> groups, String load)
      throws Exception {
    var rounds = new ArrayList<List<GroupTrial.Measurement>>();
    for (GroupTrial group : groups) {
      // A follower that lags from the warm-up would seem to keep up with this load.
      group.verify();
      rounds.add(new ArrayList<>());
    }
    boolean alternate = groups.size() > 1;
    for (int round = 0; round < number("rounds"); round++) {
      for (int i = 0; i < groups.size(); i++) {
        GroupTrial group = groups.get(i);
        if (round == 0 || alternate) {
          var _ = group.measure(load, SETTLE_MILLIS);
        }
        rounds.get(i).add(group.measure(load, 1000 * number("seconds")));
        if (round == number("rounds") - 1 || alternate) {
          group.verify();
        }
      }
    }
    return rounds;
  }

  private String classPath(String subject) {
    if (subject.equals(BEFORE)) {
      return options.get(BEFORE).values() + File.pathSeparator + OURS;
    }
    return subject.equals(SWARMSIM) ? OURS : System.getProperty("bench.others");
  }

  /** Prepares a JVM with the options that all subjects get. */
  static ProcessBuilder java(String classPath, Class<?> main, List<String> arguments) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    command.addAll(List.of("-cp", classPath));
    command.add(main.getName());
    command.addAll(arguments);
    return new ProcessBuilder(command);
  }
}
