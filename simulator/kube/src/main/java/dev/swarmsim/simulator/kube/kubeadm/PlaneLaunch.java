package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.kube.etcd.EtcdException;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdUrls;
import dev.swarmsim.simulator.kubectl.KubeconfigFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The flags and files with which a control plane container starts. Checks them as the real program
 * would, and lists the settings that are not simulated.
 */
public final class PlaneLaunch {
  /** The flags of the API server for its connection to etcd. */
  private static final List<String> ETCD_CLIENT =
      List.of("etcd-servers", "etcd-cafile", "etcd-certfile", "etcd-keyfile");

  /** An error with which the program exits before it serves. */
  static final class Rejected extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Whether the flags could not be parsed, which the program reports without its logger. */
    final boolean isUsage;

    Rejected(String message, boolean isUsage) {
      super(message, null, false, false);
      this.isUsage = isUsage;
    }
  }

  private final KubeadmFiles files;
  private final PlaneProgram program;
  private final Tree pod;
  private final Tree container;
  private final String root;
  private final SortedMap<String, String> flags = new TreeMap<>();

  /** The flags that kubeadm gives the program. */
  private final SortedMap<String, String> usual;

  /** By flag, the path on the machine of each file that has been looked up. */
  private final Map<String, String> hostPaths = new HashMap<>();

  private Optional<Rejected> flagError = Optional.empty();

  /**
   * Reads a container of a pod.
   *
   * @param root the directory of the machine that has the container's own files
   */
  PlaneLaunch(KubeadmFiles files, PlaneProgram program, Tree pod, Tree container, String root) {
    this.files = files;
    this.program = program;
    this.pod = pod;
    this.container = container;
    this.root = root;
    this.usual = files.manifests().flags(program);
    var rest = new ArrayDeque<>(words());
    rest.poll();
    List<String> known = program.flags();
    try {
      while (!rest.isEmpty()) {
        readFlag(rest, known);
      }
      if (program == PlaneProgram.ETCD) {
        ExperimentalFlags.rename(flags);
      }
    } catch (Rejected malformed) {
      flagError = Optional.of(malformed);
    }
  }

  /** Returns a sentence for each part of a pod whose effect is not simulated. */
  public static List<String> notesOn(KubeadmFiles files, Tree pod) {
    var notes = new ArrayList<String>();
    for (Tree container : pod.trees("spec.containers")) {
      PlaneProgram.inImage(container.text("image"))
          .ifPresent(program ->
              notes.addAll(new PlaneLaunch(files, program, pod, container, "/run").notes()));
    }
    return notes;
  }

  PlaneProgram program() {
    return program;
  }

  /** Returns the command line. Without a command, the image's own program runs. */
  List<String> words() {
    var words =
        new ArrayList<>(
            container.has("command") ? container.texts("command") : List.of(program.command()));
    words.addAll(container.texts("args"));
    return words;
  }

  private void readFlag(Deque<String> rest, List<String> known) {
    String word = rest.remove();
    boolean ofEtcd = program == PlaneProgram.ETCD;
    if (!word.startsWith("-")) {
      throw new Rejected(
          (ofEtcd
                  ? "'%2$s' is not a valid flag"
                  : "\"%s\" does not take any arguments, got [\"%s\"]")
              .formatted(program.command(), word),
          true);
    }
    String[] pair = word.replaceFirst("^--?", "").split("=", 2);
    String name = ofEtcd ? pair[0] : pair[0].replace('_', '-');
    if (known.contains(name + "=") && (pair.length == 2 || !rest.isEmpty())) {
      flags.put(name, pair.length == 2 ? pair[1] : rest.remove());
    } else if (known.contains(name + "=")) {
      throw new Rejected("flag needs an argument: --" + name, true);
    } else if (!known.contains(name)) {
      throw new Rejected(
          (ofEtcd ? "flag provided but not defined: -" : "unknown flag: --") + pair[0], true);
    } else if (pair.length == 1 || pair[1].matches("[01tfTF]|true|True|TRUE|false|False|FALSE")) {
      flags.put(name, Boolean.toString(pair.length == 1 || pair[1].matches("[1tT].*")));
    } else {
      throw new Rejected(
          "invalid argument \"%s\" for \"--%s\" flag: strconv.ParseBool: parsing \"%1$s\": invalid syntax"
              .formatted(pair[1], name),
          true);
    }
  }

  // ---- Files

  /** Returns where a path in the container is on the machine. */
  public String hostPath(String given) {
    String path =
        UnixPaths.resolve(UnixPaths.resolve("/", container.text("workingDir", "/")), given);
    String target = "";
    String source = root;
    for (Tree mount : container.trees("volumeMounts")) {
      String at = UnixPaths.resolve("/", mount.text("mountPath"));
      for (Tree volume : pod.trees("spec.volumes")) {
        if (volume.text("name").equals(mount.text("name"))
            && volume.has("hostPath")
            && UnixPaths.isIn(path, at)
            && at.length() > target.length()) {
          target = at;
          source = volume.text("hostPath.path") + "/" + mount.text("subPath");
        }
      }
    }
    return UnixPaths.resolve("/", source + "/" + path.substring(target.length()));
  }

  private Optional<String> fileOf(String flag) {
    return Optional.ofNullable(flags.get(flag))
        .flatMap(path -> files.read(hostPaths.computeIfAbsent(flag, _ -> hostPath(path))));
  }

  private boolean namesFile(String flag) {
    return usual.containsKey(flag)
        ? usual.get(flag).startsWith(KubeadmFiles.DIRECTORY)
        : flag.matches("config|.*-(config|policy|auth)-file|.*provider-config");
  }

  // ---- What keeps it from starting

  /** Throws if the real program would exit at its start. */
  void check() {
    if (flagError.isPresent()) {
      throw flagError.get();
    }
    flags.forEach((flag, path) -> {
      if (!path.isEmpty() && namesFile(flag)) {
        checkFile(flag, path, usual.containsKey(flag));
      }
    });
    if (program == PlaneProgram.ETCD) {
      try {
        etcdFlags().check(new EtcdUrls(files.infrastructure()));
      } catch (EtcdException invalid) {
        throw new Rejected(invalid.getMessage(), false);
      }
    } else if (program == PlaneProgram.API_SERVER) {
      checkApiServer();
    }
  }

  /** Returns the error that {@link #check} would throw; empty if the program starts. */
  Optional<String> rejection() {
    try {
      check();
      return Optional.empty();
    } catch (Rejected rejected) {
      return Optional.of(rejected.getMessage());
    }
  }

  /** Returns what is wrong with the flags or probes, so that it fails even with a quorum. */
  Optional<String> fault() {
    if (rejection().isPresent()) {
      return rejection();
    } else if (program == PlaneProgram.API_SERVER && etcdError().isPresent()) {
      return Optional.of("it cannot connect to etcd: " + etcdError().get());
    }
    return wrongProbe();
  }

  /** Describes a probe whose port is not the one on which the program listens. */
  Optional<String> wrongProbe() {
    for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
      if (container.has(probe + ".httpGet")) {
        int port = Pods.port(List.of(container), container.at(probe + ".httpGet.port"));
        if (port != program.healthPort()) {
          return Optional.of(
              "its %s asks the port %s, but it listens on %d"
                  .formatted(probe, container.at(probe + ".httpGet.port"), program.healthPort()));
        }
      }
    }
    return Optional.empty();
  }

  private void checkFile(String flag, String path, boolean ofKubeadm) {
    boolean isKubeconfig = flag.endsWith("kubeconfig");
    String content =
        fileOf(flag)
            .orElseThrow(() ->
                new Rejected(
                    "%s %s: no such file or directory"
                        .formatted(isKubeconfig ? "stat" : "open", path),
                    false));
    try {
      if (isKubeconfig && !content.equals(files.kubeconfig(program))) {
        KubeconfigFile.read(path, content);
      } else if (!isKubeconfig && ofKubeadm && Credentials.nameIn(content).isEmpty()) {
        throw new Rejected(
            "error reading %s: data does not contain any valid certificates or keys"
                .formatted(path),
            false);
      }
    } catch (IllegalArgumentException unusable) {
      throw new Rejected(unusable.getMessage(), false);
    }
  }

  private void checkApiServer() {
    for (String mode : flags.getOrDefault("authorization-mode", "AlwaysAllow").split(",", -1)) {
      if (!mode.matches("AlwaysAllow|AlwaysDeny|ABAC|Webhook|RBAC|Node")) {
        throw new Rejected("authorization-mode \"%s\" is not a valid mode".formatted(mode), false);
      }
    }
    if (flags.getOrDefault("etcd-servers", "").isEmpty()) {
      throw new Rejected("--etcd-servers must be specified", false);
    } else if (fileOf("etcd-certfile").isPresent()
        && !Credentials.arePair(fileOf("etcd-certfile").get(), fileOf("etcd-keyfile").orElse(""))) {
      throw new Rejected("tls: private key does not match public key", false);
    }
  }

  /** Returns the flags of etcd that are simulated. The data directory is a path of the machine. */
  EtcdFlags etcdFlags() {
    EtcdFlags given = EtcdFlags.defaults(flags.getOrDefault(EtcdFlags.NAME, "default"));
    for (String flag : given.values().keySet()) {
      given = given.with(flag, flags.getOrDefault(flag, given.text(flag)));
    }
    if (!flags.containsKey(EtcdFlags.CLUSTER)) {
      given =
          given.with(
              EtcdFlags.CLUSTER, given.text(EtcdFlags.NAME) + "=" + given.text(EtcdFlags.PEER_URL));
    }
    return given.with(EtcdFlags.DATA_DIR, hostPath(given.text(EtcdFlags.DATA_DIR)));
  }

  /**
   * Returns the first address at which an API server looks for etcd, such as {@code
   * 127.0.0.1:2379}.
   */
  String etcdAddress() {
    return flags.get("etcd-servers").replaceFirst("^\\w+://", "").replaceFirst("/?(,.*)?$", "");
  }

  private List<String> etcdServers() {
    return List.of(flags.getOrDefault("etcd-servers", "").split(",", -1));
  }

  private boolean isOwnEtcd(String url) {
    return url.matches(
        "https://(127\\.0\\.0\\.1|localhost|%s):2379/?"
            .formatted(files.address().replace(".", "\\.")));
  }

  private boolean isOtherEtcd(String url) {
    var urls = new EtcdUrls(files.infrastructure());
    return !isOwnEtcd(url)
        && url.matches("https://.*:2379/?")
        && urls.machine(url.replaceFirst("https://(.*):.*", "$1")).isPresent();
  }

  /** Returns why an API server can never connect to etcd with these flags; empty if it can. */
  Optional<String> etcdError() {
    if (etcdServers().stream().anyMatch(url -> isOwnEtcd(url) || isOtherEtcd(url))) {
      return Credentials.handshakeError(
          fileOf("etcd-cafile").orElse(""), fileOf("etcd-certfile").orElse(""));
    }
    return Optional.of(
        etcdServers().stream().anyMatch(url -> isOwnEtcd(url.replace("http:", "https:")))
            ? "error reading server preface: EOF"
            : refused());
  }

  /** Returns the error of an API server at whose address no etcd listens. */
  String refused() {
    return "transport: Error while dialing: dial tcp %s: connect: connection refused"
        .formatted(etcdAddress());
  }

  // ---- What is not simulated

  /** Returns a sentence for each difference from kubeadm's manifest that has no effect here. */
  public List<String> notes() {
    var notes = new ArrayList<String>();
    List<String> ignored = ignoredFlags();
    if (!ignored.isEmpty() && rejection().isEmpty()) {
      notes.add(
          "the effect of --%s is not simulated; %s runs as with kubeadm's flags"
              .formatted(String.join(", --", ignored), program.command()));
    }
    if (etcdServers().stream().anyMatch(this::isOtherEtcd)) {
      notes.add(
          "an API server uses only the etcd on its own machine, whatever other members"
              + " --etcd-servers names");
    }
    String image = container.text("image");
    if (!image.equals(program.image()) && program.isReleased(image)) {
      notes.add("%s is assumed to exist, and runs as %s".formatted(image, program.image()));
    }
    for (String field : List.of("env", "resources.limits", "securityContext")) {
      if (container.has(field)) {
        notes.add("the effect of %s on %s is not simulated".formatted(field, program.command()));
      }
    }
    if (!pod.flag("spec.hostNetwork")) {
      notes.add(program.command() + " runs in the machine's network, even without hostNetwork");
    }
    return notes;
  }

  private List<String> ignoredFlags() {
    var names = new TreeSet<>(usual.keySet());
    names.addAll(flags.keySet());
    names.removeAll(
        program == PlaneProgram.ETCD ? EtcdFlags.defaults("").values().keySet() : ETCD_CLIENT);
    return names.stream().filter(this::differs).toList();
  }

  /**
   * Returns whether a flag differs from kubeadm's. A file is compared by its content. A missing
   * file is no difference here, since the program then exits, which is simulated.
   */
  private boolean differs(String flag) {
    String ofKubeadm = usual.getOrDefault(flag, "");
    if (!flags.containsKey(flag) || !ofKubeadm.startsWith(KubeadmFiles.DIRECTORY)) {
      return !ofKubeadm.equals(flags.get(flag));
    }
    String content =
        flag.endsWith("kubeconfig")
            ? files.kubeconfig(program)
            : Credentials.content(ofKubeadm.substring(Credentials.DIRECTORY.length()));
    return fileOf(flag).filter(found -> !found.isEmpty() && !found.equals(content)).isPresent();
  }
}
