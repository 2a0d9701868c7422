package dev.swarmsim.simulator.docker;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Flags of docker 28.2 that are not simulated, so that they are not reported as unknown. */
final class UnsimulatedFlags {
  private static final SortedMap<String, SortedSet<String>> FLAGS = new TreeMap<>();

  static {
    put("docker swarm ca", List.of("--ca-cert", "--ca-key", "--external-ca"));
    put("docker network create", List.of("--ipv4"));
  }

  private UnsimulatedFlags() {}

  /** Returns whether the flag exists in docker but is not simulated. */
  static boolean has(String command, String flag) {
    return FLAGS.getOrDefault(command, new TreeSet<>()).contains(flag);
  }

  private static void put(String command, List<String> flags) {
    FLAGS.computeIfAbsent(command, _ -> new TreeSet<>()).addAll(flags);
  }
}
