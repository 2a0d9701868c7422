package dev.swarmsim.server;

import dev.swarmsim.server.api.EngineApi;
import dev.swarmsim.server.control.SimulationControlApi;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.kube.KubeApi;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names of a session's endpoints as the journal stores them: {@code control}, {@code engine m1},
 * {@code kube-apiserver cp1}, {@code mesh m1:8080}.
 */
public final class EndpointName {
  public static final String CONTROL = "control";
  private static final String ENGINE = "engine ";
  private static final String API = "kube-apiserver ";
  private static final Pattern MESH = Pattern.compile("mesh (.+):([0-9]{1,5})");

  private EndpointName() {}

  public static String engine(String node) {
    return ENGINE + node;
  }

  public static String api(String node) {
    return API + node;
  }

  static boolean isApi(String endpoint) {
    return endpoint.startsWith(API);
  }

  static String mesh(String node, int port) {
    return "mesh %s:%d".formatted(node, port);
  }

  /** Returns the node of an endpoint; empty for the control port. */
  static Optional<String> node(String endpoint) {
    Matcher mesh = MESH.matcher(endpoint);
    if (mesh.matches()) {
      return Optional.of(mesh.group(1));
    }
    return Stream.of(ENGINE, API)
        .filter(endpoint::startsWith)
        .findFirst()
        .map(prefix -> endpoint.substring(prefix.length()));
  }

  /** Returns the published port of a mesh endpoint; empty for any other endpoint. */
  static Optional<String> port(String endpoint) {
    Matcher mesh = MESH.matcher(endpoint);
    return mesh.matches() ? Optional.of(mesh.group(2)) : Optional.empty();
  }

  /**
   * Creates the handler for an endpoint.
   *
   * @throws IllegalArgumentException if there is no such endpoint
   */
  static HttpHandler handler(
      String endpoint,
      LiveWorld world,
      ClusterLayout nodes,
      Set<String> names,
      ScenarioReader reader) {
    if (endpoint.equals(CONTROL)) {
      return new SimulationControlApi(world, nodes, reader);
    }
    if (endpoint.startsWith(API) && world.orchestrator().has(Capability.KUBERNETES_API)) {
      return new KubeApi(world, known(endpoint.substring(API.length()), names));
    }
    if (endpoint.startsWith(ENGINE)) {
      return EngineApi.of(world, known(endpoint.substring(ENGINE.length()), names));
    }
    Matcher mesh = MESH.matcher(endpoint);
    if (mesh.matches()) {
      return PublishedPorts.handler(
          world, known(mesh.group(1), names), Integer.parseInt(mesh.group(2)));
    }
    throw new IllegalArgumentException("unknown endpoint \"" + endpoint + "\"");
  }

  private static String known(String node, Set<String> names) {
    if (!names.contains(node)) {
      throw new IllegalArgumentException("unknown node \"" + node + "\"");
    }
    return node;
  }
}
