package dev.swarmsim.cli.lesson;

import java.util.List;
import java.util.Locale;

/**
 * Lesson on leader election. The first leader crashes and returns as a follower; the second is
 * paused, and resumes after its successor is elected.
 */
final class LeaderElection {
  /** Suggested follow-up commands. */
  static final List<Lesson.Next> NEXT =
      List.of(
          new Lesson.Next(
              "explain scenarios/leader-crash.yaml elections", "any run tells who voted, and why"),
          new Lesson.Next(
              "run scenarios/leader-in-the-minority.yaml", "a leader is cut off from the majority"),
          new Lesson.Next("demo quorum-loss", "what if there is no majority left to vote"));

  /** The first leader, which crashes. */
  private String first = "";

  /** The second leader, which is paused. */
  private String second = "";

  List<LessonStep> steps() {
    return List.of(
        new LessonStep("One leads, the others listen", this::healthy),
        new LessonStep("The leader is lost", this::loss),
        new LessonStep("It returns, and follows", this::comeback),
        new LessonStep("Two leaders at once", this::freeze),
        new LessonStep("What to remember", LeaderElection::lesson));
  }

  private void healthy(Scene scene) {
    first = scene.leader();
    scene.advance(10);
    scene.skipLog();
    scene.say(
        first
            + " leads these managers. Every second it sends the others a heartbeat. A manager that"
            + " hears none for some time stands for election. How long it waits it draws by lot,"
            + " from 10 to 20 seconds, so that two seldom stand at once.");
    scene.picture();
    scene.say(
        "Elections are counted; the number is called the term. Each manager has one vote in a term,"
            + " and more than half of all are needed to win.");
  }

  private void loss(Scene scene) {
    scene.say(
        first + " loses power. The others are not told. They only hear nothing from it any more.");
    scene.stage().crash(List.of(first));
    double seconds = scene.waitUntil(() -> leadsInsteadOf(first, scene));
    second = scene.leader();
    scene.printLog();
    scene.say(
        String.format(
            Locale.ROOT,
            "For %.1f seconds the swarm took no orders. Why is it %s that leads now?",
            seconds,
            second));
    scene.screen().account(scene.elections());
    scene.picture();
    scene.say(
        "A vote goes to the first that asks for it, if its log is as complete as the voter's. What"
            + " a majority has written down is therefore known to whoever wins: nothing that was"
            + " confirmed is lost.");
  }

  private void comeback(Scene scene) {
    scene.say(
        first
            + " has its power back. It knows only the old term, in which it led. The first"
            + " heartbeat tells it that there is a newer one, and it follows.");
    scene.stage().restart(List.of(first));
    scene.waitUntil(() -> scene.node(first).term() == scene.node(second).term());
    scene.advance(1);
    scene.printLog();
    scene.picture();
  }

  private void freeze(Scene scene) {
    scene.say(
        second
            + " stands still now, as a virtual machine does while it is moved. It is not dead: it"
            + " will go on where it stopped. But it is as silent as a dead one, so it is"
            + " replaced.");
    scene.stage().faults().pause(List.of(second));
    scene.waitUntil(() -> leadsInsteadOf(second, scene));
    String third = scene.leader();
    scene.printLog();
    scene.say(
        "Now " + second + " goes on. At this moment two managers hold themselves for leader:");
    scene.stage().faults().resume(List.of(second));
    scene.picture();
    scene.say(
        "It does no harm. What "
            + second
            + " says carries its old term, and nobody obeys an old term; the answers tell it of the"
            + " new one. A second later only "
            + third
            + " leads:");
    scene.advance(1);
    scene.printLog();
    scene.picture();
  }

  private static boolean leadsInsteadOf(String old, Scene scene) {
    return scene.facts().leader().filter(leader -> !leader.equals(old)).isPresent();
  }

  private static void lesson(Scene scene) {
    Screen screen = scene.screen();
    screen.blank();
    screen.point(
        "1. Without a leader no order is taken. That lasts 10 to 20 seconds, and longer if votes"
            + " are split. Containers run on.");
    screen.point(
        "2. A term has one leader at most: any two majorities share a manager, and that one votes"
            + " once.");
    screen.point(
        "3. A leader that was away gives up its office as soon as it hears of a newer term.");
    screen.point(
        "4. What was confirmed is kept. What was asked for and not confirmed may be lost with the"
            + " old leader.");
  }
}
