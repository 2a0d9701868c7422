package dev.swarmsim.simulator.docker.stackfile;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A project of Docker Compose, as the docker commands that create its objects.
 *
 * @param services by name, each after its dependencies
 * @param labels the labels that every container gets, and that are not part of its configuration
 *     hash
 */
public record Project(String name, Map<String, Service> services, Map<String, String> labels) {
  /** Prefix of Compose's labels. */
  public static final String LABEL = "com.docker.compose.";

  /**
   * A service.
   *
   * @param platform such as {@code linux/amd64}; empty for that of the machine
   * @param dependencies the condition for each service that it depends on
   * @param build the arguments of {@code docker build}; empty if it has no build context
   * @param create the arguments of {@code docker create}
   * @param fields takes a container's name and its create request, and adds the fields that no flag
   *     of {@code docker create} can express
   */
  public record Service(
      String name,
      String image,
      String platform,
      String containerName,
      int replicas,
      Map<String, String> dependencies,
      List<Resource> resources,
      List<String> build,
      List<String> create,
      BiConsumer<String, Map<String, Object>> fields) {}

  /** A {@code network} or {@code volume}, with the flags of its create command. */
  public record Resource(String kind, String name, boolean external, List<String> flags) {}
}
