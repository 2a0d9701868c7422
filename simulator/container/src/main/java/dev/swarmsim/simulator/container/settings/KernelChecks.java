package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What runc and the kernel check in sysctls, ulimits, the host name and the environment.
 *
 * <p>What depends on the host is assumed to work: raising a ulimit, and {@code net.*} sysctls other
 * than the well-known ones of the host.
 */
final class KernelChecks {
  private static final int MAX_HOSTNAME_BYTES = 64;

  /** The highest {@code fs.nr_open}, which systemd sets. */
  private static final long MAX_OPEN_FILES = 1_073_741_816;

  /** In the order of the kernel's numbers. */
  private static final List<String> ULIMITS =
      List.of(
          "CPU FSIZE DATA STACK CORE RSS NPROC NOFILE MEMLOCK AS LOCKS SIGPENDING MSGQUEUE NICE RTPRIO RTTIME"
              .split(" ", -1));

  private static final String OF_IPC =
      "kernel\\.(msgmax|msgmnb|msgmni|sem|shmall|shmmax|shmmni|shm_rmid_forced)|fs\\.mqueue\\..*";

  /** The directories that every network namespace has, and the files of the smaller ones. */
  private static final String PRESENT =
      "kernel\\..*|fs\\.mqueue\\.(msg_default|msg_max|msgsize_default|msgsize_max|queues_max)"
          + "|net\\.(bridge|core|ipv4|ipv6|mpls|mptcp|netfilter|sctp|unix|vsock)\\..+";

  /** Well-known network settings that exist only for the host. */
  private static final String ABSENT =
      "net\\.(core\\.(netdev_.*|default_qdisc|busy_(poll|read)|bpf_jit_.*)"
          + "|ipv4\\.((tcp|udp)_mem|tcp_max_orphans|tcp_tw_recycle))";

  /** Well-known network settings that a container can only read. */
  private static final String READ_ONLY =
      "net\\.(core\\.[rw]mem_(max|default)|netfilter\\.nf_conntrack_(max|buckets|expect_max))";

  /** Settings whose values are not numbers. */
  private static final String TEXTUAL =
      ".*(domainname|congestion_control|_key|_secret|nf_log.*|scheduler|path_manager|_alg|_mode|_mask)";

  private KernelChecks() {}

  /** What runc checks before it creates the namespaces. */
  static void names(ContainerSettings settings) {
    JsonView host = settings.host();
    for (JsonView limit : host.objects("Ulimits")) {
      if (!ULIMITS.contains(name(limit))) {
        throw Errors.ofRunc("wrong rlimit value: RLIMIT_%s", name(limit));
      }
    }
    for (String key : host.map("Sysctls").keySet()) {
      sysctlName(dotted(key), host);
    }
    if (!settings.config().text("Domainname").isEmpty()) {
      sysctlName("kernel.domainname", host);
    }
  }

  private static String name(JsonView limit) {
    return limit.text("Name").toUpperCase(Locale.ROOT);
  }

  /** A name whose first separator is a slash has dots and slashes swapped. */
  private static String dotted(String key) {
    return key.matches("[^.]*/.*")
        ? key.replace('.', '\0').replace('/', '.').replace('\0', '/')
        : key;
  }

  private static void sysctlName(String name, JsonView host) {
    if (name.matches(OF_IPC)) {
      if (host.text("IpcMode").equals("host")) {
        throw Errors.ofRunc("sysctl \"%s\" is not allowed in the hosts ipc namespace", name);
      }
    } else if (name.startsWith("net.")) {
      if (host.text("NetworkMode").equals("host")) {
        throw Errors.ofRunc("sysctl \"%s\" not allowed in host network namespace", name);
      }
    } else if (!name.matches("kernel\\.(host|domain)name") || host.text("UTSMode").equals("host")) {
      throw Errors.ofRunc("sysctl \"%s\" is not in a separate kernel namespace", name);
    } else if (name.equals("kernel.hostname")) {
      throw Errors.ofRunc(
          "sysctl \"%s\" is not allowed as it conflicts with the OCI \"hostname\" field", name);
    }
  }

  static void environment(List<String> variables) {
    for (String variable : variables) {
      if (variable.indexOf('\0') >= 0) {
        throw Errors.ofInit(
            "environment variable value can't contain null(\\x00): \"%s\"",
            variable.replace("\0", "\\x00"));
      }
    }
  }

  /** What the kernel rejects. */
  static void values(ContainerSettings settings) {
    String hostname = settings.config().text("Hostname");
    if (hostname.getBytes(StandardCharsets.UTF_8).length > MAX_HOSTNAME_BYTES) {
      throw Errors.ofInit("sethostname: invalid argument");
    }
    for (Map.Entry<String, String> sysctl : settings.host().map("Sysctls").entrySet()) {
      sysctlValue(sysctl.getKey(), sysctl.getValue());
    }
    for (JsonView limit : settings.host().objects("Ulimits")) {
      // As unsigned numbers, -1 is the highest: unlimited.
      boolean inverted = Long.compareUnsigned(limit.number("Soft"), limit.number("Hard")) > 0;
      if (inverted
          || (name(limit).equals("NOFILE")
              && Long.compareUnsigned(limit.number("Hard"), MAX_OPEN_FILES) > 0)) {
        throw Errors.ofInit(
            "error setting rlimits for ready process: error setting rlimit type %d: %s",
            ULIMITS.indexOf(name(limit)),
            inverted ? "invalid argument" : "operation not permitted");
      }
    }
  }

  private static void sysctlValue(String key, String value) {
    String name = dotted(key);
    String path = "/proc/sys/" + key.replace('.', '/');
    if (!name.matches(PRESENT) || name.matches(ABSENT)) {
      throw Errors.ofInit("open %s: no such file or directory", path);
    } else if (name.matches(READ_ONLY)) {
      throw Errors.ofInit("open %s: permission denied", path);
    } else if (!name.matches(TEXTUAL) && !value.matches("[-0-9,\\s]*|0x\\p{XDigit}+")) {
      throw Errors.ofInit("write %s: invalid argument", path);
    }
  }
}
