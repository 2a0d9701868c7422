package dev.swarmsim.simulator.lessons;

import java.util.List;

/** The order of the shipped lessons: a first minute, the numbered lessons, and challenges. */
public final class Course {
  /**
   * A group of lessons.
   *
   * @param lessons their names, each that of a resource {@code NAME.yaml}
   */
  public record Chapter(String title, String about, List<String> lessons) {
    public Chapter {
      lessons = List.copyOf(lessons);
    }
  }

  private static final Chapter KUBERNETES =
      new Chapter(
          "Kubernetes",
          "Its pods and services, and the same failures beside Swarm.",
          List.of(
              "pods-and-deployments",
              "empty-selector",
              "lost-worker-in-both",
              "lost-quorum-in-both",
              "bad-rollout-in-both"));

  /** It follows the other numbered lessons, so that those keep their numbers. */
  private static final Chapter REPAIRS =
      new Chapter(
          "Repair Kubernetes",
          "Its quorum is lost for good, or its data.",
          List.of("control-planes-gone", "restore-back-in-time"));

  private static final List<Chapter> CHAPTERS =
      List.of(
          new Chapter("Start here", "No knowledge of Docker is needed.", List.of("first-minute")),
          new Chapter(
              "When managers fail",
              "What stops, what keeps running, and who takes over.",
              List.of("one-manager", "leader-election", "quorum-loss", "crash-any-managers")),
          new Chapter(
              "How many, and where",
              "Even numbers, zones, broken networks, and the last resort.",
              List.of(
                  "four-managers",
                  "half-is-not-a-majority",
                  "five-in-zones",
                  "network-partition",
                  "force-new-cluster")),
          new Chapter(
              "Inside Raft",
              "The protocol by which managers agree, in milliseconds.",
              List.of("random-timeouts", "one-commit", "more-managers")),
          new Chapter(
              "Running services",
              "Lost workers, networks, updates, and a build pipeline.",
              List.of("lost-worker", "services-and-stacks", "bad-update", "commit-to-swarm")),
          KUBERNETES,
          new Chapter(
              "Find the cause",
              "You see only a symptom, and search with docker commands.",
              List.of("visitors-time-out", "database-restarts", "one-task-missing")),
          REPAIRS,
          new Chapter(
              "Challenges",
              "You decide, and a run of the simulator gives the score.",
              List.of("keep-the-shop-up", "break-it")));

  /** The names of the shipped scenarios that are exercises, from the easiest to the hardest. */
  private static final List<String> EXERCISES =
      List.of(
          "repair-dead-managers-count",
          "repair-lost-managers",
          "repair-after-the-power-cut",
          "repair-swarm-from-backup",
          "repair-k8s-after-an-edit",
          "repair-k8s-dead-member",
          "repair-k8s-lost-quorum",
          "repair-k8s-from-snapshot");

  private Course() {}

  /** Returns the names of the shipped exercises, in teaching order. */
  public static List<String> exercises() {
    return EXERCISES;
  }

  /** Returns the chapters in teaching order. */
  public static List<Chapter> chapters() {
    return CHAPTERS;
  }

  /** Returns the names of all lessons, in teaching order. */
  public static List<String> names() {
    return names(CHAPTERS);
  }

  /** Returns the names without the first minute and the challenges, which have no numbers. */
  public static List<String> numbered() {
    return names(CHAPTERS.subList(1, CHAPTERS.size() - 1));
  }

  /** Returns the numbered lessons that play on a swarm alone. */
  static List<String> ofSwarm() {
    return numbered().stream()
        .filter(name -> !KUBERNETES.lessons().contains(name) && !REPAIRS.lessons().contains(name))
        .toList();
  }

  private static List<String> names(List<Chapter> chapters) {
    return chapters.stream().flatMap(chapter -> chapter.lessons().stream()).toList();
  }
}
