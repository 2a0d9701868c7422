package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.base.text.Prose;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One aspect of an object that a careless repair can lose, such as the ports of a service. The goal
 * {@code keeps} of an exercise compares the assets at the start with the later ones.
 *
 * @param kind the client's word, such as {@code deployment}; empty for a property of the cluster
 * @param name prefixed with its namespace or machine and a slash, where that is needed
 * @param values the values that the asset must keep; a later state may add more
 * @param count the number below which the asset must not fall, such as its replicas
 */
public record Asset(String kind, String name, Aspect aspect, List<?> values, int count) {
  /** The aspects, each with the sentence for its loss. */
  public enum Aspect {
    IDENTITY("%s was deleted and created again"),
    SETTINGS("the settings of %s have changed"),
    REPLICAS("%s is scaled down"),
    PORTS("%s has lost a port"),
    LABELS("%s has lost a label"),
    TAINTS("%s has lost a taint"),
    AVAILABILITY("%s accepts no new containers"),
    STATE("%s does not run"),
    NUMBER("fewer %s run than at the start");

    private final String loss;

    Aspect(String loss) {
      this.loss = loss;
    }
  }

  public static Asset of(String kind, String name, Aspect aspect, List<?> values) {
    return new Asset(kind, name, aspect, values, 0);
  }

  public static Asset of(String kind, String name, Aspect aspect, int count) {
    return new Asset(kind, name, aspect, List.of(), count);
  }

  /** Returns a text such as "deployment shop". */
  public String subject() {
    return (kind + " " + name).strip();
  }

  /** Returns its shortest name in a goal's {@code except}, such as "shop" or "ports of shop". */
  public String title() {
    return isWhole() ? name : Prose.word(aspect) + " of " + name;
  }

  private boolean isWhole() {
    return aspect == Aspect.IDENTITY || aspect == Aspect.NUMBER;
  }

  /** Returns whether an entry of {@code except} names this aspect, or the whole object. */
  public boolean isNamedBy(String exception) {
    String text = exception.toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
    String prefix = Prose.word(aspect) + " of ";
    String given = text.startsWith(prefix) ? text.substring(prefix.length()) : text;
    String whole = name.toLowerCase(Locale.ROOT);
    String inDefault = "default/" + whole;
    return Stream.of(whole, inDefault, whole.substring(whole.lastIndexOf('/') + 1))
        .anyMatch(own -> List.of(own, kind + " " + own, kind + "/" + own).contains(given));
  }

  /** Describes the loss in a later state of this aspect; empty if nothing was lost. */
  public Optional<String> lossIn(Asset later) {
    return later.values.containsAll(values) && later.count >= count
        ? Optional.empty()
        : Optional.of(aspect.loss.formatted(subject()));
  }
}
