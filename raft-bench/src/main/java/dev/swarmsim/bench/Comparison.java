package dev.swarmsim.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  private static final String WARM_UP = "in-flight 256";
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
    options.put("warm-up", new Option("30", NUMBER, "whole seconds"));
    options.put("rate", new Option("1000", list(NUMBER), "commands a second"));
    options.put("seconds", new Option("5", NUMBER, "whole seconds"));
    options.put("rounds", new Option("5", NUMBER, "a positive number"));
  }

  /** Exits with 1 if a trial failed, and with 2 for a wrong argument. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (List.of(arguments).equals(List.of("metrics"))) {
      System.exit(
          java(true, MetricsCost.class, List.of(DISK.toString())).inheritIO().start().waitFor());
    }
    var comparison = new Comparison();
    for (String argument : arguments) {
      Optional<String> error = comparison.set(argument);
      if (error.isPresent()) {
        System.err.println("scripts/bench-raft: " + error.get());
        System.exit(2);
      }
    }
    comparison.run();
    comparison.tables.print();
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
    return parts[1].matches(option.form())
        ? Optional.empty()
        : Optional.of("%s takes %s, not \"%s\"".formatted(parts[0], option.expected(), parts[1]));
  }

  private List<String> values(String key) {
    return List.of(options.get(key).values().split(","));
  }

  private void run() throws IOException {
    for (int round = 0; round < number("rounds"); round++) {
      for (String storage : values("storage")) {
        for (String bytes : values("bytes")) {
          for (String subject : values("subjects")) {
            System.err.printf("round %d: %s, %s, %s bytes%n", round + 1, subject, storage, bytes);
            trial(Subject.valueOf(subject.toUpperCase(Locale.ROOT)), storage, bytes);
          }
        }
      }
    }
  }

  private long number(String key) {
    return Long.parseLong(values(key).getFirst());
  }

  /** Adds no results if the members end with a wrong state, or the trial fails before. */
  private void trial(Subject subject, String storage, String bytes) throws IOException {
    try (var trial = new GroupTrial(storage.equals("synced") ? DISK : MEMORY, MEMORY)) {
      try {
        trial.start(subject, storage, bytes);
        var unused = trial.measure(WARM_UP, 1000 * number("warm-up"));
        var results = new LinkedHashMap<String, GroupTrial.Measurement>();
        for (String kind : List.of("in-flight", "rate")) {
          for (String value : values(kind)) {
            // A follower that lags from the previous load would seem to keep up with this one.
            trial.verify();
            unused = trial.measure(kind + " " + value, SETTLE_MILLIS);
            String title =
                "%s, %s bytes, %s %s"
                    .formatted(
                        storage, bytes, value, kind.equals("rate") ? "a second" : "in flight");
            results.put(title, trial.measure(kind + " " + value, 1000 * number("seconds")));
          }
        }
        trial.verify();
        results.forEach((title, result) -> tables.add(title, subject.toString(), result));
        if (subject.elects()) {
          tables.addFailover(subject.toString(), trial.killLeader());
        }
      } catch (Exception e) {
        failed = true;
        System.out.printf("%s failed (%s, %s bytes): %s%n", subject, storage, bytes, e);
        trial.printOutput();
      }
    }
  }

  /** Prepares a JVM with the class path of our library, or with that of the others. */
  static ProcessBuilder java(boolean ours, Class<?> main, List<String> arguments) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    command.addAll(List.of("-cp", System.getProperty(ours ? "java.class.path" : "bench.others")));
    command.add(main.getName());
    command.addAll(arguments);
    return new ProcessBuilder(command);
  }
}
