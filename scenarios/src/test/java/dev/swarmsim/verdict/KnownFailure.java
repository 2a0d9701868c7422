package dev.swarmsim.verdict;

import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A drawn scenario that fails because of one kind of step, among steps that do no harm.
 *
 * @param cause a text that only the causing steps contain
 * @param losesQuorum whether the cause takes the quorum of several managers
 */
record KnownFailure(String text, String cause, boolean losesQuorum) {
  private static final String CREATE = "docker: service create -d --name web --replicas 3 ";
  private static final String ONE_PER_WORKER =
      CREATE + "--constraint node.role==worker --replicas-max-per-node 1 app:1";
  private static final String CHECKED =
      CREATE
          + "--update-parallelism 0 --health-cmd true --health-interval 3s --health-retries 2"
          + " app:1";
  private static final String APPLY = "kubectl: apply -f web.yaml";
  private static final String READY = "always: [{from: 40s, that: \"ready(web) >= 1\"}]";
  private static final String WHOLE =
      "settles: [{after: 40s, within: 50s, that: \"running(web) == 3\"}]";
  private static final String UPDATED = "at: [{time: 2m, that: \"updated(web) == 3\"}]";
  private static final String WRITABLE = "at: [{time: 90s, that: writable}]";

  /** A deployment with a readiness probe, whose pods keep apart. */
  private static final String MANIFEST =
      """
      files:
        web.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: web}
          spec:
            replicas: 3
            selector: {matchLabels: {app: web}}
            template:
              metadata: {labels: {app: web}}
              spec:
                affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
                containers: [{name: app, image: "app:1", readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 3}}]
      """;

  private record Plot(int managers, String setup, List<String> steps, String cause, String expect) {
    Plot(int managers, String setup, String step, String cause, String expect) {
      this(managers, setup, List.of(step), cause, expect);
    }
  }

  private static final List<Plot> COMMANDS =
      List.of(
          new Plot(
              1, CHECKED, "docker: service update -d --image app:sick web", "app:sick web", READY),
          new Plot(
              3,
              CHECKED,
              "docker: service update -d --image app:exits web",
              "app:exits web",
              READY),
          new Plot(
              1,
              CHECKED,
              "docker: service update -d --image app:missing web",
              "app:missing web",
              READY),
          new Plot(
              1, ONE_PER_WORKER, "docker: node update --availability drain w2", "drain", WHOLE),
          new Plot(
              3,
              ONE_PER_WORKER,
              "docker: service update -d --constraint-add node.hostname==w1 web",
              "constraint-add",
              WHOLE),
          new Plot(
              1,
              ONE_PER_WORKER,
              "docker: service update -d --update-order start-first --image app:2 web",
              "app:2",
              UPDATED),
          new Plot(
              3,
              CHECKED,
              List.of("on: m2, docker: swarm leave --force", "on: m3, docker: swarm leave --force"),
              "leave",
              WRITABLE),
          new Plot(1, APPLY, "kubectl: set image deployment/web app=app:2", "app:2", UPDATED),
          new Plot(1, APPLY, "kubectl: drain w1 --ignore-daemonsets", "drain", WHOLE),
          new Plot(1, APPLY, "kubectl: delete pods -l app=web --wait=false", "delete", READY));

  private static final List<Plot> FAULTS =
      List.of(
          new Plot(3, CHECKED, List.of("crash: m2", "crash: m3"), "crash", WRITABLE),
          new Plot(5, CHECKED, "kill: [m1, m2, m4]", "kill", WRITABLE),
          new Plot(1, ONE_PER_WORKER, "crash: w2", "crash", WHOLE),
          new Plot(3, ONE_PER_WORKER, "shutdown: w3", "shutdown", WHOLE),
          new Plot(1, CHECKED, "unhealthy: web, for: 1m", "unhealthy:", READY),
          new Plot(3, CHECKED, "die: web", "die:", READY),
          new Plot(3, CHECKED, "stall: managers", "stall", WRITABLE),
          new Plot(2, APPLY, "shutdown: cp2", "shutdown", WRITABLE),
          new Plot(1, APPLY, "crash: w1", "crash", WHOLE),
          new Plot(1, APPLY, "unhealthy: web, for: 1m", "unhealthy:", READY));

  private static final List<String> HARMLESS =
      List.of("pause: w3, for: 1s", "isolate: w1, for: 2s", "delay: w2, by: 20ms, for: 9s");
  private static final List<String> DOCKER =
      List.of(
          "docker: node ls",
          "docker: service create -d --name other nginx",
          "docker: node update --label-add a=b w1");
  private static final List<String> KUBECTL =
      List.of(
          "kubectl: get pods",
          "kubectl: create deployment other --image nginx",
          "kubectl: label node w1 a=b");

  /** Even seeds have a command as their cause. */
  static KnownFailure draw(long seed) {
    var random = new SplittableRandom(seed);
    List<Plot> plots = seed % 2 == 0 ? COMMANDS : FAULTS;
    Plot plot = plots.get(Math.floorMod(seed / 2, plots.size()));
    boolean kubernetes = plot.setup().equals(APPLY);
    var steps = new TreeMap<Integer, String>();
    for (String step :
        Stream.concat(HARMLESS.stream(), (kubernetes ? KUBECTL : DOCKER).stream()).toList()) {
      if (random.nextBoolean()) {
        steps.put(random.nextInt(11, 30), step);
      }
    }
    steps.put(10, plot.setup());
    int second = random.nextInt(42, 55);
    for (String step : plot.steps()) {
      steps.put(second++, step);
    }
    var text =
        new StringBuilder(
            """
            scenario: 1
            name: known
            seed: %d
            ends: 3m
            cluster: {orchestrator: %s, managers: %d, workers: 3}
            images:
              app:sick: {health: {unhealthy-after: %ds}}
              app:exits: {exits: {after: %ds, code: 1}}
              app:missing: {missing: true}
            %sexpect: {%s}
            steps:
            """
                .formatted(
                    seed,
                    kubernetes ? "kubernetes" : "swarm",
                    plot.managers(),
                    random.nextInt(20, 50),
                    random.nextInt(20, 50),
                    kubernetes ? MANIFEST : "",
                    plot.expect()));
    steps.forEach((at, step) -> text.append("  - {at: %ds, %s}\n".formatted(at, step)));
    return new KnownFailure(
        text.toString(),
        plot.cause(),
        plot.expect().equals(WRITABLE) && !plot.cause().equals("stall"));
  }

  /** Returns a scenario without the causing steps, which must then pass. */
  ScenarioSpec without(ScenarioSpec scenario) {
    List<Step> others =
        scenario.steps().stream()
            .filter(step -> !ScenarioWriter.step(step).contains(cause))
            .toList();
    return scenario.but().steps(others).verdict(new ExpectedVerdict.Holds()).build();
  }
}
