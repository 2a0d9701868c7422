package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A cluster to experiment with. The live page deploys a website on it before showing it.
 *
 * <p>It is the page's main cluster, since a second one would take another second to form. The main
 * cluster plays no steps, so the commands are sent as input.
 *
 * @param fragment the fragment of the page's URL
 * @param cluster the text of a scenario without steps
 * @param commands the arguments of {@code client}, which runs on {@code machine}
 * @param startSeconds the virtual time at which the website runs
 */
record FreeCluster(
    String fragment,
    String cluster,
    String client,
    String machine,
    List<String> commands,
    int startSeconds) {
  static final FreeCluster SWARM =
      new FreeCluster(
          "",
          "scenario: 1\nname: main\ncluster: {managers: 3, workers: 2}\n",
          "docker",
          "m1",
          List.of("service create -d --name site --replicas 5 -p 80:80 nginx"),
          6);

  static final FreeCluster KUBERNETES =
      new FreeCluster(
          "v=2&name=k8s-website",
          """
          scenario: 1
          name: k8s-website
          cluster: {orchestrator: kubernetes, static-pods: true, control-planes: 3, workers: 2, spare: 2}
          """,
          "kubectl",
          "cp1",
          List.of(
              "create deployment site --image nginx --replicas 5",
              "expose deployment site --port 80 --type NodePort"),
          7);

  /** Both clusters have formed by then. */
  private static final int FIRST_STEP_SECONDS = 3;

  /** Returns the cluster as a scenario that has the commands as its steps. */
  String scenario() {
    var text = new StringBuilder(cluster).append("steps:\n");
    for (int i = 0; i < commands.size(); i++) {
      text.append(
          "  - {at: %ss, on: %s, %s: %s}\n"
              .formatted(FIRST_STEP_SECONDS + i, machine, client, commands.get(i)));
    }
    return text.toString();
  }

  /** Returns what {@code site/site.js} reads. */
  Map<String, Object> json() throws ScenarioException {
    var requests = new ArrayList<List<String>>();
    commands.forEach(command -> requests.add(List.of(client + "?on=" + machine, command)));
    JsonObject preview =
        Previews.picture(
            ScenarioRunner.reader().read("main", scenario()),
            TimeUnit.SECONDS.toNanos(startSeconds));
    return new JsonObject()
        .put("fragment", fragment)
        .put("cluster", cluster)
        .put("requests", requests)
        .put("start", TimeUnit.SECONDS.toMicros(startSeconds))
        .put("preview", preview.build())
        .build();
  }
}
