package dev.swarmsim.simulator.engine.imported.source;

import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.ImportSummary;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads saved output of the docker command: any mix of JSON documents, tables and the prompts
 * between them.
 */
public final class SavedOutput {
  /** The start of a JSON document; a prompt such as {@code [root@m1 ~]#} is none. */
  private static final Pattern JSON = Pattern.compile("[\\h\ufeff]*+(\\{\\s*+\"|\\[\\s*+[{\\]])");

  private final SwarmCollector collector = new SwarmCollector();
  private final List<JsonTree> rows = new ArrayList<>();

  /** The results of {@code docker info} that lack the swarm's settings. */
  private final List<JsonTree> infos = new ArrayList<>();

  /**
   * Reads one file.
   *
   * @throws ImportException with file and line, if it is damaged or has nothing to import
   */
  public void read(String file, String content) {
    String text = content.replaceAll("\\r+\\n?", "\n") + "\n";
    Matcher json = JSON.matcher(text);
    boolean found = text.isBlank();
    if (found) {
      collector.note("warning: an input is empty: " + file.replaceFirst(".*[/\\\\]", ""));
    }
    var table = new PastedTable(collector::note);
    var info = new PastedInfo();
    int at = 0;
    try {
      while (at < text.length()) {
        if (json.region(at, text.length()).lookingAt()) {
          int end = endOfJson(text, json.start(1));
          found |= addJson(new JsonTree(Json.parseWhole(text.substring(json.start(1), end))));
          at = end;
        } else {
          int end = text.indexOf('\n', at);
          String line = PastedTable.words(text.substring(at, end));
          found |= info.read(line);
          found |= table.row(line).map(rows::add).orElse(line.contains("REPLICAS"));
          at = end + 1;
        }
      }
    } catch (JsonException | ImportException invalid) {
      long line = 1 + text.chars().limit(at).filter(sign -> sign == '\n').count();
      throw new ImportException(
          file
              + ":"
              + line
              + ": "
              + (invalid instanceof JsonException ? "the JSON that starts here is damaged: " : "")
              + invalid.getMessage());
    }
    infos.addAll(info.all());
    if (!found) {
      throw new ImportException(
          file
              + ": found no swarm objects; expected the JSON of docker inspect, the tables of"
              + " docker node ls and docker service ls, or docker info");
    }
  }

  private boolean addJson(JsonTree document) {
    if (document.text("format").startsWith("swarmsim swarm")) {
      throw new ImportException(
          "this is already a swarm file; the other commands take it as it is");
    }
    List<JsonTree> objects =
        document.value() instanceof List<?> ? document.items() : List.of(document);
    boolean found = objects.isEmpty();
    for (JsonTree object : objects) {
      found |=
          ListedObjects.isRow(object)
              ? rows.add(object)
              : collector.add(object)
                  || (object.has("Swarm", "LocalNodeState") && infos.add(object));
    }
    return found;
  }

  /** Returns the index after the matching bracket, or the end of the text. */
  private static int endOfJson(String text, int start) {
    int depth = 0;
    boolean quoted = false;
    for (int at = start; at < text.length(); at++) {
      char sign = text.charAt(at);
      if (sign == '\\') {
        at++;
      } else if (sign == '"') {
        quoted = !quoted;
      } else if (!quoted && (sign == '{' || sign == '[')) {
        depth++;
      } else if (!quoted && (sign == '}' || sign == ']') && --depth == 0) {
        return at + 1;
      }
    }
    return text.length() - 1;
  }

  /**
   * Returns the swarm of all files, with all private values.
   *
   * @param savedNanos when the output was saved
   */
  public SwarmCapture capture(long savedNanos) {
    return capture(savedNanos, Optional::empty);
  }

  /**
   * Like {@link #capture(long)}.
   *
   * @param earlier supplies an earlier import, which is used only if the files show no more than a
   *     manager without a leader
   */
  public SwarmCapture capture(long savedNanos, Supplier<Optional<SwarmFile>> earlier) {
    collector.removeInsertedDefaults();
    try {
      new ListedObjects(collector, savedNanos).addAll(rows);
    } catch (JsonException invalid) {
      throw new ImportException(invalid.getMessage());
    }
    Optional<JsonTree> leaderless =
        infos.stream()
            .filter(info -> LeaderlessManager.meansNoLeader(info.text("Swarm", "Error")))
            .findFirst();
    if (leaderless.isEmpty() && !collector.hasManager()) {
      infos.forEach(LeaderlessManager::requireManager);
    }
    List<String> unused =
        infos.stream()
            .filter(info -> !leaderless.equals(Optional.of(info)))
            .map(info -> "left out: docker info of " + info.text("Name"))
            .toList();
    SwarmCapture capture =
        leaderless
            .map(info -> withoutLeader(info, savedNanos, earlier))
            .orElseGet(() -> objects(savedNanos));
    return capture.with(capture.objects(), unused);
  }

  /** Any lists of nodes must be older, since docker shows none without a leader. */
  private SwarmCapture withoutLeader(
      JsonTree info, long savedNanos, Supplier<Optional<SwarmFile>> earlier) {
    LeaderlessManager.requireManager(info);
    if (info.items("Swarm", "RemoteManagers").isEmpty()) {
      throw new ImportException(
          "docker info of "
              + info.text("Name")
              + " lacks the Manager Addresses; give its whole output");
    }
    var manager = new LeaderlessManager(info, savedNanos);
    Optional<SwarmFile> known =
        collector.hasManager() ? Optional.of(SwarmFile.of(objects(savedNanos))) : earlier.get();
    return known.map(manager::over).orElseGet(() -> manager.alone(List.of()));
  }

  private SwarmCapture objects(long savedNanos) {
    SwarmCapture capture = collector.capture(savedNanos);
    // The clock of the swarm may be ahead of the one that dated the files.
    long newest =
        capture.objects().getTasksList().stream()
            .mapToLong(task -> task.getMeta().getUpdatedAt())
            .reduce(savedNanos, Math::max);
    return new SwarmCapture(
        capture.objects(),
        newest,
        capture.hidden(),
        Stream.concat(capture.notes().stream(), gap(capture.objects()).stream()).toList());
  }

  /** Returns a note if the services, or the tasks of only some, were probably not saved. */
  private static Optional<String> gap(StoreSnapshot objects) {
    if (objects.getServicesCount() == 0) {
      return Optional.of("assumed: the swarm has no services, because the input has none");
    }
    Set<String> withTasks =
        objects.getTasksList().stream().map(Task::getServiceId).collect(Collectors.toSet());
    List<String> without =
        objects.getServicesList().stream()
            .filter(service ->
                service.getSpec().getReplicated().getReplicas() > 0
                    && !withTasks.contains(service.getId()))
            .map(ObjectKind.SERVICE::name)
            .sorted()
            .toList();
    return withTasks.isEmpty() || without.isEmpty()
        ? Optional.empty()
        : Optional.of(ImportGap.SOME_TASKS.note() + ImportSummary.names(without));
  }
}
