package dev.swarmsim.cli.lesson;

import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.scenario.expression.Facts.NodeState;
import java.util.List;

/** Lesson on recovering a swarm from one manager after permanent quorum loss. */
final class ForceNewCluster {
  /** Suggested follow-up commands. */
  static final List<Lesson.Next> NEXT =
      List.of(
          new Lesson.Next(
              "run scenarios/force-new-cluster.yaml", "the same as a scenario, with checks"),
          new Lesson.Next(
              "run scenarios/replace-a-manager.yaml",
              "how to replace one while there is a majority"),
          new Lesson.Next("demo quorum-loss", "what happens if the lost managers do return"));

  private static final String SERVICE = "web";
  private static final int REPLICAS = 6;

  /** The initial leader, which never fails. */
  private String survivor = "";

  private List<String> lost = List.of();

  List<LessonStep> steps() {
    return List.of(
        new LessonStep("Two of three managers are lost for good", this::loss),
        new LessonStep("A new swarm out of one copy", this::force),
        new LessonStep("Three managers again", this::promote),
        new LessonStep("A lost manager turns up", this::turnUp),
        new LessonStep("What to remember", ForceNewCluster::lesson));
  }

  private void loss(Scene scene) {
    survivor = scene.leader();
    lost =
        scene.managers().stream()
            .map(NodeView::name)
            .filter(name -> !name.equals(survivor))
            .toList();
    scene.advance(10);
    scene.say("Three managers, and a service on the workers:");
    scene.docker(
        survivor, "service create --name web --replicas 6 --constraint node.role==worker nginx");
    scene.skipLog();
    scene.say(
        "Then "
            + String.join(" and ", lost)
            + " are lost, with their disks. "
            + survivor
            + " hears no majority any more and gives up its office.");
    scene.stage().crash(lost);
    scene.waitUntil(() -> scene.facts().leader().isEmpty());
    scene.advance(20);
    scene.printLog();
    scene.picture();
    scene.docker(survivor, "service scale web=8");
    scene.arithmetic();
    scene.say(
        "Waiting helps if the two return. If not, they count all the same: only a leader could"
            + " strike them off the list, and without them there is none.");
  }

  private void force(Scene scene) {
    scene.say(
        "One command does without votes. "
            + survivor
            + " declares its own copy to be the swarm, with itself as the only manager:");
    scene.docker(survivor, "swarm init --force-new-cluster");
    scene.waitUntil(
        () ->
            scene.workers().stream()
                .allMatch(node -> scene.facts().node(node.name()) == NodeState.READY));
    scene.waitUntil(() -> scene.running(SERVICE) == REPLICAS);
    scene.skipLog();
    scene.say(
        "The workers find it within a minute; services, secrets and tokens are as they were.");
    scene.docker(survivor, "node ls");
    scene.picture();
    scene.arithmetic();
    scene.say(
        "The price: what the lost managers knew and "
            + survivor
            + " did not is gone, even if it was confirmed.");
  }

  private void promote(Scene scene) {
    List<String> selection = scene.workers().stream().map(NodeView::name).limit(2).toList();
    scene.say(
        "One manager is no place to stay: its loss would be the end. The lost ones are struck off,"
            + " and two workers become managers.");
    scene.waitUntil(
        () -> lost.stream().allMatch(name -> scene.facts().node(name) == NodeState.DOWN));
    scene.docker(survivor, "node rm " + String.join(" ", lost));
    scene.docker(survivor, "node promote " + String.join(" ", selection));
    scene.waitUntil(
        () -> scene.workers().stream().mapToInt(node -> node.running().size()).sum() == REPLICAS);
    scene.skipLog();
    scene.docker(survivor, "node ls");
    scene.picture();
    scene.arithmetic();
    scene.say("web is to run on workers only, so its tasks have left the new managers.");
  }

  private void turnUp(Scene scene) {
    String found = lost.getFirst();
    scene.advance(5);
    scene.skipLog();
    scene.say(
        found
            + " turns up, disk and all, and somebody starts it. It still believes in the old swarm"
            + " of three and asks for votes that nobody gives.");
    scene.stage().restart(List.of(found));
    scene.advance(30);
    scene.printLog();
    scene.docker(found, "node ls");
    scene.say("It has to forget the old swarm, and joins the new one as a new node:");
    scene.docker(found, "swarm leave --force");
    String token = scene.docker(survivor, "swarm join-token -q worker").stdout().strip();
    scene.docker(found, "swarm join --token " + token + " " + survivor + ":2377");
    scene.advance(2);
    scene.skipLog();
    scene.docker(survivor, "node ls");
  }

  private static void lesson(Scene scene) {
    Screen screen = scene.screen();
    screen.blank();
    screen.point(
        "1. Bring lost managers back if you can: then nothing is lost. Force a new cluster only if"
            + " they are gone for good.");
    screen.point("2. Type it on one manager alone. On another it would make another swarm.");
    screen.point("3. Then have three managers again before anything else.");
    screen.point("4. A lost manager that turns up has to leave, with --force, before it can join.");
  }
}
