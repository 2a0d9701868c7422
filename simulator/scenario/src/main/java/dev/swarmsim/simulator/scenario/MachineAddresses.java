package dev.swarmsim.simulator.scenario;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax and the defaults of machines' IPv4 addresses. */
public final class MachineAddresses {
  /** A unicast address outside 0.0.0.0/8 and 127.0.0.0/8, without leading zeros. */
  public static final Pattern SHAPE =
      Pattern.compile(
          "(?!127\\.)(22[0-3]|2[01]\\d|1\\d\\d|[1-9]\\d?)(\\.(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)){3}");

  /** Describes {@link #SHAPE} in an error message. */
  public static final String SYNTAX =
      "an IPv4 address that other machines can reach, such as 192.168.7.20";

  private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,4}$");
  private static final int HOSTS_PER_BLOCK = 250;

  private MachineAddresses() {}

  /** Returns the default address. It does not depend on how many other machines there are. */
  static String standard(String name, NodePlan.Part part) {
    Matcher digits = NUMBER.matcher(name);
    int index = digits.find() ? Integer.parseInt(digits.group()) - 1 : 0;
    int firstBlock =
        switch (part) {
          case MANAGER -> 99;
          case WORKER -> 100;
          case SPARE -> 200;
        };
    return "192.168."
        + (firstBlock + index / HOSTS_PER_BLOCK)
        + "."
        + (1 + index % HOSTS_PER_BLOCK);
  }
}
