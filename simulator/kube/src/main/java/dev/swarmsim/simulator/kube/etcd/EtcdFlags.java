package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.simulator.scenario.Settings;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The flags in the manifest of etcd's static pod.
 *
 * @param values by their names without dashes; it has every flag that is simulated
 */
public record EtcdFlags(SortedMap<String, String> values) {
  public static final String NAME = "name";
  public static final String DATA_DIR = "data-dir";
  public static final String PEER_URL = "initial-advertise-peer-urls";
  public static final String CLUSTER = "initial-cluster";
  public static final String STATE = "initial-cluster-state";
  public static final String TOKEN = "initial-cluster-token";
  public static final String FORCE = "force-new-cluster";
  public static final String STRICT = "strict-reconfig-check";
  public static final String HEARTBEAT = "heartbeat-interval";
  public static final String ELECTION = "election-timeout";
  public static final String PRE_VOTE = "pre-vote";

  public static final String DEFAULT_DATA_DIR = "/var/lib/etcd";
  public static final String DEFAULT_TOKEN = "etcd-cluster";

  private static final long MAX_ELECTION_MILLIS = 50_000;

  public EtcdFlags {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /** Returns what kubeadm writes for the first member of a cluster. */
  static EtcdFlags of(String machine, String peerUrl, RaftConfig timing) {
    long heartbeatMillis = timing.tickNanos() / Times.MILLISECOND;
    return new EtcdFlags(new TreeMap<>())
        .with(NAME, machine)
        .with(DATA_DIR, DEFAULT_DATA_DIR)
        .with(PEER_URL, peerUrl)
        .with(CLUSTER, machine + "=" + peerUrl)
        .with(STATE, "new")
        .with(TOKEN, DEFAULT_TOKEN)
        .with(FORCE, "false")
        .with(STRICT, "true")
        .with(HEARTBEAT, Long.toString(heartbeatMillis))
        .with(ELECTION, Long.toString(heartbeatMillis * timing.electionTicks()))
        .with(PRE_VOTE, Boolean.toString(timing.preVote()));
  }

  /** Returns etcd's own defaults, which hold for each flag that a manifest leaves out. */
  public static EtcdFlags defaults(String name) {
    return of(name, "http://localhost:2380", Settings.docker().ofEtcd())
        .with(DATA_DIR, name + ".etcd");
  }

  /** Throws an {@link EtcdException} for what etcd rejects before it reads its data. */
  public void check(EtcdUrls urls) {
    long heartbeat = millis(HEARTBEAT);
    long election = millis(ELECTION);
    if (heartbeat == 0) {
      throw new EtcdException("--heartbeat-interval must be >0 (set to 0ms)");
    } else if (5 * heartbeat > election) {
      throw new EtcdException(
          "--election-timeout[%dms] should be at least as 5 times as --heartbeat-interval[%dms]"
              .formatted(election, heartbeat));
    } else if (election > MAX_ELECTION_MILLIS) {
      throw new EtcdException(
          "--election-timeout[%dms] is too long, and should be set less than %dms"
              .formatted(election, MAX_ELECTION_MILLIS));
    } else if (!text(STATE).matches("new|existing")) {
      throw new EtcdException(
          "invalid value \"%s\" for flag -initial-cluster-state: use new or existing"
              .formatted(text(STATE)));
    } else if (text(NAME).isEmpty() || text(DATA_DIR).isEmpty()) {
      throw new EtcdException("--name and --data-dir cannot be empty");
    }
    urls.cluster(text(CLUSTER));
    urls.canonical(text(PEER_URL));
  }

  private long millis(String flag) {
    if (!text(flag).matches("[0-9]{1,15}")) {
      throw new EtcdException(
          "invalid argument \"%s\" for \"--%s\" flag: use a whole number of at most 15 digits"
              .formatted(text(flag), flag));
    }
    return Long.parseLong(text(flag));
  }

  public EtcdFlags with(String flag, String value) {
    var changed = new TreeMap<>(values);
    changed.put(flag, value);
    return new EtcdFlags(changed);
  }

  /** Returns the flags for joining these members, which include this one. */
  public EtcdFlags joining(String cluster) {
    return with(CLUSTER, cluster).with(STATE, "existing");
  }

  public String text(String flag) {
    return values.get(flag);
  }

  public boolean isOn(String flag) {
    return text(flag).equals("true");
  }

  /** Returns a flag that is given in milliseconds. */
  public long nanos(String flag) {
    return Long.parseLong(text(flag)) * Times.MILLISECOND;
  }

  /** Returns how long a request may take: 5 s and two election timeouts. */
  public long requestTimeoutNanos() {
    return 5 * Times.SECOND + 2 * nanos(ELECTION);
  }

  /** Returns a configuration of Raft with the timing of these flags. */
  RaftConfig appliedTo(RaftConfig config) {
    return config
        .but()
        .tickNanos(nanos(HEARTBEAT))
        .electionTicks((int) (nanos(ELECTION) / nanos(HEARTBEAT)))
        .preVote(isOn(PRE_VOTE))
        .build();
  }
}
