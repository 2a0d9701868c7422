package dev.swarmsim.simulator.docker.flag;

import java.util.List;
import java.util.Map;

/** The environment of the user who types docker commands: root, at home. */
public final class UserEnvironment {
  private static final Map<String, String> VARIABLES =
      Map.of("HOME", "/root", "PWD", "/root", "USER", "root");

  private UserEnvironment() {}

  /** Variables as they are given, those without a value with the user's own. */
  public static List<String> filled(List<String> given) {
    return given.stream().map(UserEnvironment::filled).toList();
  }

  private static String filled(String given) {
    String value = VARIABLES.get(given);
    return value == null ? given : given + "=" + value;
  }
}
