package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An empty list proves that a workload is gone exactly if the same command would have shown it
 * before its removal. The truth is a second run, which types the command at that earlier time.
 */
class EmptyListTest {
  private static final String KUBERNETES =
      """
      cluster: {orchestrator: kubernetes, managers: 1, workers: 1}
      steps:
        - {at: 5s, kubectl: create namespace shop}
        - {at: 5s, kubectl: create namespace blog}
        - {at: 6s, kubectl: create deployment web --image nginx -n shop}
        - {at: 8s, kubectl: expose deployment web --port 80 -n shop}
        - {at: 30s, kubectl: 'delete deployment,service web -n shop'}
      """;

  private static final String SWARM =
      """
      cluster: {managers: 1, workers: 1}
      files:
        stack.yml: |
          services: {web: {image: nginx, deploy: {labels: {tier: front}}}}
      steps:
        - {at: 5s, docker: stack deploy --detach -c stack.yml shop}
        - {at: 30s, docker: stack rm shop}
      """;

  @ParameterizedTest
  @CsvSource({"kubernetes, 1", "swarm, 1"})
  void emptyListPassesOnlyIfItOnceHadTheName(String orchestrator, int seed)
      throws ScenarioException {
    compare(orchestrator, seed, 15);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"kubernetes, 2", "swarm, 2"})
  void soItIsForManyCommands(String orchestrator, int seed) throws ScenarioException {
    compare(orchestrator, seed, 200);
  }

  private static void compare(String orchestrator, int seed, int commands)
      throws ScenarioException {
    var random = new Random(seed);
    boolean swarm = orchestrator.equals("swarm");
    String steps = swarm ? SWARM : KUBERNETES;
    var wrong = new ArrayList<String>();
    int shown = 0;
    for (int i = 0; i < commands; i++) {
      String command = swarm ? docker(random) : kubectl(random);
      String text = swarm ? one(random, "web", "web", "shop_web", "shop_wbe") : "web";
      String step = "  - {at: %s, %s: '%s', %s: %s}";
      String program = swarm ? "docker" : "kubectl";
      String created = steps.substring(0, steps.indexOf("  - {at: 30s"));
      String before = word(created + step.formatted("25s", program, command, "shows", text));
      String after = word(steps + step.formatted("90s", program, command, "lacks", text));
      shown += before.equals("passed") ? 1 : 0;
      if (!after.equals(before.equals("passed") ? "passed" : "undecided")) {
        wrong.add("%s, lacks %s: %s".formatted(command, text, after));
      }
    }
    assertEquals("", String.join("\n", wrong), wrong.size() + " of " + commands + " are wrong");
    assertTrue(shown > 0 && shown < commands, "both answers occur");
  }

  /** Stays outside the namespace default, whose lists can have rows. */
  private static String kubectl(Random random) {
    String kind =
        one(random, "pods", "po", "deploy", "rs", "svc", "all", "pods,svc", "sts", "jobs", "ing");
    String filter =
        one(
            random,
            "",
            "",
            " -l app=web",
            " --selector=app=web",
            " -l app",
            " -l \"app in (web,api)\"",
            " -l name=web",
            " -l app=wbe",
            " -l app=web,tier=front",
            " --field-selector metadata.name=web",
            kind.matches("all|.*,.*") ? "" : " web --ignore-not-found");
    return "get "
        + kind
        + filter
        + one(random, " -n shop", " -n shop", " --namespace=shop", " -n blog", " -n shpo")
        + one(
            random,
            "",
            " -o wide",
            " -o name",
            " -o json",
            " -o yaml",
            " -o custom-columns=N:.metadata.name");
  }

  private static String docker(Random random) {
    String list =
        one(random, "service ls", "service list", "stack services shop", "stack services shpo");
    return one(random, list, list, list, "secret ls", "config ls")
        + one(
            random,
            "",
            "",
            " --filter name=shop",
            " -f name=web",
            " --filter=label=tier",
            " -f label=tier=front",
            " -f label=tier=back",
            " -f name=blog -f name=shop_web")
        + one(random, "", "", " --format {{.Name}}", " -q");
  }

  private static String one(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String word(String text) throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader().read("list", "scenario: 1\nname: list\n" + text + "\n");
    return RunVerdict.of(scenario, ScenarioRunner.run(scenario, RunOptions.DEFAULT)).word();
  }
}
