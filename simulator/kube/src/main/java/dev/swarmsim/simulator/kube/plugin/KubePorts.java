package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeReplicas;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.diagram.PodNames;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.run.cluster.PublishedPort;
import java.util.List;
import java.util.TreeMap;

/** The ports that outside clients can use: those of services with a node port, and host ports. */
record KubePorts(KubeSoftware cluster) {
  List<PublishedPort> published() {
    var ports = new TreeMap<Integer, PublishedPort>();
    for (Tree service : cluster.objects().all(ApiKind.SERVICE)) {
      for (Tree port : service.trees("spec.ports")) {
        if (port.has("nodePort") && port.text("protocol").equals("TCP")) {
          // A service's port number stands for its node port. If an earlier service has that
          // number, use the node port itself.
          int number = port.count(ports.containsKey(port.count("port")) ? "nodePort" : "port");
          ports.put(number, new PublishedPort(number, drawn(service), _ -> true));
        }
      }
    }
    for (ApiKind kind : KubeReplicas.KINDS) {
      for (Tree workload : cluster.objects().all(kind)) {
        for (PodHostPort port : PodHostPort.of(workload.tree("spec.template"))) {
          if (port.protocol().equals("TCP")) {
            ports.putIfAbsent(
                port.number(),
                new PublishedPort(port.number(), drawn(workload), node -> runsOn(node, workload)));
          }
        }
      }
    }
    return List.copyOf(ports.values());
  }

  private boolean runsOn(String node, Tree workload) {
    return cluster.node(node).host().sandboxes().stream()
        .anyMatch(one -> PodHost.belongs(one.pod(), workload.key()) && one.runs());
  }

  private static String drawn(Tree object) {
    return PodNames.qualified(object.namespace(), object.name());
  }
}
