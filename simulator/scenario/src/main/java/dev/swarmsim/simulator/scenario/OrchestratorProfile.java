package dev.swarmsim.simulator.scenario;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An orchestrator as the scenario language knows it: its names, its client and its capabilities.
 * Profiles with the same name are equal. Unlike {@link Orchestrator}, the set of profiles is open.
 */
public final class OrchestratorProfile {
  /** Docker Swarm, the orchestrator of a scenario that names none. */
  public static final OrchestratorProfile SWARM =
      builder("swarm", "Swarm", "docker")
          .aliases("docker-swarm", "docker swarm")
          .words(ClusterWords.DEFAULT)
          .capabilities(
              Capability.CONTAINERS,
              Capability.SWARM_API,
              Capability.PUBLISHED_PORTS,
              Capability.FIREWALLS,
              Capability.REMOTE_SERVERS,
              Capability.BACKUPS,
              Capability.QUIET_TIME,
              Capability.SIMULATED_CLIENTS,
              Capability.CUSTOM_CHECKS,
              Capability.SPARE_NODES,
              Capability.IMPORT,
              Capability.ADVICE,
              Capability.REBALANCING,
              Capability.QUORUM_RECOVERY,
              Capability.PLATFORMS,
              Capability.DATAGRAMS,
              Capability.TIMING_SETTINGS,
              Capability.TWIN)
          .randomCommands(RandomTemplates.DOCKER)
          .build();

  /** Kubernetes with one member of etcd on each control plane. */
  public static final OrchestratorProfile KUBERNETES =
      builder("kubernetes", "Kubernetes", "kubectl")
          .aliases("k8s")
          .managerPrefix("cp")
          .words(
              new ClusterWords(
                  "cluster",
                  "control plane",
                  "control-plane",
                  "etcd member",
                  "members of etcd",
                  "workload or pod",
                  "pod",
                  "-",
                  // A replica set's hash or a cron job's time, then a random suffix or an ordinal.
                  Pattern.compile(
                      "(.+?)(?:-[0-9b-df-hj-np-tv-xz]{6,10})?-(?:[24-9b-df-hj-np-tv-xz]{5}|[0-9]+)")))
          .capabilities(
              Capability.CONTAINERS,
              Capability.KUBERNETES_API,
              Capability.LOAD_BALANCERS,
              Capability.IMPORT,
              Capability.ADVICE,
              Capability.SEVERAL_PROCESSES,
              Capability.FIREWALLS,
              Capability.PLATFORMS,
              Capability.QUIET_TIME,
              Capability.STORE_QUOTA,
              Capability.ETCD_TOOLS,
              Capability.QUORUM_RECOVERY,
              Capability.BACKUPS,
              Capability.SPARE_NODES,
              Capability.NAMESPACES)
          .firewallForm(RandomTemplates.KUBERNETES_FIREWALL)
          // Each node takes a /24 from 10.244.0.0 to the end of 10.0.0.0/8.
          .maxNodes(3000)
          .randomCommands(RandomTemplates.KUBECTL)
          .build();

  private static final Pattern MANAGER = Pattern.compile("(?:m|cp)([0-9]+)");

  private final String name;
  private final String title;
  private final String client;
  private final List<String> aliases;
  private final String managerPrefix;
  private final ClusterWords words;
  private final Set<Capability> capabilities;
  private final int maxNodes;
  private final Optional<String> firewallForm;
  private final SortedMap<String, List<String>> randomCommands;

  private OrchestratorProfile(Builder from) {
    name = from.name;
    title = from.title;
    client = from.client;
    aliases = from.aliases;
    managerPrefix = from.managerPrefix;
    words = from.words;
    capabilities = from.capabilities.clone();
    maxNodes = from.maxNodes;
    firewallForm = from.firewallForm;
    randomCommands = Collections.unmodifiableSortedMap(new TreeMap<>(from.randomCommands));
  }

  /**
   * Starts the profile of a plug-in, without capabilities.
   *
   * @param name the value of {@code orchestrator:}
   * @param title its name in a sentence
   * @param client the name of its command, and the key of the step that runs one
   */
  public static Builder builder(String name, String title, String client) {
    return new Builder(name, title, client);
  }

  /** Returns its name in scenario syntax, such as {@code kubernetes}. */
  public String name() {
    return name;
  }

  /** Returns its name in a sentence. */
  public String title() {
    return title;
  }

  /** Returns the name of its command, such as {@code kubectl}. */
  public String client() {
    return client;
  }

  /** Returns whether a person means it by a word, such as {@code k8s}. */
  public boolean isCalled(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    return name.equals(lower) || aliases.contains(lower);
  }

  /** Returns what it calls the manager m1 or cp1. Other names stay as they are. */
  public String nodeName(String node) {
    Matcher manager = MANAGER.matcher(node);
    return manager.matches() ? managerPrefix + manager.group(1) : node;
  }

  /** Returns what it calls its parts. */
  public ClusterWords words() {
    return words;
  }

  /** Returns whether it has a capability. */
  public boolean has(Capability capability) {
    return capabilities.contains(capability);
  }

  /**
   * Returns the error for something that needs a capability; empty if it has that.
   *
   * @param subject what the user has asked for, such as {@code "skip"} with its quotes
   */
  public Optional<String> refusal(Capability capability, String subject) {
    return has(capability)
        ? Optional.empty()
        : Optional.of(
            "%s needs %s, which the simulated %s does not have; %s"
                .formatted(subject, capability.description(), title, capability.remedy()));
  }

  /**
   * Throws the {@link #refusal}, if there is one.
   *
   * @throws IllegalArgumentException if it lacks the capability
   */
  public void require(Capability capability, String subject) {
    refusal(capability, subject)
        .ifPresent(refusal -> {
          throw new MissingCapabilityException(refusal);
        });
  }

  /** Returns whether a file need not name it. */
  public boolean isDefault() {
    return equals(SWARM);
  }

  /** Returns what precedes the number in the name of a manager, such as {@code cp}. */
  public String managerPrefix() {
    return managerPrefix;
  }

  /** Returns the random form of a firewall, if that of the fault's row has the wrong ports. */
  public Optional<String> firewallForm() {
    return firewallForm;
  }

  int maxNodes() {
    return maxNodes;
  }

  /** Returns the command lines that {@code random: commands:} draws from, by their kind. */
  public SortedMap<String, List<String>> randomCommands() {
    return randomCommands;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OrchestratorProfile profile && name.equals(profile.name);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  /** Returns its {@link #name}. */
  @Override
  public String toString() {
    return name;
  }

  /** Builder for the profile of a plug-in. */
  public static final class Builder {
    private final String name;
    private final String title;
    private final String client;
    private final EnumSet<Capability> capabilities = EnumSet.noneOf(Capability.class);
    private List<String> aliases = List.of();
    private String managerPrefix = "m";
    private ClusterWords words = ClusterWords.NEUTRAL;
    private int maxNodes = Integer.MAX_VALUE;
    private Optional<String> firewallForm = Optional.empty();
    private Map<String, List<String>> randomCommands = Map.of();

    private Builder(String name, String title, String client) {
      this.name = name;
      this.title = title;
      this.client = client;
    }

    private Builder aliases(String... words) {
      aliases = List.of(words);
      return this;
    }

    private Builder managerPrefix(String prefix) {
      managerPrefix = prefix;
      return this;
    }

    private Builder firewallForm(String template) {
      firewallForm = Optional.of(template);
      return this;
    }

    private Builder maxNodes(int count) {
      maxNodes = count;
      return this;
    }

    /** Replaces the neutral words. */
    public Builder words(ClusterWords value) {
      words = value;
      return this;
    }

    /** Adds capabilities. */
    public Builder capabilities(Capability... added) {
      capabilities.addAll(List.of(added));
      return this;
    }

    /**
     * Sets the command lines that {@code random: commands:} draws from, by the name of their kind.
     * They may have placeholders such as <code>{0..4}</code>, and NODE for a random machine.
     */
    public Builder randomCommands(Map<String, List<String>> templates) {
      randomCommands = templates;
      return this;
    }

    /** Builds the profile. */
    public OrchestratorProfile build() {
      return new OrchestratorProfile(this);
    }
  }
}
