package dev.swarmsim.simulator.container.tool;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The table of network tools. */
public final class NetworkTools {
  private static final SortedMap<String, BiFunction<List<String>, Supplier<String>, NetworkTool>>
      ALL =
          new TreeMap<>(
              Map.of(
                  "curl", (words, _) -> new Curl(words),
                  "dig", LookupTool::dig,
                  "getent", (words, _) -> LookupTool.getent(words),
                  "nc", (words, _) -> new Netcat(words),
                  "nslookup", LookupTool::nslookup,
                  "ping", (words, _) -> PingTool.of(words),
                  "redis-cli", (words, _) -> new RedisPing(words),
                  "wget", (words, _) -> new Wget(words)));
  private static final Pattern NAME =
      Pattern.compile("\\b(" + String.join("|", ALL.keySet()) + ")\\b");

  private NetworkTools() {}

  public static boolean has(String name) {
    return ALL.containsKey(name);
  }

  public static Set<String> names() {
    return Collections.unmodifiableSet(ALL.keySet());
  }

  /** Returns whether a script contains the name of a tool. */
  public static boolean appearIn(String script) {
    return NAME.matcher(script).find();
  }

  /**
   * Parses the arguments of a tool, or throws {@link UnsupportedArgumentsException}.
   *
   * @param nameServer supplies the address of the process's name server
   */
  public static NetworkTool parse(
      String name, List<String> arguments, Supplier<String> nameServer) {
    return ALL.get(name).apply(arguments, nameServer);
  }
}
