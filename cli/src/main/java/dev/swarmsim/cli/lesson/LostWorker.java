package dev.swarmsim.cli.lesson;

import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.scenario.expression.Facts.NodeState;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Lesson on how Swarm replaces a lost worker's tasks, and what the operator has to do. */
final class LostWorker {
  /** Suggested follow-up commands. */
  static final List<Lesson.Next> NEXT =
      List.of(
          new Lesson.Next(
              "run scenarios/worker-returns.yaml", "the same as a scenario, with checks"),
          new Lesson.Next(
              "explain scenarios/worker-lost.yaml web", "why each task of a service came about"),
          new Lesson.Next(
              "run scenarios/pending-for-memory.yaml", "what if the others have no room"));

  private static final String SERVICE = "web";
  private static final int REPLICAS = 6;
  private static final String LIST =
      "service ps "
          + SERVICE
          + " --format 'table {{.Name}}\\t{{.Node}}\\t{{.DesiredState}}\\t{{.CurrentState}}'";

  /** The worker that crashes and restarts. */
  private String lost = "";

  List<LessonStep> steps() {
    return List.of(
        new LessonStep("A wish becomes tasks", this::createService),
        new LessonStep("A worker is lost", this::loss),
        new LessonStep("It returns, and gets nothing", this::comeback),
        new LessonStep("Spread again", this::spread),
        new LessonStep("Switched off on purpose", this::drain),
        new LessonStep("What to remember", LostWorker::lesson));
  }

  private void createService(Scene scene) {
    scene.advance(10);
    scene.say(
        "A service is a wish: "
            + REPLICAS
            + " containers of nginx. The leader makes a task for each, and each task goes to the"
            + " worker that has the fewest of them.");
    scene.docker(
        scene.leader(),
        "service create --name web --replicas "
            + REPLICAS
            + " --constraint node.role==worker nginx");
    scene.skipLog();
    scene.picture();
  }

  private void loss(Scene scene) {
    NodeView worker = busiest(scene);
    lost = worker.name();
    scene.say(
        lost
            + " loses power, and "
            + String.join(" and ", worker.running())
            + " with it. Nobody tells the leader. Workers report every 5 seconds, and one that has"
            + " been silent for 15 is called Down.");
    scene.stage().crash(List.of(lost));
    double seconds = scene.waitUntil(() -> scene.facts().node(lost) == NodeState.DOWN);
    double more = scene.waitUntil(() -> scene.running(SERVICE) == REPLICAS);
    // The status reports of the new containers take a little time to reach the leader.
    scene.advance(1);
    scene.printLog();
    scene.say(
        String.format(
            Locale.ROOT,
            "Down after %.1f seconds, whole again %.1f seconds later: a replacement waits 5 seconds"
                + " before it starts, in case what failed fails again at once.",
            seconds,
            more));
    scene.picture();
    scene.docker(scene.leader(), LIST);
    scene.say(
        "A task never moves. The lost ones stay in the list: they are to be shut down, and Running"
            + " is the last that was heard of them. New tasks have taken their places.");
  }

  private void comeback(Scene scene) {
    scene.say(
        lost
            + " has its power back and reports. Its old tasks are not wanted any more, and it is"
            + " given no new ones: "
            + REPLICAS
            + " are wished for, "
            + REPLICAS
            + " run, and Swarm does not touch what runs.");
    scene.stage().restart(List.of(lost));
    scene.waitUntil(() -> scene.facts().node(lost) == NodeState.READY);
    scene.advance(30);
    scene.printLog();
    scene.picture();
  }

  private void spread(Scene scene) {
    scene.say(
        "To use "
            + lost
            + " again, tasks must be made anew. A forced update replaces them one by one, and each"
            + " new one goes where the fewest are.");
    scene.docker(scene.leader(), "service update --force --quiet web");
    scene.skipLog();
    scene.picture();
  }

  private void drain(Scene scene) {
    String name = busiest(scene).name();
    scene.say(
        "Who wants to switch "
            + name
            + " off drains it first. Then nobody has to find out, and nothing waits.");
    scene.docker(scene.leader(), "node update --availability drain " + name);
    double seconds =
        scene.waitUntil(
            () -> scene.node(name).running().isEmpty() && scene.running(SERVICE) == REPLICAS);
    scene.advance(1);
    scene.printLog();
    scene.say(
        String.format(
            Locale.ROOT, "Whole again after %.1f seconds, and %s is free:", seconds, name));
    scene.picture();
    scene.docker(scene.leader(), "node ls");
    scene.say("`docker node update --availability active " + name + "` lets it take tasks again.");
  }

  /** Returns the first of the workers with the most tasks. */
  private static NodeView busiest(Scene scene) {
    return scene.workers().stream()
        .sorted(Comparator.comparingInt(node -> -node.running().size()))
        .findFirst()
        .orElseThrow();
  }

  private static void lesson(Scene scene) {
    Screen screen = scene.screen();
    screen.blank();
    screen.point(
        "1. A lost worker's tasks run elsewhere some 20 seconds later. Leave room for them on the"
            + " others, or they wait.");
    screen.point(
        "2. Swarm never rebalances by itself. `docker service update --force` does, and restarts"
            + " every task for it.");
    screen.point("3. Drain a node before you switch it off.");
    screen.point(
        "4. Who replaces tasks is the leader. Without a majority of managers nobody does: see"
            + " `demo quorum-loss`.");
  }
}
