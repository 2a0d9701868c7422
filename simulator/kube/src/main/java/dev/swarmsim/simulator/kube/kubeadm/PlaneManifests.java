package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The manifests that kubeadm 1.34 writes on a machine, without the mounts of the system's
 * certificates and plug-ins.
 *
 * @param address the machine's address
 */
record PlaneManifests(String address) {
  static final String ETCD_DATA = "etcd-data";

  /** Returns the flags that kubeadm gives a program; for etcd, those that are not simulated. */
  SortedMap<String, String> flags(PlaneProgram program) {
    String text =
        switch (program) {
          case ETCD ->
              """
              advertise-client-urls=https://IP:2379 cert-file=PKI/etcd/server.crt
              client-cert-auth=true feature-gates=InitialCorruptCheck=true
              key-file=PKI/etcd/server.key listen-client-urls=https://127.0.0.1:2379,https://IP:2379
              listen-metrics-urls=http://127.0.0.1:2381 listen-peer-urls=https://IP:2380
              peer-cert-file=PKI/etcd/peer.crt peer-client-cert-auth=true
              peer-key-file=PKI/etcd/peer.key peer-trusted-ca-file=PKI/etcd/ca.crt
              snapshot-count=10000 trusted-ca-file=PKI/etcd/ca.crt watch-progress-notify-interval=5s
              """;
          case API_SERVER ->
              """
              advertise-address=IP allow-privileged=true authorization-mode=Node,RBAC
              client-ca-file=PKI/ca.crt enable-admission-plugins=NodeRestriction
              enable-bootstrap-token-auth=true etcd-cafile=PKI/etcd/ca.crt
              etcd-certfile=PKI/apiserver-etcd-client.crt etcd-keyfile=PKI/apiserver-etcd-client.key
              etcd-servers=https://127.0.0.1:2379
              kubelet-client-certificate=PKI/apiserver-kubelet-client.crt
              kubelet-client-key=PKI/apiserver-kubelet-client.key
              kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
              proxy-client-cert-file=PKI/front-proxy-client.crt
              proxy-client-key-file=PKI/front-proxy-client.key
              requestheader-allowed-names=front-proxy-client
              requestheader-client-ca-file=PKI/front-proxy-ca.crt
              requestheader-extra-headers-prefix=X-Remote-Extra-
              requestheader-group-headers=X-Remote-Group
              requestheader-username-headers=X-Remote-User secure-port=6443
              service-account-issuer=https://kubernetes.default.svc.cluster.local
              service-account-key-file=PKI/sa.pub service-account-signing-key-file=PKI/sa.key
              service-cluster-ip-range=10.96.0.0/12 tls-cert-file=PKI/apiserver.crt
              tls-private-key-file=PKI/apiserver.key
              """;
          case CONTROLLER_MANAGER ->
              """
              authentication-kubeconfig=CONF authorization-kubeconfig=CONF bind-address=127.0.0.1
              client-ca-file=PKI/ca.crt cluster-name=kubernetes cluster-signing-cert-file=PKI/ca.crt
              cluster-signing-key-file=PKI/ca.key controllers=*,bootstrapsigner,tokencleaner
              kubeconfig=CONF leader-elect=true requestheader-client-ca-file=PKI/front-proxy-ca.crt
              root-ca-file=PKI/ca.crt service-account-private-key-file=PKI/sa.key
              use-service-account-credentials=true
              """;
          case SCHEDULER ->
              """
              authentication-kubeconfig=CONF authorization-kubeconfig=CONF bind-address=127.0.0.1
              kubeconfig=CONF leader-elect=true
              """;
        };
    var flags = new TreeMap<String, String>();
    for (String flag :
        text.replace("=IP ", "=" + address + " ").replace('\n', ' ').strip().split(" ", -1)) {
      String[] pair = flag.split("=", 2);
      flags.put(
          pair[0],
          pair[1]
              .replace("IP:", address + ":")
              .replace("PKI/", Credentials.DIRECTORY)
              .replace("CONF", kubeconfig(program)));
    }
    return flags;
  }

  /** Returns the path of the kubeconfig of the scheduler or the controller manager. */
  static String kubeconfig(PlaneProgram program) {
    return "/etc/kubernetes/" + program.command().replace("kube-", "") + ".conf";
  }

  /** Returns a program's manifest. etcd's manifest still needs {@link #withEtcdFlags}. */
  Tree of(PlaneProgram program) {
    Tree container =
        Tree.of(
            "name", program.command(),
            "command", command(program.command(), flags(program)),
            "image", program.image(),
            "imagePullPolicy", "IfNotPresent",
            "ports",
                List.of(
                    Tree.of(
                        "containerPort",
                        program.healthPort(),
                        "name",
                        "probe-port",
                        "protocol",
                        "TCP")));
    Tree pod =
        ApiKind.POD
            .named("kube-system", program.command())
            .withLabel("component", program.command())
            .withLabel("tier", "control-plane")
            .with(
                "spec.containers",
                List.of(
                    withProbes(program, container).with("resources.requests", requests(program))))
            .with("spec.hostNetwork", true)
            .with("spec.priority", 2_000_001_000)
            .with("spec.priorityClassName", "system-node-critical")
            .with("spec.securityContext.seccompProfile.type", "RuntimeDefault");
    String pki = "/etc/kubernetes/pki";
    return switch (program) {
      case ETCD ->
          mounting(
                  mounting(pod, "etcd-certs", pki + "/etcd", false),
                  ETCD_DATA,
                  EtcdFlags.DEFAULT_DATA_DIR,
                  false)
              .withAnnotation(
                  "kubeadm.kubernetes.io/etcd.advertise-client-urls",
                  "https://" + address + ":2379");
      case API_SERVER ->
          mounting(pod, "k8s-certs", pki, true)
              .withAnnotation(
                  "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint",
                  address + ":6443");
      case CONTROLLER_MANAGER ->
          mounting(mounting(pod, "k8s-certs", pki, true), "kubeconfig", kubeconfig(program), true);
      case SCHEDULER -> mounting(pod, "kubeconfig", kubeconfig(program), true);
    };
  }

  private static List<String> command(String name, SortedMap<String, String> flags) {
    var words = new ArrayList<>(List.of(name));
    flags.forEach((flag, value) -> words.add("--" + flag + "=" + value));
    return words;
  }

  private static Tree requests(PlaneProgram program) {
    return switch (program) {
      case ETCD -> Tree.of("cpu", "100m", "memory", "100Mi");
      case API_SERVER -> Tree.of("cpu", "250m");
      case CONTROLLER_MANAGER -> Tree.of("cpu", "200m");
      case SCHEDULER -> Tree.of("cpu", "100m");
    };
  }

  private Tree withProbes(PlaneProgram program, Tree container) {
    boolean hasOnePath = program == PlaneProgram.CONTROLLER_MANAGER;
    String live = hasOnePath ? "/healthz" : "/livez";
    return container
        .put("livenessProbe", probe(program, live, 10, 8))
        .put(
            "startupProbe", probe(program, program == PlaneProgram.ETCD ? "/readyz" : live, 10, 24))
        .put(
            "readinessProbe",
            hasOnePath ? null : probe(program, "/readyz", 1, 3).without("initialDelaySeconds"));
  }

  private Tree probe(PlaneProgram program, String path, int periodSeconds, int failures) {
    return Tree.of(
        "failureThreshold",
        failures,
        "initialDelaySeconds",
        10,
        "periodSeconds",
        periodSeconds,
        "timeoutSeconds",
        15,
        "httpGet",
        Tree.of(
            "host",
            program == PlaneProgram.API_SERVER ? address : "127.0.0.1",
            "path",
            path,
            "port",
            "probe-port",
            "scheme",
            program == PlaneProgram.ETCD ? "HTTP" : "HTTPS"));
  }

  private static Tree mounting(Tree pod, String name, String path, boolean readOnly) {
    String type = path.endsWith(".conf") ? "FileOrCreate" : "DirectoryOrCreate";
    Tree mount = Tree.of("mountPath", path, "name", name, "readOnly", readOnly ? true : null);
    return pod.plus(
            "spec.volumes", Tree.of("name", name, "hostPath", Tree.of("path", path, "type", type)))
        .edit("spec.containers", container -> container.plus("volumeMounts", mount));
  }

  /** Sets the simulated flags in a manifest of etcd, and mounts its data directory. */
  static Tree withEtcdFlags(Tree pod, EtcdFlags flags) {
    String directory = UnixPaths.resolve("/root", flags.text(EtcdFlags.DATA_DIR));
    Tree container = pod.trees("spec.containers").getFirst();
    var words = new ArrayList<>(container.texts("command"));
    words.removeIf(word -> flags.values().containsKey(word.replaceFirst("^--?([^=]*).*", "$1")));
    EtcdFlags defaults = EtcdFlags.defaults("default");
    flags
        .with(EtcdFlags.DATA_DIR, directory)
        .values()
        .forEach((flag, value) -> {
          if (!value.equals(defaults.text(flag))) {
            words.add("--" + flag + (flag.equals(EtcdFlags.FORCE) ? "" : "=" + value));
          }
        });
    words.subList(1, words.size()).sort(null);
    Tree edited =
        container
            .put("command", words)
            .edit(
                "volumeMounts",
                one -> one.text("name").equals(ETCD_DATA) ? one.put("mountPath", directory) : one);
    return pod.edit("spec.containers", one -> one.equals(container) ? edited : one)
        .edit(
            "spec.volumes",
            one -> one.text("name").equals(ETCD_DATA) ? one.with("hostPath.path", directory) : one);
  }
}
