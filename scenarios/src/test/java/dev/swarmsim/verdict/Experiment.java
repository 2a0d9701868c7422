package dev.swarmsim.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A drawn scenario that passes: a workload, one event, and expectations that the event does not
 * break. Most are upper bounds, which also hold if nothing happens.
 *
 * @param steps those with a fixed time, by their second, as the testkit's {@code inject} takes them
 * @param bound a condition that holds throughout
 */
record Experiment(
    boolean kubernetes, int managers, SortedMap<Integer, String> steps, String bound, String text) {
  static final String STACK =
      "services: {web: {image: 'nginx:1', ports: ['8080:80'], deploy: {replicas: 3}}}";

  static Experiment draw(long seed) {
    var random = new SplittableRandom(seed);
    boolean kubernetes = random.nextInt(3) == 0;
    boolean stack = !kubernetes && random.nextBoolean();
    String name = stack ? "shop_web" : "web";
    int managers = random.nextBoolean() ? 1 : 3;
    var steps = new TreeMap<Integer, String>();
    if (kubernetes) {
      steps.put(10, "kubectl: create deployment web --replicas 3 --image nginx:1");
      steps.put(11, "kubectl: create service nodeport web --tcp 80:80 --node-port 30080");
      steps.put(25, "kubectl: get nodes, lacks: NotReady");
    } else {
      steps.put(
          10,
          stack
              ? "docker: stack deploy --detach -c shop.yml shop"
              : "docker: service create -d --name web --replicas 3 -p 8080:80 nginx:1");
      steps.put(25, "docker: node ls, lacks: Down");
    }
    boolean fault = random.nextBoolean();
    int second = random.nextInt(30, 40);
    steps.put(
        second,
        fault
            ? pick(random, List.of("crash: w1", "isolate: w1", "shutdown: w1"))
            : pick(random, changes(kubernetes, name)));
    String bound =
        pick(
            random,
            List.of(
                "running(%s) <= 9".formatted(name),
                "ready(%s) <= 9".formatted(name),
                "answers(%d) <= 6".formatted(kubernetes ? 30080 : 8080)));

    var lines = new ArrayList<String>();
    lines.add("scenario: 1\nname: drawn\nseed: " + seed + "\nnetwork: {wire: direct}\nends: 9m");
    lines.add(
        "cluster: {orchestrator: %s, managers: %d, workers: 3}"
            .formatted(kubernetes ? "kubernetes" : "swarm", managers));
    lines.add("files: {shop.yml: \"" + STACK + "\"}\nsteps:");
    steps.forEach((at, step) ->
        lines.add("  - {at: %ds, %s%s}".formatted(at, at == second ? "id: event, " : "", step)));
    var forms =
        new ArrayList<>(
            List.of(
                "always:\n    - {from: 20s, that: \"%s\"}",
                "always:\n    - {from: event, that: \"%s\"}",
                "never:\n    - {from: event, that: \"not (%s)\"}",
                "at:\n    - {time: event, that: \"%s\"}",
                "eventually:\n    - {after: event, within: 2s, that: \"%s\"}",
                "settles:\n    - {after: event, within: 2s, that: \"%s\"}"));
    if (fault && random.nextBoolean()) {
      lines.add("  - {when: \"node(w1) != ready\", id: back, restart: w1}");
      forms.add("always:\n    - {from: event, to: back, that: \"%s\"}");
      forms.add("always:\n    - {from: back, that: \"%s\"}");
      forms.add("eventually:\n    - {after: back, within: 2s, that: \"%s\"}");
    }
    lines.add("expect:\n  " + pick(random, forms).formatted(bound) + "\n");
    return new Experiment(kubernetes, managers, steps, bound, String.join("\n", lines));
  }

  private static List<String> changes(boolean kubernetes, String name) {
    return kubernetes
        ? List.of(
            "kubectl: set image deployment/web nginx=nginx:2",
            "kubectl: scale deployment web --replicas 5",
            "kubectl: rollout restart deployment web")
        : List.of(
            "docker: service update -d --update-order start-first --update-delay 20s --image"
                + " nginx:2 "
                + name,
            "docker: service scale -d " + name + "=5",
            "docker: node update --availability drain w1");
  }

  static <T> T pick(RandomGenerator random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
