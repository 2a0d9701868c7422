package dev.swarmsim.simulator.container.tool;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * {@code nslookup}, {@code dig +short} and {@code getent}.
 *
 * @param hostsFile whether {@code /etc/hosts} counts as well as DNS
 * @param output formats the addresses
 */
record LookupTool(String host, boolean hostsFile, Function<List<String>, ToolStep> output)
    implements NetworkTool {
  private static final String HEADING = "Non-authoritative answer:\n";

  /** BusyBox asks for IPv4 and IPv6 addresses, and prints both results. */
  static LookupTool nslookup(List<String> arguments, Supplier<String> nameServer) {
    String name = queriedName(arguments, nameServer.get());
    String server = "Server:\t\t%1$s\nAddress:\t%1$s:53\n\n".formatted(nameServer.get());
    return new LookupTool(
        name,
        false,
        found ->
            found.isEmpty()
                ? ToolStep.exit(
                    1,
                    server + "** server can't find %s: NXDOMAIN\n\n".formatted(name).repeat(2),
                    "")
                : ToolStep.exit(
                    0,
                    server
                        + HEADING
                        + lines("Name:\t%2$s\nAddress: %1$s\n", found, name)
                        + "\n"
                        + HEADING
                        + "\n",
                    ""));
  }

  static LookupTool dig(List<String> arguments, Supplier<String> nameServer) {
    ToolOptions.require(arguments.contains("+short"), "a call without +short");
    String name = queriedName(arguments, "+short", "A", "@" + nameServer.get());
    return new LookupTool(name, false, found -> ToolStep.exit(0, lines("%s\n", found, name), ""));
  }

  static LookupTool getent(List<String> arguments) {
    List<String> words = new ToolOptions(arguments, "").operands(2, 2);
    ToolOptions.require(words.getFirst().equals("hosts"), words.getFirst());
    String name = words.getLast();
    return new LookupTool(
        name,
        true,
        found -> ToolStep.exit(found.isEmpty() ? 2 : 0, lines("%-15s %s\n", found, name), ""));
  }

  private static String queriedName(List<String> arguments, String... defaults) {
    var words = new ArrayList<>(arguments);
    words.removeAll(List.of(defaults));
    String name = new ToolOptions(words, "").operands(1, 1).getFirst();
    ToolOptions.require(!name.matches("[0-9.]+"), "a reverse lookup");
    return name;
  }

  private static String lines(String format, List<String> addresses, String name) {
    return addresses.stream()
        .map(address -> String.format(Locale.ROOT, format, address, name))
        .collect(Collectors.joining());
  }

  @Override
  public ToolStep step(ContainerNetwork network) {
    return output.apply(hostsFile ? network.resolve(host) : network.lookUp(host));
  }
}
