package dev.swarmsim.simulator.kube.plugin;

import static dev.swarmsim.simulator.run.metrics.Exposition.label;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.run.metrics.Exposition;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Writes some metrics of etcd ({@code server/etcdserver/metrics.go}) and of kube-state-metrics
 * ({@code docs/metrics}), with their names, types and labels.
 *
 * <p>One endpoint serves all members, so etcd's have an additional label {@code node}. The others
 * describe the committed objects, even if no API server could deliver them now.
 */
record KubeMetrics(KubeSoftware cluster, Exposition out) {
  private static final List<String> PHASES =
      List.of("Pending", "Running", "Succeeded", "Failed", "Unknown");
  private static final List<String> STATUSES = List.of("true", "false", "unknown");

  void write() {
    etcd(
        "has_leader",
        "Whether the member knows a leader.",
        raft -> raft.leader().isPresent() ? 1 : 0);
    etcd(
        "is_leader",
        "Whether the member is the leader.",
        raft -> raft.role() == Effect.Role.LEADER ? 1 : 0);
    // Despite their names, etcd declares these as gauges, and sets them to the indexes.
    etcd("proposals_committed_total", "The member's commit index.", RaftNode::commitIndex);
    etcd(
        "proposals_applied_total",
        "The member's applied index.",
        raft -> raft.log().appliedIndex());
    nodes();
    deployments("spec_replicas", "Desired pods of a deployment.", "spec.replicas");
    deployments(
        "status_replicas_available", "Available pods of a deployment.", "status.availableReplicas");
    phases();
    restarts();
  }

  private void etcd(String suffix, String help, ToLongFunction<RaftNode> value) {
    String name = "etcd_server_" + suffix;
    out.family(name, "gauge", help);
    for (String node : cluster.liveMembers()) {
      out.line(
          name,
          label("node", node),
          (double) value.applyAsLong(cluster.node(node).etcd().orElseThrow().raft()));
    }
  }

  private void nodes() {
    String name = "kube_node_status_condition";
    out.family(name, "gauge", "1 for the status that a condition of a node has.");
    for (Tree node : cluster.objects().all(ApiKind.NODE)) {
      for (Tree condition : node.trees("status.conditions")) {
        for (String status : STATUSES) {
          out.line(
              name,
              String.join(
                  ",",
                  label("node", node.name()),
                  label("condition", condition.text("type")),
                  label("status", status)),
              status.equalsIgnoreCase(condition.text("status")) ? 1 : 0);
        }
      }
    }
    String cordoned = "kube_node_spec_unschedulable";
    out.family(cordoned, "gauge", "Whether a node is cordoned.");
    for (Tree node : cluster.objects().all(ApiKind.NODE)) {
      out.line(cordoned, label("node", node.name()), node.flag("spec.unschedulable") ? 1 : 0);
    }
  }

  private void deployments(String suffix, String help, String path) {
    String name = "kube_deployment_" + suffix;
    out.family(name, "gauge", help);
    for (Tree deployment : cluster.objects().all(ApiKind.DEPLOYMENT)) {
      out.line(
          name,
          label("namespace", deployment.namespace()) + "," + label("deployment", deployment.name()),
          deployment.count(path));
    }
  }

  private void phases() {
    String name = "kube_pod_status_phase";
    out.family(name, "gauge", "1 for the phase that a pod is in.");
    for (Tree pod : cluster.objects().all(ApiKind.POD)) {
      for (String phase : PHASES) {
        out.line(name, labels(pod, label("phase", phase)), phase.equals(Pods.phase(pod)) ? 1 : 0);
      }
    }
  }

  private void restarts() {
    String name = "kube_pod_container_status_restarts_total";
    out.family(name, "counter", "Restarts of a container.");
    for (Tree pod : cluster.objects().all(ApiKind.POD)) {
      for (Tree status : pod.trees("status.containerStatuses")) {
        out.line(
            name,
            labels(pod, label("container", status.text("name"))),
            status.count("restartCount"));
      }
    }
  }

  private static String labels(Tree pod, String last) {
    return String.join(
        ",",
        label("namespace", pod.namespace()),
        label("pod", pod.name()),
        label("uid", pod.uid()),
        last);
  }
}
