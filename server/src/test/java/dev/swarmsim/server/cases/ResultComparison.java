package dev.swarmsim.server.cases;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.json.ClusterJson;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import dev.swarmsim.simulator.engine.json.NetworkJson;
import dev.swarmsim.simulator.engine.json.NodeJson;
import dev.swarmsim.simulator.engine.json.SecretJson;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import dev.swarmsim.simulator.engine.json.TaskJson;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Compares the results of one command through both front ends: exit code, stdout, stderr, and the
 * stored objects as the API shows them. Ids, timestamps, addresses and placement must be equal too.
 * Trailing white space is ignored; the other exceptions are explained where they are made.
 */
final class ResultComparison {
  /** The real docker command computes ages from the real clock. */
  private static final Pattern AGE =
      Pattern.compile("([Ll]ess than a second|[Aa]bout an? \\w+|\\d+ [a-z]+) ago");

  private static final Pattern ASSIGNED_IN_ORDER =
      Pattern.compile("Task |Network \\S+\\.(IPAM|Options)|Service \\S+\\.Endpoint\\.");

  /** Lists that docker passes through a Go map, which shuffles them. */
  private static final Pattern SHUFFLED_LIST = Pattern.compile("\\.(Env|Secrets|Configs)$");

  private ResultComparison() {}

  /** Returns the lines that differ, or empty if the results are equal. */
  static Optional<String> difference(String command, TwinLabs.Results results) {
    List<String> inProcess = output(results.inProcess().printed());
    List<String> overHttp = output(results.overHttp().printed());
    if (!results.inProcess().objects().equals(results.overHttp().objects())) {
      results.inProcess().objects().forEach(object -> addStored(object, inProcess));
      results.overHttp().objects().forEach(object -> addStored(object, overHttp));
    }
    return command.startsWith("stack deploy")
        ? diff(unordered(inProcess), unordered(overHttp))
        : diff(inProcess, overHttp);
  }

  private static List<String> output(WorldStage.Printed printed) {
    List<String> lines = new ArrayList<>();
    // The in-process docker info omits the host: kernel, storage, runtimes.
    String stdout = OutputNormalizer.withoutHostInfo(printed.stdout());
    stdout.stripTrailing().lines().forEach(line -> lines.add("stdout " + line));
    printed.stderr().stripTrailing().lines().forEach(line -> lines.add("stderr " + line));
    lines.add("exit " + printed.exitCode());
    lines.replaceAll(String::stripTrailing);
    if (AGE.matcher(stdout).find()) {
      // The width of a column depends on the ages in it.
      lines.replaceAll(line -> AGE.matcher(line).replaceAll("<AGE>").replaceAll("  +", "  "));
    }
    return lines;
  }

  private static void addStored(Object object, List<String> lines) {
    Map<String, Object> json =
        switch (object) {
          case Cluster cluster -> ClusterJson.of(cluster, Optional.empty());
          case Node node -> NodeJson.of(node);
          case Service service -> ServiceJson.of(service);
          case Task task -> TaskJson.of(task);
          case Network network -> NetworkJson.of(network);
          case Secret secret -> SecretJson.of(secret);
          case Config config -> ConfigJson.of(config);
          default -> throw new IllegalArgumentException("not a stored object: " + object);
        };
    Object name = (json.get("Spec") instanceof Map<?, ?> spec ? spec : json).get("Name");
    flatten(
        object.getClass().getSimpleName() + " " + (name == null ? json.get("ID") : name),
        json,
        lines);
  }

  private static void flatten(String path, Object json, List<String> lines) {
    if (path.endsWith("Version.Index")) {
      // Raft indexes depend on how a command's writes interleave with those of the leader.
      return;
    }
    switch (json) {
      case Map<?, ?> map when !map.isEmpty() ->
          map.forEach((key, value) -> flatten(path + "." + key, value, lines));
      case List<?> list when SHUFFLED_LIST.matcher(path).find() ->
          lines.add(path + " = " + list.stream().map(String::valueOf).sorted().toList());
      case List<?> list -> list.forEach(value -> flatten(path + "[]", value, lines));
      case null, default -> lines.add(path + " = " + json);
    }
  }

  /**
   * Removes what depends on the random order in which docker deploys a stack's objects: ids,
   * addresses, tasks, and which network is the first to fail.
   */
  private static List<String> unordered(List<String> lines) {
    return lines.stream()
        .filter(line -> !ASSIGNED_IN_ORDER.matcher(line).lookingAt())
        .map(line -> line.replaceAll("= [0-9a-z]{25}$", "= <ID>"))
        .map(line -> line.replaceAll("( network [a-z ]+)_[a-z]+", "$1_<NETWORK>"))
        .sorted()
        .toList();
  }

  private static Optional<String> diff(List<String> inProcess, List<String> overHttp) {
    int first = Arrays.mismatch(inProcess.toArray(), overHttp.toArray());
    if (first < 0) {
      return Optional.empty();
    }
    String lines =
        only("in-process", inProcess, overHttp) + only("over HTTP ", overHttp, inProcess);
    return Optional.of(
        lines.isEmpty()
            ? "  other order: in-process \"%s\", over HTTP \"%s\"%n"
                .formatted(inProcess.get(first), overHttp.get(first))
            : lines);
  }

  private static String only(String label, List<String> lines, List<String> other) {
    var rest = new ArrayList<>(lines);
    other.forEach(rest::remove);
    var text = new StringBuilder();
    rest.stream().distinct().forEach(line -> text.append("  %s | %s%n".formatted(label, line)));
    return text.toString();
  }
}
