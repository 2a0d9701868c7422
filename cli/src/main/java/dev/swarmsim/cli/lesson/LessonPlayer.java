package dev.swarmsim.cli.lesson;

import java.util.List;

/** Plays the steps of a lesson with pauses between them. */
public final class LessonPlayer {
  private final Screen screen;
  private final Pauses pauses;

  /**
   * @param screen where the steps are shown
   * @param pauses waits between the steps
   */
  public LessonPlayer(Screen screen, Pauses pauses) {
    this.screen = screen;
    this.pauses = pauses;
  }

  /**
   * Plays the steps in order.
   *
   * @return true if the lesson finished, false after Ctrl-C
   */
  public boolean play(List<LessonStep> steps, Scene scene) {
    for (int i = 0; i < steps.size(); i++) {
      LessonStep step = steps.get(i);
      screen.heading((i + 1) + "/" + steps.size(), step.title(), scene.stage().nowNanos());
      step.act().accept(scene);
      screen.blank();
      boolean last = i + 1 == steps.size();
      if (!last && !pauses.await()) {
        return false;
      }
    }
    return true;
  }
}
