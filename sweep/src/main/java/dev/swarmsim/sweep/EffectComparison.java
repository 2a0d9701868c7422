package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ObjectEffect;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Compares the effects in one phase of a run with those of the runs without faults. Immutable. */
final class EffectComparison {
  private static final Set<String> VOLUMES = Set.of("volume", "persistentvolumeclaim");

  private final ChanceNames names;
  private final List<Map<ObjectEffect, ObjectEffect.Count>> clean;
  private final Set<ObjectName> kept;

  /** Learns from the end of the same phase in several runs. */
  EffectComparison(List<Rest> rests, ChanceNames names) {
    this.names = names;
    this.clean = rests.stream().map(this::counts).toList();
    this.kept = names.group(rests.getFirst().objects()).keySet();
  }

  private Map<ObjectEffect, ObjectEffect.Count> counts(Rest rest) {
    var counts = new LinkedHashMap<ObjectEffect, ObjectEffect.Count>();
    for (var counted : rest.effects().entrySet()) {
      var effect = new ObjectEffect(counted.getKey().type(), names.of(counted.getKey().object()));
      counts.merge(effect, counted.getValue(), ObjectEffect.Count::plus);
    }
    return counts;
  }

  List<Deviation> compare(Rest rest) {
    Map<ObjectEffect, ObjectEffect.Count> found = counts(rest);
    var effects = new LinkedHashSet<>(found.keySet());
    effects.addAll(clean.getFirst().keySet());
    effects.removeIf(this::isTemporary);

    var all = new ArrayList<Deviation>();
    for (ObjectEffect effect : effects) {
      ObjectEffect.Count count = found.getOrDefault(effect, ObjectEffect.Count.NONE);
      OptionalInt total = agreed(effect, ObjectEffect.Count::total);
      OptionalInt needed = agreed(effect, ObjectEffect.Count::needed);
      if (total.isPresent() && count.total() > total.getAsInt()) {
        all.add(deviation(effect, count.total(), total.getAsInt()));
      } else if (needed.isPresent() && count.needed() < needed.getAsInt()) {
        all.add(deviation(effect, count.needed(), needed.getAsInt()));
      }
    }
    return all;
  }

  /** Returns whether effects may still come, which must then not count for the next phase. */
  boolean areMissingIn(Rest rest) {
    Map<ObjectEffect, ObjectEffect.Count> found = counts(rest);
    for (ObjectEffect effect : clean.getFirst().keySet()) {
      int expected = agreed(effect, ObjectEffect.Count::total).orElse(0);
      if (found.getOrDefault(effect, ObjectEffect.Count.NONE).total() < expected) {
        return true;
      }
    }
    return false;
  }

  /** Returns the names of the effects whose number varies without a fault. */
  Stream<String> varying() {
    return clean.stream()
        .flatMap(run -> run.keySet().stream())
        .filter(
            effect -> !isTemporary(effect) && agreed(effect, ObjectEffect.Count::total).isEmpty())
        .map(effect -> effect.object() + ":" + kind(effect, true).word());
  }

  /** What is gone in the end, such as a lock, may be deleted any number of times. */
  private boolean isTemporary(ObjectEffect effect) {
    return effect.type() == ObjectEffect.Type.DELETED && !kept.contains(effect.object());
  }

  private OptionalInt agreed(ObjectEffect effect, ToIntFunction<ObjectEffect.Count> part) {
    var numbers = new TreeSet<Integer>();
    clean.forEach(
        run -> numbers.add(part.applyAsInt(run.getOrDefault(effect, ObjectEffect.Count.NONE))));
    return numbers.size() == 1 ? OptionalInt.of(numbers.first()) : OptionalInt.empty();
  }

  private static Deviation deviation(ObjectEffect effect, int found, int expected) {
    String verb =
        switch (effect.type()) {
          case DELETED -> "was deleted";
          case CREATED -> "was created";
          case RUN -> "ran";
          case RESTARTED -> "was restarted";
          case SCALED_DOWN -> "was scaled down";
          case SECRET_CHANGED -> "got another value";
        };
    String number =
        found == 1 && expected == 0
            ? ""
            : " " + Prose.count(found, "time") + " instead of " + expected;
    String object = effect.object().toString();
    return new Deviation(kind(effect, found > expected), object, object + " " + verb + number);
  }

  private static Deviation.Kind kind(ObjectEffect effect, boolean more) {
    return switch (effect.type()) {
      case DELETED -> {
        if (!more) {
          yield Deviation.Kind.NOT_DELETED;
        }
        yield VOLUMES.contains(effect.object().kind())
            ? Deviation.Kind.DATA_DELETED
            : Deviation.Kind.DELETED;
      }
      case CREATED -> Deviation.Kind.CREATED;
      case RUN -> more ? Deviation.Kind.RERUN : Deviation.Kind.NOT_RUN;
      case RESTARTED -> more ? Deviation.Kind.RESTARTED : Deviation.Kind.NOT_RESTARTED;
      case SCALED_DOWN -> Deviation.Kind.SCALED_DOWN;
      case SECRET_CHANGED -> more ? Deviation.Kind.SECRET_CHANGED : Deviation.Kind.SECRET_KEPT;
    };
  }
}
