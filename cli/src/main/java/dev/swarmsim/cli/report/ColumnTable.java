package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Tracks each manager's state and formats the lines of a {@link ColumnLog}. */
final class ColumnTable {
  private static final int TIME_WIDTH = 9;
  private static final char ABSENT = '.';

  private final List<String> columns = new ArrayList<>();
  private final Map<String, Character> roles = new TreeMap<>();
  private final Map<String, Long> terms = new TreeMap<>();
  private final Map<String, MachineState> machines = new TreeMap<>();
  private final Paint paint;
  private final Consumer<String> lines;
  private int nameWidth = 2;

  ColumnTable(List<String> managers, Paint paint, Consumer<String> lines) {
    managers.forEach(this::column);
    this.paint = paint;
    this.lines = lines;
  }

  private void column(String node) {
    columns.add(node);
    roles.put(node, ABSENT);
    nameWidth = Math.max(nameWidth, node.length());
  }

  /** Prints the legend and the table header. */
  void legend(OrchestratorProfile orchestrator) {
    lines.accept(
        "one line per change; each %s's column shows its state after the change"
            .formatted(orchestrator.words().member()));
    lines.accept("  state  L leader  F follower  C candidate  P pre-candidate");
    lines.accept("         = paused  k daemon down  x powered off  . not a member");
    lines.accept(
        "  event  + starts  x stops  ? starts election  * leads  - steps down  > new term or"
            + " leader");
    lines.accept(
        "         c commits  $ %s  ! fault starts or ends  # check broken"
            .formatted(orchestrator.client()));
    head();
  }

  private void head() {
    var names = new StringBuilder();
    columns.forEach(node -> names.append(' ').append(padded(node)));
    lines.accept(
        paint.faint(" ".repeat(TIME_WIDTH - 4) + "time   " + padded("") + " " + names + "  term"));
  }

  /** Sets a manager's role and term. */
  void role(String node, char sign, long term) {
    if (!columns.contains(node)) {
      column(node);
      head();
    }
    roles.put(node, sign);
    terms.put(node, term);
  }

  char role(String node) {
    return roles.getOrDefault(node, ABSENT);
  }

  /**
   * Sets a machine's state.
   *
   * @return the previous state; up if there was none
   */
  MachineState setMachineState(String node, MachineState state) {
    MachineState before = machines.put(node, state);
    boolean gone = state == MachineState.OFF || state == MachineState.WITHOUT_ENGINE;
    if (gone && roles.containsKey(node)) {
      roles.put(node, ABSENT);
    }
    return before == null ? MachineState.UP : before;
  }

  /**
   * Prints one line.
   *
   * @param event the symbol of the event
   * @param node the affected node; empty if the event is not about one node
   * @param text details; may be empty
   */
  void line(long timeNanos, char event, String node, String text) {
    String time = VirtualTimes.clock(timeNanos);
    var line = new StringBuilder();
    line.append(" ".repeat(Math.max(0, TIME_WIDTH - time.length()))).append(paint.faint(time));
    line.append("  ").append(sign(event)).append(' ').append(padded(node)).append(' ');
    for (String column : columns) {
      String cell = padded(String.valueOf(state(column)));
      line.append(' ').append(column.equals(node) ? paint.strong(cell) : paint.faint(cell));
    }
    Long term = columns.contains(node) ? terms.get(node) : null;
    line.append("  ").append(four(term == null ? "" : "t" + term));
    line.append(text.isEmpty() ? "" : "  " + text);
    lines.accept(line.toString().stripTrailing());
  }

  private char state(String node) {
    return switch (machines.getOrDefault(node, MachineState.UP)) {
      case UP -> roles.get(node);
      case PAUSED -> '=';
      case WITHOUT_ENGINE -> 'k';
      case OFF -> 'x';
    };
  }

  private String sign(char event) {
    String sign = String.valueOf(event);
    return switch (event) {
      case '*' -> paint.good(sign);
      case '!', 'x', '?' -> paint.warning(sign);
      case '#' -> paint.bad(sign);
      case '$' -> paint.typed(sign);
      default -> sign;
    };
  }

  private String padded(String word) {
    return word + " ".repeat(Math.max(0, nameWidth - word.length()));
  }

  private static String four(String word) {
    return word + " ".repeat(Math.max(0, 4 - word.length()));
  }
}
