package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.server.kube.Kubeconfig;
import dev.swarmsim.sweep.Program;
import dev.swarmsim.sweep.SweepException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Environment variables of the program: the user's, changed to lead to the cluster of one run. */
final class ProgramEnvironment {
  /** All processes of one start inherit this variable, even those that leave their parent. */
  static final String MARK = "SWARMSIM_SWEEP";

  /**
   * The variables with which the clients of Docker and Kubernetes, Helm, Terraform and Ansible find
   * a cluster, apart from those that the sweep sets.
   */
  private static final Pattern TO_A_CLUSTER =
      Pattern.compile(
          "(KUBERNETES_|KUBE_|HELM_KUBE|HELM_DRIVER_SQL_|K8S_AUTH_|BUILDX_).*|DOCKER_(CONTEXT|CERT_PATH|TLS.*)|(CONTAINER|BUILDKIT)_HOST");

  /** A reference in an argument, in the syntax that Kubernetes has for a container's arguments. */
  private static final Pattern REFERENCE =
      Pattern.compile("\\$\\((KUBECONFIG|DOCKER_HOST|SWARMSIM_PORT\\w*)\\)");

  private static final List<String> PORTS =
      List.of("SWARMSIM_PORT", "SWARMSIM_PORT_2", "SWARMSIM_PORT_3", "SWARMSIM_PORT_4");

  private final Map<String, String> user;
  private final SortedSet<String> removed = new TreeSet<>();
  private final FreePorts freePorts = new FreePorts();

  /** The variables with the ports of each run, by the run's directory. */
  private final Map<Path, Map<String, String>> ports = new ConcurrentHashMap<>();

  /**
   * @param kept the names from {@code --keep-env}
   * @throws SweepException if one of them cannot be kept
   */
  ProgramEnvironment(Map<String, String> user, List<String> kept) {
    this.user = user;
    var anyRun = new Program.Address(Optional.empty(), Optional.empty(), Path.of(""));
    var replaced = new HashSet<>(replacements(anyRun, Path.of("")).keySet());
    replaced.addAll(PORTS);
    kept.forEach(name -> requireKeepable(name, replaced));
    for (String name : user.keySet()) {
      if (TO_A_CLUSTER.matcher(name).matches()
          && !replaced.contains(name)
          && !kept.contains(name)) {
        removed.add(name);
      }
    }
  }

  private void requireKeepable(String name, Set<String> replaced) {
    if (name.contains("=")) {
      throw new SweepException(
          "--keep-env takes a name without a value; export the variable first");
    } else if (replaced.contains(name)) {
      throw new SweepException(
          "--keep-env %s: the sweep sets this variable for each run; pass your value under another name"
              .formatted(name));
    } else if (!user.containsKey(name)) {
      throw new SweepException(
          "--keep-env %s: no such variable is set; export it, or remove the option"
              .formatted(name));
    }
  }

  /**
   * Returns the variables for one start, and writes the files that they name.
   *
   * @param redirect lets the paths in one of the user's values lead into the run's copy
   */
  Map<String, String> prepare(
      Program.Address cluster, Path workingDirectory, UnaryOperator<String> redirect)
      throws IOException {
    TrialHome home = home(cluster);
    var variables = new TreeMap<>(user);
    variables.keySet().removeAll(removed);
    variables.replaceAll((_, value) -> redirect.apply(value));
    variables.putAll(replacements(cluster, workingDirectory));
    home.addToolVariables(variables);
    Path run = cluster.directory();
    boolean firstStart = !ports.containsKey(run);
    if (firstStart) {
      ports.put(run, allocatePorts(run));
      home.create();
    }
    variables.putAll(ports.get(run));
    if (cluster.kubeconfig().isEmpty()) {
      // Without a server in its file, kubectl would try localhost:8080.
      Kubeconfig.write(
          Path.of(variables.get("KUBECONFIG")),
          new TreeMap<>(Map.of("none", "http://127.0.0.1:0")));
    }
    home.leadTo(Path.of(variables.get("KUBECONFIG")), variables.get("DOCKER_HOST"));
    return variables;
  }

  Map<String, String> ofUser() {
    return user;
  }

  /** Returns the home directory of a run. */
  TrialHome home(Program.Address cluster) {
    return new TrialHome(user, cluster.directory());
  }

  private Map<String, String> allocatePorts(Path run) throws IOException {
    var variables = new TreeMap<String, String>();
    for (String name : PORTS) {
      variables.put(name, Integer.toString(freePorts.allocate(run)));
    }
    return variables;
  }

  /**
   * Returns the variables that the sweep sets, apart from the ports. Those of the other
   * orchestrator lead nowhere, because without them a client would use its default.
   */
  private Map<String, String> replacements(Program.Address cluster, Path workingDirectory) {
    var variables = new TreeMap<String, String>();
    Path run = cluster.directory();
    String kubeconfig = cluster.kubeconfig().orElse(run.resolve("no-kubernetes")).toString();
    variables.put("KUBECONFIG", kubeconfig);
    variables.put("KUBE_CONFIG_PATH", kubeconfig); // Terraform and OpenTofu
    variables.put("K8S_AUTH_KUBECONFIG", kubeconfig); // Ansible
    variables.put("USE_EXISTING_CLUSTER", "true"); // envtest
    variables.put("KUBECACHEDIR", run.resolve("kubectl").toString());
    variables.put(
        "DOCKER_HOST", cluster.dockerHost().orElse("unix:///nonexistent/no-docker-in-this-sweep"));
    variables.putAll(home(cluster).variables());
    variables.put("PWD", workingDirectory.toString());
    variables.put(MARK, UUID.randomUUID().toString());
    for (String name : List.of("TMPDIR", "TEMP", "TMP")) {
      variables.put(name, run.toString());
    }
    String direct = user.getOrDefault("NO_PROXY", user.getOrDefault("no_proxy", "localhost"));
    for (String name : List.of("NO_PROXY", "no_proxy")) {
      variables.put(name, direct.equals("*") ? direct : direct + ",127.0.0.1");
    }
    return variables;
  }

  /** Replaces references such as {@code $(SWARMSIM_PORT)} in an argument. */
  static String expand(String argument, Map<String, String> variables) {
    return REFERENCE.matcher(argument).replaceAll(found -> replacement(found.group(1), variables));
  }

  private static String replacement(String name, Map<String, String> variables) {
    if (!variables.containsKey(name)) {
      throw new SweepException(
          "unknown port $(%s); the ports are %s".formatted(name, String.join(", ", PORTS)));
    }
    return Matcher.quoteReplacement(variables.get(name));
  }

  /** Returns a note with the names of the removed variables, if there are any. */
  List<String> notes() {
    if (removed.isEmpty()) {
      return List.of();
    }
    return List.of(
        "Variables removed, because they could lead to a real cluster (--keep-env NAME keeps one): "
            + String.join(", ", removed));
  }
}
