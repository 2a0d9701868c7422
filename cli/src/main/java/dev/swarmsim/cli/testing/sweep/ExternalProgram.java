package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.server.kube.Kubeconfig;
import dev.swarmsim.server.sweep.Program;
import dev.swarmsim.server.sweep.SweepException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A program from the command line, which runs as a tree of processes.
 *
 * @param environment the user's variables
 */
record ExternalProgram(List<String> command, Map<String, String> environment) implements Program {
  /**
   * The variables with which the clients of Docker and Kubernetes, Helm, Terraform and Ansible find
   * a cluster.
   */
  private static final Pattern TO_A_CLUSTER =
      Pattern.compile(
          "KUBECONFIG|(KUBERNETES_|KUBE_|HELM_KUBE|K8S_AUTH_|BUILDX_).*|DOCKER_(HOST|CONTEXT|CONFIG|CERT_PATH|TLS.*)|(CONTAINER|BUILDKIT)_HOST");

  /** All its processes inherit this variable, even those that leave their parent. */
  private static final String MARK = "SWARMSIM_SWEEP";

  @Override
  public Running start(Address cluster, Consumer<String> output) {
    String mark = UUID.randomUUID().toString();
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(variables(cluster));
    builder.environment().put(MARK, mark);
    try {
      if (cluster.kubeconfig().isEmpty()) {
        // Without a server in its file, kubectl would try localhost:8080.
        Kubeconfig.write(
            Path.of(builder.environment().get("KUBECONFIG")),
            new TreeMap<>(Map.of("none", "http://127.0.0.1:0")));
      }
      Process process = builder.start();
      process.getOutputStream().close();
      return new ProcessTree(process, MARK + "=" + mark, output);
    } catch (IOException failed) {
      String why =
          Objects.requireNonNullElse(failed.getCause(), failed)
              .getMessage()
              .replaceFirst("(?s)^(?:error=\\d+, |Exec failed, error: \\d+ \\()([^)]*).*", "$1");
      throw new SweepException(
          "cannot start \"%s\": %s; give an executable file, such as ./deploy.sh, and each of its arguments as a word of its own"
              .formatted(command.getFirst(), why));
    }
  }

  /**
   * The other orchestrator's variable leads nowhere, because without it a client would use its
   * default.
   */
  Map<String, String> variables(Address cluster) {
    var variables = new TreeMap<>(environment);
    variables.keySet().removeIf(TO_A_CLUSTER.asMatchPredicate());
    Path own = cluster.directory();
    variables.put(
        "KUBECONFIG", cluster.kubeconfig().orElse(own.resolve("no-kubernetes")).toString());
    variables.put(
        "DOCKER_HOST", cluster.dockerHost().orElse("unix:///nonexistent/no-docker-in-this-sweep"));
    variables.put("DOCKER_CONFIG", own.resolve("docker").toString());
    variables.put("KUBECACHEDIR", own.resolve("kubectl").toString());
    variables.put("TMPDIR", own.toString());
    String direct =
        environment.getOrDefault("NO_PROXY", environment.getOrDefault("no_proxy", "localhost"));
    List.of("NO_PROXY", "no_proxy")
        .forEach(name -> variables.put(name, direct.equals("*") ? direct : direct + ",127.0.0.1"));
    return variables;
  }
}
