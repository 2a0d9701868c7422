package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The user and groups of a process, as its container or exec names them. The numbers of names other
 * than {@code root}, and the reverse, are known only to the image.
 *
 * @param user {@code USER[:GROUP]}; empty for root
 * @param groups the additional groups
 */
public record Identity(String user, List<String> groups) {
  public static final Identity ROOT = new Identity("", List.of());

  private String name() {
    return user.split(":", -1)[0];
  }

  private static Optional<String> number(String name) {
    return name.matches("|root") ? Optional.of("0") : Optional.of(name).filter(Identity::isNumber);
  }

  private static boolean isNumber(String name) {
    return name.matches("[0-9]+");
  }

  /** Returns what {@code whoami} prints, if it is known. */
  public Optional<String> whoami() {
    return name().matches("|0")
        ? Optional.of("root")
        : Optional.of(name()).filter(name -> !isNumber(name));
  }

  /** Returns what {@code id} prints with some options, if that is known. */
  public Optional<String> id(List<String> options) {
    String[] parts = user.split(":", -1);
    Optional<String> group =
        parts.length > 1 && !parts[1].isEmpty()
            ? number(parts[1])
            : number(name()).filter("0"::equals);
    return switch (String.join(" ", options)) {
      case "-u" -> number(name());
      case "-un", "-nu", "-u -n" -> whoami();
      case "-gn", "-ng", "-g -n" -> group.filter("0"::equals).map(_ -> "root");
      case "" -> Optional.of("uid=0(root) gid=0(root) groups=0(root)").filter(_ -> equals(ROOT));
      case "-g" -> group;
      case "-G" ->
          group
              .filter(_ -> groups.stream().allMatch(Identity::isNumber))
              .map(first ->
                  Stream.concat(Stream.of(first), groups.stream())
                      .distinct()
                      .collect(Collectors.joining(" ")));
      default -> Optional.empty();
    };
  }
}
