package dev.swarmsim.simulator.imported.source;

import dev.swarmsim.simulator.imported.ImportException;
import dev.swarmsim.simulator.imported.JsonTree;
import dev.swarmsim.simulator.json.JsonObject;
import java.util.Optional;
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

  private PastedTable() {}

  /**
   * Returns a row with the keys of {@code --format json}; empty for a header, prompt or other text.
   *
   * @throws ImportException if the line looks like a row but is not one of the two tables
   */
  static Optional<JsonTree> row(String line) {
    if (line.length() > MAX_LINE_LENGTH) {
      return Optional.empty();
    }
    String words =
        line.replaceAll("\\e\\[[0-9;]*m|[\u200b\ufeff]", "")
            .replaceAll("[\\h|]+", " ")
            .replaceFirst("^[> ]+", "")
            .strip();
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
    if (LIKE_A_ROW.matcher(words).find()) {
      throw new ImportException(
          "not a whole row of docker node ls or docker service ls; join wrapped lines, and remove"
              + " other tables");
    }
    return Optional.empty();
  }
}
