package dev.swarmsim.simulator.docker.flag;

import java.util.List;
import java.util.Map;

/** Default environment of the simulated user, root. */
public final class UserEnvironment {
  private static final Map<String, String> VARIABLES =
      Map.of("HOME", "/root", "PWD", "/root", "USER", "root");

  private UserEnvironment() {}

  /** Completes bare variable names with values from the user's environment. */
  public static List<String> filled(List<String> given) {
    return given.stream().map(UserEnvironment::filled).toList();
  }

  private static String filled(String given) {
    String value = VARIABLES.get(given);
    return value == null ? given : given + "=" + value;
  }
}
