package dev.swarmsim.cli.lesson;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.Stage.Printed;
import dev.swarmsim.simulator.scenario.text.VirtualTimes;
import java.util.List;
import java.util.function.Consumer;

/** Lays a lesson out in lines of 80 characters. */
public final class Screen {
  static final int WIDTH = 80;

  private static final int COMMAND_HANG = 4;

  /** Column at which the text of an explanation starts, after its time. */
  private static final int ACCOUNT_HANG = 12;

  private final Paint paint;
  private final Consumer<String> lines;

  /**
   * @param lines receives the formatted lines
   */
  public Screen(Paint paint, Consumer<String> lines) {
    this.paint = paint;
    this.lines = lines;
  }

  /** Prints the heading of a step. */
  void heading(String number, String title, long timeNanos) {
    String left = "== " + number + "  " + title + " ";
    String right = " " + VirtualTimes.clock(timeNanos) + " ==";
    int gap = Math.max(2, WIDTH - left.length() - right.length());
    lines.accept(paint.strong(left + "=".repeat(gap) + right));
  }

  void prose(String text) {
    block(WordWrap.wrap(text, WIDTH, 0));
  }

  /** Prints a list item. */
  void point(String text) {
    WordWrap.wrap(text, WIDTH, 3).forEach(lines);
  }

  void arithmetic(QuorumArithmetic arithmetic) {
    lines.accept("");
    lines.accept(paint.strong(arithmetic.sum()));
    lines.accept(paint.strong(arithmetic.consequence()));
  }

  void block(List<String> text) {
    if (!text.isEmpty()) {
      lines.accept("");
      text.forEach(lines);
    }
  }

  /** Prints an explanation in the form of {@code swarmsim explain}. */
  void account(List<String> why) {
    block(why.stream().flatMap(line -> WordWrap.wrap(line, WIDTH, ACCOUNT_HANG).stream()).toList());
  }

  void picture(List<NodeView> nodes) {
    block(new SwarmPicture(paint).draw(nodes));
  }

  /** Prints a docker command, with shell continuation lines if it is long. */
  void typed(long timeNanos, String node, String command) {
    String prompt = VirtualTimes.clock(timeNanos) + "  " + node + "  $ docker ";
    lines.accept("");
    WordWrap.wrapCommand(prompt + command, WIDTH, COMMAND_HANG)
        .forEach(line -> lines.accept(paint.typed(line)));
  }

  void printed(Printed printed) {
    Printout.lines(printed, WIDTH).forEach(lines);
  }

  void blank() {
    lines.accept("");
  }

  /** Prints the introduction of a lesson. */
  public void introduction(Lesson lesson, String seed) {
    lines.accept(paint.strong(lesson.name()) + ": " + lesson.about());
    prose(
        "All that follows is what a simulated swarm does while it is told, with seed "
            + seed
            + ". Times are virtual. Of docker's tables, columns beyond the 80th character are left"
            + " out.");
    blank();
  }

  /** Prints the suggested follow-up commands. */
  public void tryNext(String program, List<Lesson.Next> commands) {
    lines.accept("Try next:");
    for (Lesson.Next next : commands) {
      lines.accept("  " + paint.typed(program + " " + next.arguments()));
      lines.accept("      " + next.about());
    }
  }
}
