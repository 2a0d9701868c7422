package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A thing in the drawing that a lesson points at.
 *
 * @param name empty for the kinds of which the drawing has only one. A node's name may be {@code
 *     leader} or {@code who}, until it is {@linkplain #resolved resolved}
 */
public record Pointer(Kind kind, String name) {
  private static final String LEADER = "leader";
  private static final Pattern NAMED = Pattern.compile("(?:(zone|network|service) +)?([\\w.-]+)");

  /** The kinds of things, with the layer that draws each. */
  public enum Kind {
    NODE,
    TASK,
    SERVICE,
    ZONE,
    NETWORK,
    QUORUM,
    LOG,
    VISITORS,
    OPERATOR;

    /** Returns the layer that must be on; empty for things that are always drawn. */
    public Optional<DiagramLayer> layer() {
      return switch (this) {
        case NODE, TASK, SERVICE -> Optional.empty();
        case ZONE -> Optional.of(DiagramLayer.ZONES);
        case NETWORK -> Optional.of(DiagramLayer.NETWORKS);
        case QUORUM, LOG, VISITORS, OPERATOR -> Optional.of(DiagramLayer.valueOf(name()));
      };
    }

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Reads {@code m2}, {@code web.1}, {@code web}, {@code zone a} or a word such as {@code log}. */
  static Optional<Pointer> parse(String text, List<String> machines) {
    Matcher named = NAMED.matcher(text);
    if (!named.matches()) {
      return Optional.empty();
    }
    String name = named.group(2);
    if (named.group(1) != null) {
      // A service of Kubernetes is drawn in the place of a network.
      return Optional.of(
          new Pointer(named.group(1).equals("zone") ? Kind.ZONE : Kind.NETWORK, name));
    }
    return Optional.of(
        switch (name) {
          case "quorum", "log", "visitors", "operator" ->
              new Pointer(Kind.valueOf(name.toUpperCase(Locale.ROOT)), "");
          case LEADER, LessonText.WHO -> new Pointer(Kind.NODE, name);
          default -> machines.contains(name) ? new Pointer(Kind.NODE, name) : toContainers(name);
        });
  }

  /** Points at a task such as {@code web.1}, or else at a service. */
  public static Pointer toContainers(String name) {
    return new Pointer(name.contains(".") ? Kind.TASK : Kind.SERVICE, name);
  }

  /** Replaces {@code leader} and {@code who} by the names of those machines. */
  public Pointer resolved(Facts facts, String who) {
    if (kind == Kind.NODE && name.equals(LEADER)) {
      return new Pointer(kind, facts.leader().orElse(LEADER));
    }
    return kind == Kind.NODE && name.equals(LessonText.WHO) ? new Pointer(kind, who) : this;
  }

  /** Returns the target as the page names it: {@code node:m2} or {@code quorum}. */
  @Override
  public String toString() {
    return name.isEmpty() ? kind.word() : kind.word() + ":" + name;
  }
}
