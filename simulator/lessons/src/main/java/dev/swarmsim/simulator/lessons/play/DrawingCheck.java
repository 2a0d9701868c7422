package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.lessons.Pointer;
import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that what a lesson says agrees with the drawing beside it: each thing that it points at is
 * drawn, and each fact that it relies on is drawn with the same value.
 *
 * <p>The two can differ because the drawing shows the state at the end of a microsecond, and learns
 * of some changes only by polling. Facts that are not drawn, such as {@code pending}, are skipped.
 */
final class DrawingCheck {
  private final DrawnState drawn;
  private final LessonRemark remark;
  private final long micros;

  DrawingCheck(DrawnState drawn, LessonRemark remark) {
    this.drawn = drawn;
    this.remark = remark;
    this.micros = Math.ceilDiv(remark.atNanos(), 1_000);
  }

  /** Returns the first disagreement. */
  Optional<LessonProblem> problem() {
    return Stream.concat(
            remark.points().stream().map(this::missing),
            remark.facts().stream().map(said -> differing(said.getKey(), said.getValue())))
        .flatMap(Optional::stream)
        .findFirst()
        .map(text ->
            new LessonProblem(
                remark.line(), "at " + VirtualTimes.clock(remark.atNanos()) + " " + text));
  }

  private Optional<String> missing(Pointer point) {
    String thing = point.toString().replace(':', ' ');
    Optional<DiagramLayer> hidden =
        point
            .kind()
            .layer()
            .filter(layer -> remark.layers().filter(on -> !on.contains(layer)).isPresent());
    if (hidden.isPresent()) {
      return Optional.of(
          "this points at %s, but \"layers\" lacks %s".formatted(thing, hidden.get().word()));
    }
    return isDrawn(point)
        ? Optional.empty()
        : Optional.of("this points at " + thing + ", which is not drawn then");
  }

  private boolean isDrawn(Pointer point) {
    String name = point.name();
    return switch (point.kind()) {
      case NODE -> drawn.all("machine", micros).containsKey(name);
      case TASK ->
          containers().anyMatch(container -> container.getKey().endsWith(" " + name))
              || drawn
                  .objects("task", micros)
                  .anyMatch(task -> name.equals(task.get("service") + "." + task.get("slot")));
      case SERVICE -> service(name).isPresent();
      case ZONE -> drawn.objects("node", micros).anyMatch(node -> name.equals(node.get("zone")));
      case NETWORK ->
          drawn.all("route", micros).containsKey(name)
              || drawn
                  .objects("service", micros)
                  .anyMatch(service -> ((List<?>) service.get("networks")).contains(name));
      case VISITORS -> !drawn.all("visits", micros).isEmpty();
      case QUORUM, LOG, OPERATOR -> true;
    };
  }

  private Optional<String> differing(Fact fact, Value said) {
    if (fact instanceof Fact.Answers(int port, Optional<String> node) && node.isEmpty()) {
      return differingVisitors(fact, port, said);
    }
    return value(fact)
        .map(Object::toString)
        .filter(shown -> !shown.equals(said.toString()))
        .map(shown -> "%s is %s, but the drawing shows %s".formatted(fact, said, shown));
  }

  /** The meter shows 100 % exactly if every machine that has power responds. */
  private Optional<String> differingVisitors(Fact fact, int port, Value said) {
    long powered =
        drawn.all("machine", micros).values().stream()
            .filter(state -> !state.equals("off"))
            .count();
    boolean all = powered > 0 && said.equals(new Value.Count(powered));
    return Optional.ofNullable((Map<?, ?>) drawn.all("visits", micros).get(Integer.toString(port)))
        .map(visits -> DrawnState.number(visits.get("percent")))
        .filter(percent -> all ? percent < 100 : percent == 100 && said.equals(new Value.Count(0)))
        .map(percent ->
            "%s is %s, but the drawing shows %d %% of the visitors as served"
                .formatted(fact, said, percent));
  }

  private Optional<?> value(Fact fact) {
    return switch (fact) {
      case Fact.Up(String node) -> Optional.of(isUp(node));
      case Fact.Running running -> Optional.of(running(running));
      case Fact.Replicas(String name) ->
          service(name)
              .filter(service -> List.of("replicated", "deployment").contains(service.get("mode")))
              .map(service -> service.get("replicas"));
      case Fact.Plain plain when plain == Fact.Plain.LEADERS -> Optional.of(leaders().size());
      case Fact.Plain plain when plain == Fact.Plain.CANDIDATES ->
          Optional.of(members("candidate").size());
      case Fact.Plain plain when plain == Fact.Plain.LEADER ->
          leaders().size() > 1
              ? Optional.empty()
              : Optional.of(leaders().stream().findFirst().orElse("none"));
      // A quorum without a leader is drawn as a quorum, so only its lack is comparable.
      case Fact.Plain plain when plain == Fact.Plain.WRITABLE ->
          drawn
              .objects("quorum", micros)
              .map(quorum -> quorum.get("writable"))
              .filter(Boolean.FALSE::equals)
              .findFirst();
      default -> Optional.empty();
    };
  }

  private long running(Fact.Running fact) {
    return containers()
        .filter(container ->
            fact.node().map(node -> container.getKey().startsWith(node + " ")).orElse(true))
        .filter(container ->
            fact.service()
                .map(service ->
                    container.getKey().matches("\\S+ " + Pattern.quote(service) + "\\.[^.]*"))
                .orElse(true))
        .mapToLong(container -> DrawnState.number(container.getValue()))
        .sum();
  }

  /** Returns the number of containers by machine and task, as in {@code w1 web.1}. */
  private Stream<Map.Entry<String, Object>> containers() {
    return drawn.all("containers", micros).entrySet().stream();
  }

  private List<String> leaders() {
    return members("leader");
  }

  private List<String> members(String role) {
    Map<String, Object> raft = drawn.all("raft", micros);
    return drawn.all("member", micros).keySet().stream()
        .filter(node ->
            isUp(node)
                && raft.get(node) instanceof Map<?, ?> status
                && status.get("role").equals(role))
        .toList();
  }

  private boolean isUp(String node) {
    return "up".equals(drawn.all("machine", micros).get(node));
  }

  private Optional<Map<?, ?>> service(String name) {
    return drawn
        .objects("service", micros)
        .filter(service -> name.equals(service.get("name")))
        .findFirst();
  }
}
