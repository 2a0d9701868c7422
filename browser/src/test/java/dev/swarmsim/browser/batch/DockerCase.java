package dev.swarmsim.browser.batch;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Types the commands of a case that was recorded with Docker. The machine node1 becomes n1. */
final class DockerCase {
  static final Path CASES = Path.of("../server/src/test/resources/dev/swarmsim/server/cases");

  private static final Path FILES = Path.of("../simulator/docker/src/test/resources/compose");
  private static final Pattern MACHINE = Pattern.compile("node(\\d)");
  private static final Pattern PLACEHOLDER = Pattern.compile("@\\{(\\w+):([^#}]*)#[^}]*\\}");
  private static final Pattern UNLOCK_KEY = Pattern.compile("SWMKEY-\\S+");

  private final BothPlatforms both;
  private final TreeSet<String> machines = new TreeSet<>();
  private String unlockKey = "";

  DockerCase(BothPlatforms both) {
    this.both = both;
  }

  /** Returns the share of the commands that ended with the recorded exit code. */
  double play(String name) throws IOException {
    String recording = Files.readString(CASES.resolve(name + ".jsonl"));
    MACHINE.matcher(recording).results().forEach(found -> machines.add("n" + found.group(1)));
    open();
    double seconds = 0;
    int commands = 0;
    int asRecorded = 0;
    for (String line : MACHINE.matcher(recording).replaceAll("n$1").lines().toList()) {
      var step = (Map<?, ?>) Json.parse(line);
      if (step.get("t") instanceof Number start && start.doubleValue() > seconds) {
        both.pass(start.doubleValue() - seconds);
        seconds = start.doubleValue();
      }
      if (step.get("kind").equals("fault")) {
        fault(List.of(((String) step.get("text")).split(" ")));
      } else if (step.get("args") instanceof List<?> arguments) {
        int exitCode = type((String) step.get("node"), arguments, step.get("in"));
        commands++;
        asRecorded +=
            step.get("exit") instanceof Number exit && exit.intValue() == exitCode ? 1 : 0;
      }
    }
    return (double) asRecorded / commands;
  }

  private void open() throws IOException {
    var files = new JsonObject();
    BothPlatforms.files(FILES).forEach((path, content) -> files.put("compose/" + path, content));
    String cluster = "managers: 0, spare: " + machines.last().substring(1);
    both.open(
        Files.readString(CASES.resolve("lab.yaml")).replace("managers: 1", cluster)
            + "files: "
            + Json.compact(files.build()));
    for (String machine : machines) {
      firstLine(machine, "pull busybox:local");
      firstLine(machine, "tag busybox:local busybox:local2");
    }
  }

  private void fault(List<String> words) {
    String fault =
        Map.of("crash", "crash", "stop", "kill", "start", "restart").get(words.getFirst());
    if (fault != null) {
      words.stream().skip(1).forEach(number -> both.step("{" + fault + ": n" + number + "}"));
    }
  }

  private int type(String machine, List<?> arguments, Object input) {
    var words = new ArrayList<>(arguments.stream().map(String.class::cast).toList());
    if (input instanceof String text) {
      words.addAll(List.of("<<<", text));
    }
    words.replaceAll(word ->
        PLACEHOLDER.matcher(word).replaceAll(found -> id(machine, found.group(1), found.group(2))));
    CommandClient.Result result = both.type("docker", machine, words, Map.of());
    UNLOCK_KEY.matcher(result.stdout()).results().forEach(found -> unlockKey = found.group());
    return result.exitCode();
  }

  /**
   * Returns a value of the simulation for one of the recording. Any task of the service will do.
   */
  private String id(String machine, String kind, String key) {
    String service = key.replaceFirst("\\.\\d+$", "");
    return switch (kind) {
      case "key" -> unlockKey;
      case "time" ->
          Long.toString(VirtualClock.EPOCH.getEpochSecond() + Math.round(Double.parseDouble(key)));
      case "token" -> fromAnyManager("swarm join-token -q " + key);
      case "task" -> fromAnyManager("service ps -q " + service);
      case "container" -> firstLine(machine, "ps -q -f name=" + service).orElse("missing");
      default -> fromAnyManager(kind + " inspect -f {{.ID}} " + key);
    };
  }

  private String fromAnyManager(String line) {
    return machines.stream()
        .flatMap(machine -> firstLine(machine, line).stream())
        .findFirst()
        .orElse("missing");
  }

  private Optional<String> firstLine(String machine, String line) {
    return both.type("docker", machine, DockerCommandLine.parse(line), Map.of())
        .stdout()
        .strip()
        .lines()
        .findFirst();
  }
}
