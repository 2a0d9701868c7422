package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.base.text.ByteSizes;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes {@code images:} and {@code services:}, as {@code BehaviourReader} reads them. */
final class BehaviourWriter {
  private static final Distribution ZERO = new Distribution.Fixed(0);
  private static final Distribution A_SECOND = new Distribution.Fixed(1_000_000_000L);

  private BehaviourWriter() {}

  /** Formats the section with one line per name; empty if there are none. */
  static String section(
      String key,
      SortedMap<String, Behaviour> behaviours,
      Map<String, List<CpuPlatform>> builtFor) {
    if (behaviours.isEmpty()) {
      return "";
    }
    var text = new StringBuilder(key).append(":\n");
    behaviours.forEach((name, behaviour) -> {
      List<String> platforms =
          builtFor.getOrDefault(name, List.of()).stream().map(CpuPlatform::toString).toList();
      String start = "  " + YamlScalars.key(name) + ": ";
      text.append(start)
          .append(behaviour(behaviour).texts("platforms", platforms).wrapped(start.length()))
          .append('\n');
    });
    return text.toString();
  }

  private static FlowMap behaviour(Behaviour given) {
    var standard = Behaviour.standard();
    var map = new FlowMap();
    map.unless(!given.image().missing(), "missing", "true")
        .value("pull", given.image().pull(), standard.image().pull());
    failure(map, "pull-fails", given.image().pulling());
    failure(map, "create-fails", given.creation());
    map.value("start", given.start(), standard.start());
    failure(map, "start-fails", given.starting());
    map.value("stop", given.stop().takes(), standard.stop().takes())
        .text("ignores-sigterm", given.stop().ignored().map(ignored -> ignored.toString()));
    map.value("kill", given.stop().killing(), standard.stop().killing());
    several(map, "exits", given.exits(), BehaviourWriter::exit);
    given.memory().ifPresent(memory -> map.put("memory", memory(memory).toString()));
    given.health().ifPresent(health -> map.put("health", health(health).toString()));
    several(map, "logs", given.logs(), BehaviourWriter::log);
    return map;
  }

  private static void failure(FlowMap map, String key, Behaviour.Failure failure) {
    if (!failure.equals(Behaviour.Failure.NEVER)) {
      FlowMap written =
          new FlowMap()
              .put("chance", YamlScalars.decimal(failure.chance()))
              .duration("until", failure.untilNanos(), Long.MAX_VALUE)
              .text("error", failure.error());
      map.put(key, written.toString());
    }
  }

  private static <T> void several(
      FlowMap map, String key, List<T> items, Function<T, FlowMap> writer) {
    if (items.size() == 1) {
      map.put(key, writer.apply(items.get(0)).toString());
    } else if (!items.isEmpty()) {
      map.put(
          key,
          items.stream()
              .map(item -> writer.apply(item).toString())
              .collect(Collectors.joining(", ", "[", "]")));
    }
  }

  private static FlowMap exit(Behaviour.Exit exit) {
    return new FlowMap()
        .put("after", exit.after().toString())
        .unless(exit.code() == 0, "code", Integer.toString(exit.code()))
        .unless(exit.chance() == 1, "chance", YamlScalars.decimal(exit.chance()))
        .duration("until", exit.untilNanos(), Long.MAX_VALUE);
  }

  private static FlowMap memory(Behaviour.Memory memory) {
    return new FlowMap()
        .unless(memory.startsBytes() == 0, "starts", ByteSizes.format(memory.startsBytes()))
        .unless(
            memory.startsBytes() > 0 && memory.growsBytes() == 0,
            "grows",
            ByteSizes.format(memory.growsBytes()))
        .value("every", memory.every(), A_SECOND);
  }

  private static FlowMap health(Behaviour.Health health) {
    FlowMap map = new FlowMap().value("healthy-after", health.healthyAfter(), ZERO);
    health.unhealthyAfter().ifPresent(after -> map.put("unhealthy-after", after.toString()));
    map.unless(health.fails() == 0, "fails", YamlScalars.decimal(health.fails()))
        .value("takes", health.takes(), ZERO);
    return map.isEmpty() ? map.put("fails", "0") : map;
  }

  private static FlowMap log(Behaviour.Log log) {
    FlowMap map = new FlowMap().text("line", log.line());
    log.every().ifPresent(every -> map.put("every", every.toString()));
    return map;
  }
}
