package dev.swarmsim.server.cases;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Makes outputs comparable. Ids, tokens, keys, times, addresses and facts of the host become
 * placeholders, spaces are collapsed, and progress lines that depend on timing are removed.
 */
final class OutputNormalizer {
  private record Rule(Pattern pattern, String replacement) {
    static Rule of(String pattern, String replacement) {
      return new Rule(Pattern.compile(pattern), replacement);
    }
  }

  private static final List<Rule> RULES =
      List.of(
          Rule.of(
              "(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----(\\\\n|\n)?", "<PEM>"),
          Rule.of("SWMTKN-1-[0-9a-z]+-[0-9a-z]+", "<TOKEN>"),
          Rule.of("SWMKEY-1-[A-Za-z0-9+/=]+", "<KEY>"),
          Rule.of("MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE[A-Za-z0-9+/=]+", "<PUBKEY>"),
          Rule.of("(?:[0-9A-Z]{4}:){11}[0-9A-Z]{4}", "<ENGINE-ID>"),
          Rule.of(
              "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?(?:Z|[+-]\\d\\d:\\d\\d)",
              "<TIME>"),
          Rule.of(
              "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)? \\+0000 (?:UTC|utc)",
              "<TIME>"),
          Rule.of(
              "(?:[Ll]ess than a second|[Aa]bout an? (?:minute|hour)|\\d+"
                  + " (?:seconds?|minutes?|hours?|days?|weeks?|months?))( ago)?",
              "<AGO>"),
          Rule.of("(?:[0-9a-f]{2}:){5}[0-9a-f]{2}", "<MAC>"),
          Rule.of("\"(P[Ii][Dd])\":\\s?\\d+", "\"$1\":<N>"),
          Rule.of("(\"Version\":\\s*\\{\\s*\"Index\":\\s*)\\d+", "$1<VER>"),
          Rule.of(
              "\"(NFd|NGoroutines|NEventsListener|timeNano|time|MemTotal|MemoryBytes)\":\\s?\\d+",
              "\"$1\":<N>"),
          Rule.of("sha256:[0-9a-f]{64}", "sha256:<DIGEST>"),
          Rule.of("20\\.10\\.24\\+dfsg1", "20.10.24"),
          Rule.of("192\\.168\\.99\\.10(\\d)", "node$1"),
          Rule.of("\\b(10\\.\\d+\\.\\d+)\\.\\d+(/\\d+)?", "$1.<X>$2"),
          Rule.of("\\b172\\.\\d+\\.0\\.\\d+", "172.<X>"),
          Rule.of("(?<![0-9a-z])[0-9a-z]{25}(?![0-9a-z])", "<ID>"),
          Rule.of("(?<![0-9a-f])[0-9a-f]{64}(?![0-9a-f])", "<ID>"),
          Rule.of(
              "(?<![0-9a-z.])(?=[0-9a-z]*[0-9])(?=[0-9a-z]*[a-z])[0-9a-z]{12}(?![0-9a-z])", "<ID>"),
          Rule.of("(?<=\\.)[0-9a-z]{12}(?=@)", "<ID>"),
          Rule.of("(?m)^[0-9a-z]{12}(?=  | \\w|\\||$)", "<ID>"),
          Rule.of(
              "image \\S+ could not be accessed on a registry to record\n"
                  + "its digest[^\n]*\n[^\n]*\nversions of the image\\.\n\n?",
              ""),
          // gRPC reports a missed deadline in one of two ways, depending on timing.
          Rule.of(
              "code = (DeadlineExceeded|Unknown) desc = context deadline exceeded",
              "code = <LATE> desc = context deadline exceeded"),
          // The last line of an interrupted command is printed or not.
          Rule.of("Use `docker service ps \\S+` to check progress\\.\n?", ""),
          Rule.of("unix:///node(\\d)\\.sock", "tcp://node$1:2375"),
          Rule.of("unix /\\S+/swarm/control\\.sock", "unix /var/run/docker/swarm/control.sock"),
          // Docker creates a stack's networks in random order, and stops at the first that is
          // rejected.
          Rule.of("(?<=etwork )(\\w+(?: \\w+)?)_(?:backend|frontend|default)\\b", "$1_<NETWORK>"),
          // Images have another size here.
          Rule.of("\\b\\d+(?:\\.\\d+)?MB\\b", "<SIZE>"),
          // Events with --format '{{.Time}} …'.
          Rule.of("(?m)^1[0-9]{9}(?= (node|service|network|container|secret|config) )", "<TIME>"),
          // Resource usage and process ids depend on the host.
          Rule.of(
              "\\d+\\.\\d\\d% +\\S+ / (\\S+) +\\d+\\.\\d\\d% +\\S+ / \\S+ +\\S+ / \\S+",
              "<USED> / $1"),
          Rule.of("(?m)^root +\\d+ +\\d+ +\\d+ +\\d\\d:\\d\\d +\\? +00:00:00", "root <PROCESS>"),
          // The scripts ran in another directory.
          Rule.of("(?<= )/lab/", "/root/"),
          Rule.of("(lookup \\w+)(?: on \\S+)?: .*", "$1: <UNKNOWN>"),
          // A service without a name is given one.
          Rule.of(
              "\\b(brave|calm|clever|eager|gentle|happy|jolly|keen|lucid|merry|nimble|quiet|silly|"
                  + "sleepy|vivid|wise)_[a-z]+\\b",
              "<NAME>"));

  /** Lines of {@code docker info} that describe the host, not the swarm. */
  private static final Pattern HOST =
      Pattern.compile(
          "(?m)^ *(Images: |Storage Driver|Backing Filesystem|Supports d_type|Native Overlay Diff|"
              + "userxattr|Logging Driver|Cgroup |Plugins:$|Volume: |Network: |Log: |Runtimes: |"
              + "Default Runtime|Init Binary|containerd version|runc version|init version|"
              + "Security Options:|seccomp|Profile: |Kernel Version|Operating System|ID: |"
              + "Docker Root Dir|Debug Mode|Experimental: |Insecure Registries:|127\\.0\\.0\\.0/8|"
              + "Live Restore|WARNING: ).*\n");

  private static final Pattern PROGRESS =
      Pattern.compile(
          "(overall progress: .*|active tasks: .*|verify: Waiting .*|desired root digest: .*"
              + "|\\S+/\\d+: .*|\\S+:  ?)");

  /** Updates without attributes; their number depends on how writes are batched. */
  private static final Pattern PLAIN_UPDATE =
      Pattern.compile(
          ".*\\b(node|service|network) update <ID> \\(name=[\\w.<>-]*\\)|.*\\b(node|service) update"
              + " \\{\"name\":\"[\\w.<>-]*\"\\}"
              + "|\\{\"Action\":\"update\",\"Actor\":\\{\"Attributes\":\\{\"name\":\"[\\w.<>-]*\"\\},.*");

  private OutputNormalizer() {}

  /** Removes the lines about the host if the text is the output of {@code docker info}. */
  static String withoutHostInfo(String text) {
    return text.startsWith("Client:\n") ? HOST.matcher(text).replaceAll("") : text;
  }

  static String text(String text) {
    String normal = withoutHostInfo(sortedJson(text));
    for (Rule rule : RULES) {
      normal = rule.pattern().matcher(normal).replaceAll(rule.replacement());
    }
    List<String> lines = new ArrayList<>();
    for (String line : normal.split("\n", -1)) {
      String joined = line.replaceAll("  +", "  ").stripTrailing();
      if (!PROGRESS.matcher(line).matches()) {
        lines.add(joined);
      }
    }
    return String.join("\n", lines).strip();
  }

  /** JSON with the keys of its objects sorted; other lines as they are. */
  private static String sortedJson(String text) {
    String stripped = text.strip();
    try {
      if (stripped.startsWith("[\n") || stripped.startsWith("{\n")) {
        return Json.pretty(sorted(Json.parse(stripped)));
      }
      List<String> lines = new ArrayList<>();
      for (String line : text.split("\n", -1)) {
        boolean json = line.startsWith("{\"") || line.startsWith("[{");
        lines.add(json ? Json.compact(sorted(Json.parse(line))) : line);
      }
      return String.join("\n", lines);
    } catch (JsonException none) {
      return text;
    }
  }

  private static Object sorted(Object json) {
    return switch (json) {
      case Map<?, ?> map -> {
        Map<String, Object> fields = new TreeMap<>();
        map.forEach((key, value) -> fields.put((String) key, sorted(value)));
        // The recorded busybox came from docker import, so it lacked the official image's PATH.
        if (fields.get("Env") instanceof List<?> env) {
          List<?> own =
              env.stream()
                  .filter(entry -> !entry.toString().startsWith("PATH=/usr/local/sbin:"))
                  .toList();
          fields.put("Env", own.isEmpty() ? null : own);
        }
        // An Engine keeps its managers in no order.
        if (fields.get("RemoteManagers") instanceof List<?> managers) {
          fields.put(
              "RemoteManagers",
              managers.stream().sorted(Comparator.comparing(String::valueOf)).toList());
        }
        yield fields;
      }
      case List<?> list -> new ArrayList<>(list.stream().map(OutputNormalizer::sorted).toList());
      case null -> null;
      default -> json;
    };
  }

  /**
   * Removes what is random: node and slot, order, the leader, the state of a task that does not run
   * yet, free addresses, the number of update events, and the progress of a container that counts
   * its lines.
   *
   * @param election whether the read was recorded after an election, when a node may or may not
   *     have found its new leader
   */
  static String unordered(String normal, boolean election) {
    return normal
        .lines()
        .filter(line -> !line.isBlank())
        .map(line ->
            (election ? line.replaceAll("\\b(Ready|Unknown)\\b", "<FOUND-OR-NOT>") : line)
                .replaceAll("node\\d", "<NODE>")
                .replace("<ID> *", "<ID>")
                .replace("\\_ ", "")
                .replaceAll(",$", "")
                .replaceAll("Ready[ |]+(Assigned|Accepted|Preparing|Ready)\\b", "Ready Ready")
                .replaceAll("10\\.0\\.\\d+\\.<X>", "10.0.<X>.<X>")
                .replaceAll("(\\w)\\.\\d+(?=[ .,|@\"]|$)", "$1.<SLOT>")
                .replaceAll("^Networks: (\\w+) (\\w+)$", "Networks: <TWO>")
                .replaceAll("(?:stderr: )?(.*)\\b(?:line|err) \\d+$", "$1<OUTPUT>")
                .replaceAll(" +", " "))
        .sorted()
        .reduce(
            "",
            (all, line) ->
                PLAIN_UPDATE.matcher(line).matches() && all.contains(line + "\n")
                    ? all
                    : all + line + "\n");
  }
}
