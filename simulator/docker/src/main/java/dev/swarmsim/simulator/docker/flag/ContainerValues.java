package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.scheduler.model.Ulimit;
import dev.swarmsim.simulator.docker.opts.ExtraHost;
import dev.swarmsim.simulator.engine.IpLiterals;
import java.util.List;
import picocli.CommandLine.ITypeConverter;

/** Value parsers for container flags. */
public final class ContainerValues {
  private ContainerValues() {}

  /** Parses {@code --host} into a line of a hosts file. */
  public static final class Host implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      ExtraHost host =
          ExtraHost.parse(text)
              .filter(entry -> entry.name().matches("[^:]+"))
              .orElseThrow(
                  () -> new IllegalArgumentException("bad format for add-host: \"" + text + "\""));
      String address = host.address();
      if (!IpLiterals.isIp(address) && !address.equals("host-gateway")) {
        throw new IllegalArgumentException("invalid IP address in add-host: \"" + address + "\"");
      }
      return host.line();
    }
  }

  /** Parses {@code --dns}. */
  public static final class Address implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (!IpLiterals.isIp(text.strip())) {
        throw new IllegalArgumentException("IP address is not correctly formatted: " + text);
      }
      return text.strip();
    }
  }

  /** Parses {@code --ulimit}: {@code NAME=SOFT[:HARD]}. */
  public static final class Limit implements ITypeConverter<Ulimit> {
    private static final List<String> NAMES =
        List.of(
            "core",
            "cpu",
            "data",
            "fsize",
            "locks",
            "memlock",
            "msgqueue",
            "nice",
            "nofile",
            "nproc",
            "rss",
            "rtprio",
            "rttime",
            "sigpending",
            "stack");

    @Override
    public Ulimit convert(String text) {
      String[] pair = text.split("=", 2);
      if (pair.length < 2) {
        throw new IllegalArgumentException("invalid ulimit argument: " + text);
      }
      if (!NAMES.contains(pair[0])) {
        throw new IllegalArgumentException("invalid ulimit type: " + pair[0]);
      }
      String[] limits = pair[1].split(":", 3);
      if (limits.length > 2) {
        throw new IllegalArgumentException(
            "too many limit value arguments - "
                + pair[1]
                + ", can only have up to two, `soft[:hard]`");
      }
      long soft = Values.integer(limits[0]);
      long hard = limits.length == 2 ? Values.integer(limits[1]) : soft;
      if (hard != -1 && (soft == -1 || soft > hard)) {
        throw new IllegalArgumentException(
            "ulimit soft limit must be less than or equal to hard limit: " + soft + " > " + hard);
      }
      return Ulimit.newBuilder().setName(pair[0]).setSoft(soft).setHard(hard).build();
    }
  }
}
