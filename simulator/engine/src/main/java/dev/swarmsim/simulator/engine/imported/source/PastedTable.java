package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the rows of {@code docker node ls} and {@code docker service ls} by their words, because
 * pasting often loses the alignment or the header.
 */
final class PastedTable {
  private static final int MAX_LINE_LENGTH = 4_000;
  private static final Pattern NODE =
      Pattern.compile(
          "(?i)(?<id>[a-z0-9]+)(?: ?\\*)? (?:(?<name>\\S+)"
              + " )?(?<status>ready|down|unknown|disconnected)"
              + " (?<availability>active|pause|drain)(?:"
              + " (?<manager>leader|reachable|unreachable|unavailable))?(?:"
              + " (?<version>v?\\d\\S*|dev))?");
  private static final Pattern SERVICE =
      Pattern.compile(
          "(?i)(?<id>[a-z0-9]+) (?<name>\\S+) (?<mode>(?:replicated|global)(?:[ -]job)?)"
              + " (?<replicas>\\d+/\\d+(?: \\([^)]*\\))*) (?<image>\\S+)(?<ports>.*)");

  /** Starts with an object id, or has the words of a row. */
  private static final Pattern LIKE_A_ROW =
      Pattern.compile(
          "^(?=[a-z]*\\d)([a-z0-9]{25}|[a-z0-9]{12}) |\\b(Ready|Down|Unknown)"
              + " (Active|Drain|Pause)\\b|\\b(replicated|global)"
              + " \\d+/|^(Leader|Reachable|Unreachable)( \\d|$)");

  /** A row of {@code docker service ps}, {@code stack ps} or {@code node ps}. */
  private static final Pattern TASK =
      Pattern.compile(" (Running|Shutdown|Ready|Accepted|Remove|Complete) [A-Z][a-z]+ .*\\bago\\b");

  private static final Pattern HEADER =
      Pattern.compile("(ID|CONTAINER ID|NETWORK ID|NAME|DRIVER|REPOSITORY|IMAGE)( [A-Z/%]+)+");
  private static final Pattern COMMAND =
      Pattern.compile("(?:^|[$#] )(?:sudo )?docker ([a-z]+(?: [a-z]+)?)");
  private static final Pattern OWN =
      Pattern.compile("HOSTNAME|REPLICAS|(node|service) (ls|list)|stack services");

  private final Consumer<String> notes;

  /** The command or header of the table that is being skipped. */
  private Optional<String> other = Optional.empty();

  /**
   * @param notes receives a sentence for each row of another table
   */
  PastedTable(Consumer<String> notes) {
    this.notes = notes;
  }

  /** Returns a line without colours, quoting and alignment; empty if it is too long for a row. */
  static String words(String line) {
    return line.length() > MAX_LINE_LENGTH
        ? ""
        : line.replaceAll("\\e\\[[0-9;]*m|[\u200b\ufeff]", "")
            .replaceAll("[\\h|]+", " ")
            .replaceFirst("^[> ]+", "")
            .strip();
  }

  /**
   * Returns a row with the keys of {@code --format json}; empty for a header, prompt or other text.
   *
   * @throws ImportException if the line looks like a row but belongs to no table
   */
  Optional<JsonTree> row(String words) {
    Matcher node = NODE.matcher(words);
    if (node.matches()) {
      return Optional.of(
          new JsonTree(
              new JsonObject()
                  .put("ID", node.group("id"))
                  .put("Hostname", node.group("name"))
                  .put("Status", node.group("status"))
                  .put("Availability", node.group("availability"))
                  .put("ManagerStatus", node.group("manager"))
                  .put("EngineVersion", node.group("version"))
                  .build()));
    }
    Matcher service = SERVICE.matcher(words);
    if (service.matches()) {
      return Optional.of(
          new JsonTree(
              new JsonObject()
                  .put("ID", service.group("id"))
                  .put("Name", service.group("name"))
                  .put("Mode", service.group("mode"))
                  .put("Replicas", service.group("replicas"))
                  .put("Image", service.group("image"))
                  .put("Ports", service.group("ports"))
                  .build()));
    }
    Matcher command = COMMAND.matcher(words);
    if (command.find()) {
      other = Optional.of("docker " + command.group(1)).filter(OWN.asPredicate().negate());
    } else if (HEADER.matcher(words).matches()) {
      other = OWN.matcher(words).find() ? Optional.empty() : other.or(() -> Optional.of(words));
      other.ifPresent(this::skip);
    } else if (TASK.matcher(words).find()) {
      skip(other.orElse("docker service ps"));
    } else if (LIKE_A_ROW.matcher(words).find() && other.isPresent()) {
      skip(other.get());
    } else if (LIKE_A_ROW.matcher(words).find()) {
      throw new ImportException(
          "not a whole row of docker node ls or docker service ls; join wrapped lines");
    }
    return Optional.empty();
  }

  private void skip(String table) {
    notes.accept(
        "left out: the table of \"" + table + "\"; only those of nodes and services are read");
  }
}
