package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.server.observed.ClientCommands;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Translates writes to the Kubernetes API into commands of the built-in kubectl. */
public final class KubectlCommands implements ClientCommands {
  private static final Pattern NO_QUORUM =
      Pattern.compile("etcdserver: (request timed out|.*leader)");

  private static final Map<String, String> STREAMS =
      Map.of(
          "exec",
          "an exec in a pod",
          "attach",
          "an attach to a pod",
          "portforward",
          "a port-forward to a pod");

  private final KubeSoftware cluster;
  private final Set<String> fileNames = new HashSet<>();

  private final Optional<ValueMask> mask;

  /**
   * @param mask empty to keep private values
   */
  public KubectlCommands(WorldStage stage, Optional<ValueMask> mask) {
    this.mask = mask;
    this.cluster = KubeCluster.of(stage.cluster()).software();
  }

  @Override
  public Function<Optional<HttpResponse>, ClientCommand> translate(String node, HttpRequest http) {
    boolean reads = !http.method().matches("POST|PUT|PATCH|DELETE") || http.flag("dryRun");
    try {
      ResourcePath path = ResourcePath.of(http.path(), new Discovery(cluster.objects()));
      // A WebSocket begins with GET.
      if (STREAMS.containsKey(path.subresource())) {
        return _ -> ClientCommand.omitting(STREAMS.get(path.subresource()));
      }
      if (reads || ResourceName.REVIEWS.contains(path.resource())) {
        return _ -> ClientCommand.NONE;
      }
      ApiKind kind = path.kind().orElseThrow(ApiError::noSuchResource);
      return translateWrite(path, RequestBodies.read(http, path, kind));
    } catch (ApiError invalid) {
      return _ ->
          reads
              ? ClientCommand.NONE
              : ClientCommand.omitting("a rejected request to " + http.path());
    }
  }

  private Function<Optional<HttpResponse>, ClientCommand> translateWrite(
      ResourcePath path, ApiRequest request) {
    var write = new KubeWrite(path, request, cluster.objects(), mask);
    if (write.deletes() && !write.deleteOptions().texts("dryRun").isEmpty()) {
      return _ -> ClientCommand.NONE;
    }
    Optional<String> omission = write.omission();
    if (omission.isPresent()) {
      return _ -> ClientCommand.omitting(omission.get());
    }
    return response -> command(write, response);
  }

  private ClientCommand command(KubeWrite write, Optional<HttpResponse> response) {
    Tree result = Tree.EMPTY;
    if (response.orElse(null) instanceof HttpResponse.Complete whole) {
      if (whole.status() < 400) {
        result = KubeWrite.parse(whole.body());
      } else if (whole.status() < 503 && !NO_QUORUM.matcher(whole.body()).find()) {
        return ClientCommand.omitting("a rejected " + write.description());
      }
    }
    try {
      return write.command(result, this::newFileName);
    } catch (ApiError | IllegalArgumentException | ClassCastException invalid) {
      // Without a quorum the server has not validated the request, so a field can have any type.
      return ClientCommand.omitting("an invalid " + write.description());
    }
  }

  private String newFileName(String title) {
    String stem = title.replaceAll("[^A-Za-z0-9.-]", "-");
    String name = stem + ".yaml";
    for (int number = 2; !fileNames.add(name); number++) {
      name = stem + "-" + number + ".yaml";
    }
    return name;
  }
}
