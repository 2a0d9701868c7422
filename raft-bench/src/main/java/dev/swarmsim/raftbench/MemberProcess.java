package dev.swarmsim.raftbench;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * One member of a {@link GroupTrial}, in a JVM of its own. It takes orders from its standard input,
 * and ends when that is closed. Each gets one line on standard output; the libraries print to
 * standard error.
 *
 * <p>Arguments: subject, index, ports, log directory, scratch directory, storage, bytes.
 */
public final class MemberProcess {
  private MemberProcess() {}

  /** Exits explicitly, because the member is not closed. */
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
    PrintStream replies = System.out;
    System.setOut(System.err);
    var setup =
        new TrialSetup(
            Integer.parseInt(arguments[1]),
            Stream.of(arguments[2].split(",", -1)).map(Integer::valueOf).toList(),
            Path.of(arguments[3]),
            Path.of(arguments[4]),
            arguments[5].equals("synced"),
            Integer.parseInt(arguments[6]),
            new CommandDigest());
    MeasuredMember member = Subject.valueOf(arguments[0]).start(setup);
    var load = new Load(member, setup.commandBytes());
    var orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String order = orders.readLine(); order != null; order = orders.readLine()) {
      String[] words = order.split(" ", -1);
      Object reply =
          switch (words[0]) {
            case "leads" -> member.leads();
            case "in-flight" ->
                line(load.closedLoop(Integer.parseInt(words[1]), Long.parseLong(words[2])));
            case "rate" ->
                line(load.fixedRate(Integer.parseInt(words[1]), Long.parseLong(words[2])));
            case "applied" -> setup.state().applied();
            case "compiled" -> ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
            case "state" -> setup.state().snapshot();
            case "expected" -> load.expectedState();
            case "take-over" -> {
              load.takeOver();
              yield "done";
            }
            default -> throw new IllegalArgumentException("unknown order " + order);
          };
      replies.println(reply);
    }
  }

  private static String line(Load.Result result) {
    return result.commands()
        + " "
        + result.seconds()
        + " "
        + result.p50Micros()
        + " "
        + result.p99Micros();
  }
}
