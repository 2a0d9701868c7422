package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.apiserver.LoneServer;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.table.PodSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The kubelet of the node w1, with an API server, a {@link FakeRuntime} and a clock that the test
 * advances. Times in logs are seconds since the kubelet was ready.
 */
final class TestNode {
  /** The clock and the connection of one kubelet, which end with it. */
  private final class Connection implements Timers, ApiClient {
    private boolean ended;

    private void unlessEnded(Runnable task) {
      if (!ended) {
        task.run();
      }
    }

    @Override
    public long dateNanos() {
      return api.dateNanos();
    }

    @Override
    public long monotonicNanos() {
      return api.monotonicNanos();
    }

    @Override
    public Runnable after(long delayNanos, Runnable task) {
      return api.after(delayNanos, () -> unlessEnded(task));
    }

    @Override
    public void send(ApiRequest request, Consumer<ApiResult> result) {
      requests.add(Map.entry(seconds(), request));
      if (offline) {
        after(0, () -> result.accept(new ApiError(503, "", "offline").result()));
      } else {
        api.send(request, response -> unlessEnded(() -> result.accept(response)));
      }
    }

    @Override
    public void watch(ObjectFilter filter, Watcher watcher) {
      api.watch(
          filter,
          new Watcher() {
            @Override
            public void listed(List<Tree> objects) {
              watcher.listed(objects);
            }

            @Override
            public void changed(WatchEvent event) {
              unlessEnded(() -> watcher.changed(event));
            }

            @Override
            public void broken() {
              watcher.broken();
            }
          });
    }

    @Override
    public void whenUsed(ApiKind kind, Runnable task) {
      api.whenUsed(kind, task);
    }
  }

  final LoneServer api = new LoneServer(List.of());
  final FakeRuntime runtime = new FakeRuntime(api, this::seconds);
  final ServiceRoutes routes = new ServiceRoutes("w1");

  /** Whether the kubelet's requests fail. */
  boolean offline;

  private final List<Map.Entry<Long, ApiRequest>> requests = new ArrayList<>();
  private Connection process = new Connection();
  private Kubelet kubelet;
  private long originNanos;

  /** Starts a node with 2 CPUs, 1124 MiB of memory and room for 4 pods. */
  TestNode() {
    create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}");
    create(
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt}, data: {ca.crt:"
            + " root}}");
    restartKubelet();
    pass(1);
    patchNode("{spec: {podCIDR: 10.244.1.0/24, podCIDRs: [10.244.1.0/24], taints: null}}");
    pass(1);
    originNanos = api.monotonicNanos();
    requests.clear();
  }

  private static Tree description(String memory) {
    return Yaml.tree(
        """
        {apiVersion: v1, kind: Node, metadata: {name: w1, labels: {disk: ssd}}, status: {
          capacity: {cpu: "2", memory: %s, pods: "4", ephemeral-storage: 1Gi},
          addresses: [{type: InternalIP, address: 192.168.0.1}]}}
        """
            .formatted(memory));
  }

  private long seconds() {
    return Math.round((api.monotonicNanos() - originNanos) / 1e9);
  }

  void stopKubelet() {
    process.ended = true;
  }

  void restartKubelet() {
    stopKubelet();
    process = new Connection();
    kubelet =
        new Kubelet(
            description("1124Mi"), process, process, new SplittableRandom(1), runtime, routes);
  }

  void resize(String memory) {
    kubelet.resize(description(memory));
  }

  TestNode pass(long seconds) {
    api.pass(seconds);
    return this;
  }

  void create(String yaml) {
    Tree object = Yaml.tree(yaml);
    boolean namespaced = ApiKind.of(object).orElseThrow().isNamespaced();
    api.create(namespaced ? object.withDefault("metadata.namespace", "default") : object);
  }

  /** Creates the pod {@code p}. */
  TestNode run(String spec) {
    return run("name: p", spec);
  }

  /** Creates a pod on the node, from the fields of its metadata and of its spec. */
  TestNode run(String metadata, String spec) {
    create(
        "{apiVersion: v1, kind: Pod, metadata: {%s}, spec: {nodeName: w1, %s}}"
            .formatted(metadata, spec));
    return this;
  }

  /** Creates the pod {@code p} with the container {@code app}, from the fields of that. */
  TestNode runContainer(String fields) {
    return run("containers: [{name: app, " + fields + "}]");
  }

  Tree pod() {
    return pod("p");
  }

  /** Returns a pod; empty if it is gone. */
  Tree pod(String name) {
    return api.objects().find(ApiKind.POD, "default", name).orElse(Tree.EMPTY);
  }

  /** Returns the status of the first container of {@code p}. */
  Tree container() {
    return pod().trees("status.containerStatuses").getFirst();
  }

  Tree node() {
    return api.objects().find(ApiKind.NODE, "", "w1").orElse(Tree.EMPTY);
  }

  private static ApiRequest patch(ApiKind kind, Tree object, String patch) {
    return ApiRequest.patch(kind, object, Yaml.tree(patch))
        .with("patchType", "strategic")
        .at(patch.startsWith("{status") ? "status" : "");
  }

  TestNode patchPod(String patch) {
    api.must(patch(ApiKind.POD, pod(), patch));
    return this;
  }

  TestNode patchNode(String patch) {
    api.must(patch(ApiKind.NODE, node(), patch));
    return this;
  }

  TestNode delete(int graceSeconds) {
    api.must(
        ApiRequest.delete(ApiKind.POD, pod()).withBodyField("gracePeriodSeconds", graceSeconds));
    return this;
  }

  /** Returns the pulls, starts and stops so far. */
  String log() {
    return String.join(", ", runtime.log);
  }

  private Stream<Map.Entry<Long, ApiRequest>> sent(ApiKind kind) {
    return requests.stream().filter(one -> one.getValue().kind() == kind);
  }

  /** Returns when the kubelet has sent requests about a kind. */
  List<Long> requestTimes(ApiKind kind) {
    return sent(kind).map(Map.Entry::getKey).toList();
  }

  /** Returns the kubelet's events whose reason matches, as type, reason and message. */
  List<String> events(String reasons) {
    return sent(ApiKind.EVENT)
        .map(one -> one.getValue().tree())
        .filter(event -> event.text("reason").matches(reasons))
        .map(event ->
            "%s %s: %s"
                .formatted(
                    event.text("type"),
                    event.text("reason"),
                    event
                        .text("message")
                        .replace("(" + event.text("involvedObject.uid") + ")", "(UID)")))
        .toList();
  }

  /**
   * Returns each change of what kubectl shows of a pod: when, its status, and a plus if it is
   * ready.
   */
  String shown() {
    var changes = new ArrayList<String>();
    String last = "";
    for (var one : sent(ApiKind.POD).toList()) {
      Tree pod = one.getValue().tree();
      String now =
          one.getValue().verb() == ApiRequest.Verb.DELETE
              ? "gone"
              : PodSummary.of(pod).status() + (Pods.isReady(pod) ? "+" : "");
      if (!now.equals(last)) {
        changes.add(one.getKey() + " " + now);
      }
      last = now;
    }
    return String.join(", ", changes);
  }

  /** Returns a condition of an object as status, reason and message. */
  static String condition(Tree object, String type) {
    Tree found = Conditions.find(object, type);
    return String.join(" ", found.text("status"), found.text("reason"), found.text("message"))
        .strip();
  }
}
