package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.table.PodSummary;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.diagram.PodNames;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.run.cluster.NodeInspector;
import dev.swarmsim.simulator.run.inspect.NodePage;
import dev.swarmsim.simulator.run.inspect.NodeReport;
import dev.swarmsim.simulator.run.inspect.PageText;
import dev.swarmsim.simulator.run.inspect.PageTree;
import dev.swarmsim.simulator.run.inspect.RaftPage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the report of one machine of Kubernetes, as text and as a tree. */
final class KubeInspector {
  private final KubeNode node;
  private final NodePage page;
  private final PageText text;
  private final Map<String, Object> tree;

  KubeInspector(KubeView view, String name, long originNanos) {
    // Rejects an unknown name.
    this.node = view.software().node(view.software().infrastructure().machine(name).name());
    this.page =
        new NodeInspector(view, originNanos)
            .page(
                name,
                node.startedEtcd().map(EtcdMember::raft),
                node.host().containers().standalone().all().stream()
                    .map(StandaloneContainer::container)
                    .toList());
    String role = view.role(name);
    this.text = new PageText(page, role);
    this.tree = PageTree.of(page);
    tree.put("role", role);
  }

  NodePage page() {
    return page;
  }

  NodeReport report() {
    text.heading("processes");
    tree.put("processes", node.programs().stream().map(this::process).toList());
    text.member("etcd");
    node.startedEtcd().ifPresent(this::store);
    if (node.host().machine().process(KubeNode.KUBELET).isPresent()) {
      kubelet();
    }
    return new NodeReport(text.finish(), tree);
  }

  private Map<String, Object> process(String program) {
    String state = state(program);
    boolean leads =
        program.equals(KubeNode.ETCD)
            ? page.raft().filter(RaftPage::office).isPresent()
            : node.leading().contains(program);
    text.fact("%-23s".formatted(program), state + (leads ? ", leader" : ""));
    return new JsonObject().put("name", program).put("state", state).put("leader", leads).build();
  }

  private String state(String program) {
    if (node.host().machine().process(program).isEmpty()) {
      return "down";
    } else if (!node.isLive(program)) {
      return "paused";
    }
    return program.equals(KubeNode.ETCD) && node.startedEtcd().isEmpty() ? "failed" : "running";
  }

  private void store(EtcdMember member) {
    var objects = new MemberObjects(member);
    SortedMap<String, Integer> kinds = objects.counts();
    var pods = new TreeMap<String, Integer>();
    objects
        .all(ApiKind.POD)
        .forEach(pod -> pods.merge(PodSummary.of(pod).status(), 1, Integer::sum));
    long revision = member.store().revision();
    text.heading("store");
    text.fact("revision", Long.toString(revision));
    text.fact("objects", PageText.counts(kinds));
    text.fact("pods", PageText.counts(pods));
    tree.put(
        "store",
        new JsonObject().put("revision", revision).put("objects", kinds).put("pods", pods).build());
  }

  /** Adds the pods as the kubelet last received them, which may differ from every store. */
  private void kubelet() {
    text.heading("kubelet");
    List<Tree> pods =
        node.host().routes().objects().unsorted(ApiKind.POD).stream()
            .sorted(Comparator.comparing(Tree::key))
            .toList();
    text.fact("pods", Integer.toString(pods.size()));
    tree.put("kubelet", Map.of("pods", pods.stream().map(this::pod).toList()));
  }

  private Map<String, Object> pod(Tree pod) {
    Optional<PodHost.Sandbox> sandbox = node.host().sandbox(pod.uid());
    String status = PodSummary.of(pod).status();
    String address = sandbox.map(PodHost.Sandbox::address).orElse("");
    int running = sandbox.map(one -> one.running().size()).orElse(0);
    text.fact(
        PodNames.qualified(pod.namespace(), pod.name()),
        "%s, %s, running containers: %d"
            .formatted(status, address.isEmpty() ? "no address" : address, running));
    return new JsonObject()
        .put("namespace", pod.namespace())
        .put("name", pod.name())
        .put("status", status)
        .put("address", address)
        .put("runningContainers", running)
        .build();
  }
}
