package dev.swarmsim.simulator.scenario.read;

import static dev.swarmsim.simulator.scenario.read.KeyTable.object;
import static dev.swarmsim.simulator.scenario.read.KeyTable.optional;
import static dev.swarmsim.simulator.scenario.read.KeyTable.required;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.ANY;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DISTRIBUTION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DURATION;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.DURATION_RANGE;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.FLAG;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.PROBABILITY;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.SIZE;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.TEXT;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.TEXTS;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.decimal;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.either;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.integer;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.pattern;
import static dev.swarmsim.simulator.scenario.read.ValueSchema.words;

import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Orchestrator;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.read.KeyTable.KeyRow;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys of a scenario file, apart from those of {@linkplain StepKeys steps}, {@linkplain
 * BehaviourKeys containers} and {@linkplain ExpectKeys expectations}.
 */
final class ScenarioKeys {
  private static final ValueSchema COUNT_RANGE =
      either(integer(0, 10_000), pattern("a range", "(log:)? *[0-9]+( *\\.\\. *[0-9]+)?"));

  static final KeyTable PLUGINS =
      new KeyTable(
          "Plugins",
          optional("volume", TEXTS, "volume drivers, such as `[rexray/ebs]`"),
          optional("log", TEXTS, "log drivers, such as `[loki]`"),
          optional("network", TEXTS, "network drivers, such as `[weave]`"));
  private static final KeyRow INSTALLED =
      optional(
          "plugins",
          either(PLUGINS.value(), TEXTS.as("list")),
          "the installed plugins. In a list, names with `log` or `loki` are log plugins, names with"
              + " `net`, `network` or `weave` are network plugins, and the rest are volume"
              + " plugins");
  private static final KeyRow RESOURCES =
      optional(
          "generic-resources",
          TEXTS.as("count or list of names").byName("kind"),
          "resources that services can reserve, such as `{ssd: 2, gpu: [GPU-1f, GPU-2c]}`");
  private static final KeyRow PATHS =
      optional(
          "host-paths",
          TEXTS.as("list of paths"),
          "the paths that bind mounts find, each with its parents and everything below it. System"
              + " paths such as `/proc` and `/var/run/docker.sock` always exist",
          "`/data`, `/etc`, `/home`, `/media`, `/mnt`, `/opt`, `/root`, `/run`, `/srv`, `/tmp`,"
              + " `/var`");

  private static final KeyRow PLATFORM =
      optional("platform", BehaviourKeys.PLATFORM, "the processor", "`linux/amd64`");

  static final KeyTable GROUP =
      new KeyTable(
          "Group",
          required("count", integer(0, 10_000), "the number of machines"),
          optional("cpu", decimal("0.1", "1024"), "the CPUs of each machine", "`4`"),
          optional("memory", SIZE, "the memory of each machine", "`8g`"),
          optional("zones", TEXTS, "values of the node label `zone`, assigned in turn"),
          optional("labels", TEXT.byName("label"), "node labels, such as `{disk: ssd}`"),
          optional(
              "engine-labels",
              TEXT.byName("label"),
              "Engine labels, for constraints such as `engine.labels.disk==ssd`"),
          INSTALLED,
          RESOURCES,
          PATHS,
          PLATFORM);

  static final KeyTable MACHINE =
      new KeyTable(
          "Machine",
          optional(
              "ip",
              TEXT.as("IPv4 address"),
              "the machine's address",
              "192.168.99.1 for m1, 192.168.100.1 for w1, 192.168.200.1 for n1; the others follow,"
                  + " 250 in each /24"),
          inherited(INSTALLED),
          inherited(RESOURCES),
          inherited(PATHS),
          inherited(PLATFORM));

  static final KeyTable CLUSTER =
      new KeyTable(
          "Cluster",
          optional(
              "orchestrator", words("swarm", "kubernetes"), "what runs on the machines", "`swarm`"),
          optional(
              "managers",
              either(integer(0, 99), GROUP.value()),
              "the managers m1, m2, and so on. 0 is allowed if all machines are `spare` and a step"
                  + " runs `swarm init`",
              "required without `from` or `control-planes`"),
          optional(
              "control-planes",
              either(integer(1, 99), GROUP.value()),
              "on Kubernetes, another name for `managers`: the control planes cp1, cp2, and so on",
              "none"),
          optional(
              "workers",
              either(integer(0, 10_000), GROUP.value()),
              "the workers w1, w2, and so on",
              "none"),
          optional(
              "spare",
              either(integer(0, 10_000), GROUP.value()),
              "machines outside the swarm: n1, n2, and so on",
              "none"),
          optional(
              "nodes",
              MACHINE.value().byName("name"),
              "single machines that differ from their group, such as `{w2: {ip: 192.168.7.20}}`"),
          optional(
              "from",
              TEXT.as("path"),
              "a swarm file, in place of `managers`, `workers` and `nodes`"),
          optional("static-pods", FLAG, "whether kubelets run the control plane", "`false`"),
          optional(
              "quorum-rule",
              words("majority", "half"),
              "`majority` is N/2 + 1. `half` is (N + 1)/2 in integer division, which is unsafe for"
                  + " even N",
              "`majority`"));

  static final KeyTable SETTINGS =
      new KeyTable(
          "Settings",
          optional("tick", DURATION, "the unit of Raft's timers, from 1 ms to 1 h", "`1s`"),
          optional(
              "heartbeat-ticks",
              integer(1, 10_000),
              "the ticks between the leader's heartbeats",
              "`1`"),
          optional(
              "election-ticks",
              integer(2, 100_000),
              "E, which must exceed `heartbeat-ticks`. A follower starts an election after E to"
                  + " 2E-1 silent ticks",
              "`10`"),
          optional(
              "election-rules",
              words("etcd", "paper"),
              "`etcd` has Docker's timers, and managers save before they send. `paper` follows the"
                  + " Raft paper, as the Raft library does",
              "`etcd`"),
          optional(
              "pre-vote",
              FLAG,
              "whether a follower first checks that it could win",
              "`false`; on Kubernetes `true`"),
          optional(
              "heartbeat-interval",
              DURATION,
              "on Kubernetes: the time between the heartbeats of etcd's leader",
              "100ms"),
          optional(
              "election-timeout",
              DURATION,
              "on Kubernetes: how long a member of etcd waits for a heartbeat, and up to as long"
                  + " again",
              "1s"),
          optional("check-quorum", FLAG, "whether a leader without a quorum steps down", "`true`"),
          optional(
              "snapshot-every",
              integer(1, 1_000_000_000),
              "the log entries between snapshots",
              "`10000`"),
          optional(
              "entries-kept",
              integer(0, 1_000_000),
              "the log entries that are kept for slow followers",
              "`500`"),
          optional(
              "message-bytes",
              integer(1, 1_000_000_000),
              "the most bytes of log entries in a message; one entry always fits",
              "`65535`"),
          optional(
              "dispatcher-heartbeat",
              DURATION,
              "the interval at which a worker reports to its manager",
              "`5s`"),
          optional(
              "task-history",
              integer(0, 1000),
              "the tasks that are kept for each slot, including the current one",
              "`5`"));

  static final KeyTable NETWORK =
      new KeyTable(
          "Network",
          optional("delay", DISTRIBUTION, "the one-way latency", "`{min: 0.2ms, exp: 0.3ms}`"),
          optional(
              "wire",
              words("netty", "direct"),
              "`netty` sends bytes and frames, as on sockets. `direct` passes objects and is"
                  + " faster",
              "`netty`"),
          optional(
              "model",
              words("stream", "datagram"),
              "`stream` loses nothing within a connection, like TCP. `datagram` sends each Raft"
                  + " message alone, like UDP",
              "`stream`"),
          optional(
              "loss",
              PROBABILITY,
              "with `model: datagram`, the probability that a datagram is lost",
              "`0`"),
          optional(
              "duplicate",
              PROBABILITY,
              "with `model: datagram`, the probability that a datagram arrives twice",
              "`0`"),
          optional(
              "reorder",
              FLAG,
              "with `model: datagram`, whether datagrams can overtake each other",
              "`true`"));

  static final KeyTable DISK =
      new KeyTable(
          "Disk",
          optional(
              "sync", DISTRIBUTION, "the time until a write is durable", "`{min: 1ms, exp: 1ms}`"));

  static final KeyTable CLOCKS =
      new KeyTable(
          "Clocks",
          required(
              "drift",
              TEXT.as("range, such as `-200..200ppm`"),
              "the range from which each machine draws its drift once; at most 100000ppm either"
                  + " way"));

  static final KeyTable CLIENTS =
      new KeyTable(
          "Clients",
          required("from", DURATION, "the time from which operations start"),
          required("to", DURATION, "the time until which operations start"),
          required(
              "rate",
              pattern("`0.001/s` to `100000/s`", "[0-9]+(\\.[0-9]+)?/s"),
              "the operations of the whole group in a second, if responses arrive in time"),
          optional(
              "clients",
              integer(1, 1000),
              "the number of clients, each of which runs one operation at a time",
              "`1`"),
          optional(
              "ops",
              words("put", "get", "cas", "remove").oneOrList(),
              "the operations; each entry is equally likely. `cas` replaces the value that the"
                  + " client saw last",
              "`[put, get, cas]`"),
          optional("keys", integer(1, 1000), "the number of keys, which the clients share", "`4`"),
          optional(
              "on",
              StepKeys.TARGET,
              "each attempt goes to a random one of these nodes",
              "`managers`"),
          optional("timeout", DURATION, "the time after which a client tries another node", "`5s`"),
          optional("retries", integer(0, 100), "the most retries of an operation", "`3`"));

  static final KeyTable SERIES =
      new KeyTable(
          "Series",
          required(
              "again", drawn(StepKeys.DRAWN).as("a step without its time"), "the fault to repeat"),
          required("times", COUNT_RANGE, "the number of repetitions"),
          required("every", DURATION_RANGE, "the time between two repetitions"));

  static final KeyTable VARIATION =
      new KeyTable(
          "Variation",
          optional(
              "managers",
              ANY.as("number or placeholder"),
              "the number of managers, at most as many as in `cluster`"),
          optional(
              "control-planes", ANY.as("number or placeholder"), "another name for `managers`"),
          optional(
              "workers",
              ANY.as("number or placeholder"),
              "the number of workers, at most as many as in `cluster`"),
          optional("settings", drawn(SETTINGS), "replaces the scenario's `settings`"),
          optional("network", drawn(NETWORK), "replaces the scenario's `network`"),
          optional("disk", drawn(DISK), "replaces the scenario's `disk`"));

  static final KeyTable RANDOM =
      new KeyTable(
          "Random steps",
          optional("pick", COUNT_RANGE, "the number of faults for each seed", "`1`"),
          required(
              "from",
              either(
                      words(RandomCatalogue.faults().toArray(String[]::new)),
                      drawn(StepKeys.DRAWN),
                      SERIES.value())
                  .list()
                  .as(
                      "list of [names](#random-faults), steps without their time, and"
                          + " [series](#series)"),
              "the kinds of faults to draw from"),
          required("during", DURATION_RANGE, "the period of the faults; none lasts beyond its end"),
          optional(
              "for",
              DURATION_RANGE,
              "the duration of a fault, unless its kind sets one",
              "`log:1s..1m`"),
          optional(
              "budget",
              words("none", "quorum"),
              "`quorum` always leaves a majority of the managers unaffected. With `none`, the"
                  + " quorum formula decides whether the swarm may be unavailable",
              "`none`"),
          optional("operations", COUNT_RANGE, "the number of commands for each seed", "`0`"),
          optional(
              "commands",
              either(
                      words(
                          Stream.of(Orchestrator.values())
                              .flatMap(one -> one.toProfile().randomCommands().keySet().stream())
                              .distinct()
                              .toArray(String[]::new)),
                      TEXT)
                  .list(),
              "the commands to draw from, which run on a live manager: lines for docker or kubectl,"
                  + " or the names "
                  + FormatTables.code(
                      List.copyOf(OrchestratorProfile.SWARM.randomCommands().keySet()))
                  + "; on Kubernetes "
                  + FormatTables.code(
                      List.copyOf(OrchestratorProfile.KUBERNETES.randomCommands().keySet()))),
          optional("vary", VARIATION.value(), "parts of the scenario that are drawn for each seed"),
          optional(
              Expectations.MAY_BE_UNTESTED,
              FLAG,
              "whether a campaign passes although one of the `commands` never succeeds, or no fault"
                  + " has an effect",
              "`false`"));

  static final KeyTable LIVENESS =
      new KeyTable(
          "Liveness",
          required(
              "heal",
              DURATION,
              "the time at which the core is healed. From then on no step starts and no fault"
                  + " expires"),
          optional(
              "core",
              words("random-majority", "all"),
              "the managers to heal: as few as can make progress, or all",
              "`random-majority`"),
          required("converge-within", DURATION, "the time that the swarm has to recover"),
          StepKeys.MAY_BE_UNTESTED);

  static final KeyTable FAILING =
      new KeyTable(
          "Expected failure",
          optional(
              "breaks",
              TEXT.as("check"),
              "exactly this check must fail: one under `always`, or `liveness` or `history` if the"
                  + " file has them"),
          optional(
              "fails",
              TEXT.as("signature"),
              "the first failure must have this signature, as `swarmsim shrink` writes it"));

  static final KeyTable LIMITS =
      new KeyTable(
          "Limits",
          required("events", integer(1, 1_000_000_000_000L), "a run with more events fails"));

  static final KeyTable SCENARIO =
      new KeyTable(
          "Scenario",
          required("scenario", ValueSchema.of("`1`", "const", 1), "the version of the format"),
          required(
              "name",
              TEXT.with("pattern", "^[a-z0-9][a-z0-9-]{0,62}$")
                  .as("up to 63 lowercase letters, digits and `-`"),
              "the name in reports and recordings"),
          optional("about", TEXT, "a description"),
          optional(
              "seed",
              either(ValueSchema.of("", "type", "integer"), pattern("", "0x[0-9a-fA-F]{1,16}"))
                  .as("number, such as `7` or `0x1f`"),
              "the seed of all random streams",
              "`42`"),
          optional("seeds", TEXT.as("range"), "the seeds of a campaign", "0..9999"),
          optional(
              "served",
              TEXT.as("date"),
              "when the served cluster booted from which the file was saved. The run then makes the"
                  + " same random choices, and each step waits for the other events of its time"),
          optional(
              "replay",
              FLAG,
              "whether it [replays an outage](../reference/replay.md#the-verdict-of-a-replay)",
              "`false`"),
          optional(
              "ends",
              DURATION,
              "the length of the run",
              "10 s after the latest time in the file, or a minute after the deadline of a"
                  + " `settles`, and then until the cluster [has"
                  + " reacted](../reference/scenario.md#the-end-of-a-run)"),
          required("cluster", CLUSTER.value(), "the machines"),
          optional("settings", SETTINGS.value(), "settings of Raft and of the swarm", "Docker's"),
          optional(
              "network",
              NETWORK.value(),
              "the latency and the model of the network",
              "one data centre"),
          optional("disk", DISK.value(), "the latency of the disks", "SSDs"),
          optional("clocks", CLOCKS.value(), "the drift of the clocks", "exact clocks"),
          optional(
              "images",
              BehaviourKeys.BEHAVIOUR.value().byName("image"),
              "how the containers of an image behave: `nginx`, or `nginx:bad` for one tag",
              "they run their command"),
          optional(
              "services",
              BehaviourKeys.BEHAVIOUR.value().byName("service"),
              "how the containers of a service behave; replaces the entry of its image"),
          optional("files", TEXT.byName("path"), "files that docker commands can open"),
          optional("workload", CLIENTS.value().oneOrList(), "clients that read and write"),
          optional(
              "steps",
              StepKeys.TIMED.list().as("list of [steps](#step)"),
              "commands and faults, in order of time"),
          optional("random", RANDOM.value(), "faults and commands that are drawn for each seed"),
          optional("swarm", RANDOM.value(), "another name for `random`"),
          optional(
              "liveness", LIVENESS.value(), "how the swarm must recover at the end", "not checked"),
          optional(
              "expect", ExpectKeys.EXPECTATIONS.value(), "checks and conditions", "all checks"),
          optional(
              "exercise", ExerciseKeys.EXERCISE.value(), "a task for a student, after the steps"),
          optional(
              "verdict",
              either(
                  words("holds"),
                  ValueSchema.of(
                      FAILING.value().syntax(),
                      "allOf",
                      List.of(FAILING.value()),
                      "minProperties",
                      1,
                      "maxProperties",
                      1)),
              "the outcome with which the run passes",
              "`holds`"),
          optional(
              "limits",
              LIMITS.value(),
              "a bound on the whole run",
              "50,000,000 events in each virtual day"),
          optional(
              "imported",
              TEXT,
              "a swarm file that swarmsim has embedded, for `cluster: {from: imported}`"));

  private ScenarioKeys() {}

  static String schema() {
    return object(SCENARIO.keys()).with("title", "swarmsim scenario").file();
  }

  private static KeyRow inherited(KeyRow key) {
    return optional(
        key.name(), key.value(), "replaces the group's `%s`".formatted(key.name()), "the group's");
  }

  /** Returns a table's mapping with any values, since they may be placeholders. */
  private static ValueSchema drawn(KeyTable table) {
    ValueSchema unchecked = object(table.keys().stream().map(StepKeys::unchecked).toList());
    return drawn(unchecked).as(table.value().syntax() + " with placeholders");
  }

  private static ValueSchema drawn(ValueSchema value) {
    return either(value, object(List.of(required("any", ANY.list(), "one of these, at random"))));
  }
}
