package dev.swarmsim.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Measures one subject with one storage and command size, in a JVM of its own.
 *
 * <p>Arguments: log directory, scratch directory, result file, subject, storage, bytes, warm-up in
 * seconds, measurement in seconds, and the numbers of commands in flight.
 */
public final class SubjectTrial {
  private static final int WARM_UP_IN_FLIGHT = 256;
  private static final long SETTLE_MILLIS = 500;

  private SubjectTrial() {}

  /** Exits explicitly, because the groups are not closed. */
  public static void main(String[] arguments) {
    try {
      run(arguments);
      Runtime.getRuntime().halt(0);
    } catch (Exception | Error e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  private static void run(String[] arguments) throws Exception {
    var setup =
        new TrialSetup(
            Path.of(arguments[0]),
            Path.of(arguments[1]),
            arguments[4].equals("synced"),
            Integer.parseInt(arguments[5]));
    var loop =
        new ClosedLoop(Subject.valueOf(arguments[3].toUpperCase(Locale.ROOT)).start(setup), setup);
    var unused = loop.run(WARM_UP_IN_FLIGHT, 1000 * Long.parseLong(arguments[6]));
    var lines = new ArrayList<String>();
    for (String inFlight : Arrays.copyOfRange(arguments, 8, arguments.length)) {
      unused = loop.run(Integer.parseInt(inFlight), SETTLE_MILLIS);
      var result = loop.run(Integer.parseInt(inFlight), 1000 * Long.parseLong(arguments[7]));
      lines.add(
          "%s %s %s %s %s %s"
              .formatted(
                  result.perSecond(),
                  result.p50Micros(),
                  result.p99Micros(),
                  result.cpuMicros(),
                  result.appliedShare(),
                  result.otherCores()));
    }
    loop.verify();
    Files.write(Path.of(arguments[2]), lines);
  }

  /** Reads a result file: one result for each number in flight. */
  static List<ClosedLoop.Result> read(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> Arrays.stream(line.split(" ")).mapToDouble(Double::parseDouble).toArray())
        .map(v -> new ClosedLoop.Result(v[0], v[1], v[2], v[3], v[4], v[5]))
        .toList();
  }
}
