package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.DnsConfig;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.Identity;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.container.shell.SystemView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ExecPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Builds the host name, environment variables and files that a container's processes see. */
final class ProcessContexts {
  /** Typical ID of the second process in a container; the threads of runc use those before it. */
  static final int FIRST_CHILD_PID = 7;

  private static final int SHORT_ID = 12;
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private static final Pattern BUSYBOX =
      Pattern.compile("(docker.io/)?(library/)?busybox([:@].*)?");
  private static final String BUSYBOX_USERS =
"""
root:x:0:0:root:/root:/bin/sh
daemon:x:1:1:daemon:/usr/sbin:/bin/false
bin:x:2:2:bin:/bin:/bin/false
sys:x:3:3:sys:/dev:/bin/false
sync:x:4:100:sync:/bin:/bin/sync
mail:x:8:8:mail:/var/spool/mail:/bin/false
www-data:x:33:33:www-data:/var/www:/bin/false
operator:x:37:37:Operator:/var:/bin/false
nobody:x:65534:65534:nobody:/home:/bin/false
""";

  private ProcessContexts() {}

  /**
   * Returns the context of the main process.
   *
   * @param files files in addition to the standard ones
   * @param changes file changes by other processes
   * @param input its standard input
   */
  static ProcessContext of(
      Container container,
      Map<String, String> files,
      List<FileChange> changes,
      StandardInput input,
      SystemView system) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    return new ProcessContext(
        host(container),
        variables(container, spec.getEnvList(), spec.getTty()),
        files(container, files),
        container.startedAtNanos(),
        changes,
        input,
        mounts(container),
        UnixPaths.resolve("/", spec.getDir()),
        spec.getInit() ? FIRST_CHILD_PID : 1,
        identity(spec, ""),
        system);
  }

  /** Returns the standard files of a container merged with {@code more}. */
  static Map<String, String> files(Container container, Map<String, String> more) {
    var all = new TreeMap<>(standardFiles(container));
    ContainerSpec spec = container.task().getSpec().getContainer();
    if (BUSYBOX.matcher(spec.getImage()).matches()) {
      all.put("/etc/passwd", BUSYBOX_USERS);
    }
    all.putAll(more);
    return all;
  }

  /** Returns the context of a {@code docker exec} process. */
  static ProcessContext ofExec(
      Container container,
      ExecPlan plan,
      String directory,
      Map<String, String> files,
      long startedAtNanos,
      List<FileChange> changes,
      StandardInput input,
      int pid,
      SystemView system) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    var all = new ArrayList<>(spec.getEnvList());
    all.addAll(plan.environment());
    return new ProcessContext(
        host(container),
        variables(container, all, plan.terminal()),
        files,
        startedAtNanos,
        changes,
        input,
        mounts(container),
        UnixPaths.resolve("/", directory.isEmpty() ? spec.getDir() : directory),
        pid,
        identity(spec, plan.user()),
        system);
  }

  /** Returns the context of a health check. */
  static ProcessContext ofHealthCheck(
      Container container, Map<String, String> files, long startedAtNanos, SystemView system) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    return new ProcessContext(
        host(container),
        variables(container, spec.getEnvList(), spec.getTty()),
        files,
        startedAtNanos,
        List.of(),
        StandardInput.NONE,
        mounts(container),
        UnixPaths.resolve("/", spec.getDir()),
        FIRST_CHILD_PID,
        identity(spec, ""),
        system);
  }

  /**
   * Returns a container's mounts, including those of {@code --tmpfs}, which are not in its spec.
   */
  static MountTable mounts(Container container) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    if (container.own().map(plan -> plan.host().get("Tmpfs")).orElse(null)
        instanceof Map<?, ?> tmpfs) {
      ContainerSpec.Builder all = spec.toBuilder();
      tmpfs
          .keySet()
          .forEach(target ->
              all.addMountsBuilder().setType(Mount.Type.TMPFS).setTarget(target.toString()));
      return MountTable.of(all.build());
    }
    return MountTable.of(spec);
  }

  private static Identity identity(ContainerSpec spec, String user) {
    return new Identity(user.isEmpty() ? spec.getUser() : user, spec.getGroupsList());
  }

  private static String host(Container container) {
    String configured = container.task().getSpec().getContainer().getHostname();
    return configured.isEmpty() ? container.id().substring(0, SHORT_ID) : configured;
  }

  private static Map<String, String> variables(
      Container container, List<String> environment, boolean terminal) {
    var variables = new TreeMap<String, String>();
    variables.put("HOME", "/root");
    variables.put("HOSTNAME", host(container));
    variables.put("PATH", PATH);
    if (terminal) {
      variables.put("TERM", "xterm");
    }
    for (String entry : environment) {
      int sign = entry.indexOf('=');
      if (sign > 0) {
        variables.put(entry.substring(0, sign), entry.substring(sign + 1));
      } else {
        variables.remove(entry);
      }
    }
    return variables;
  }

  private static Map<String, String> standardFiles(Container container) {
    return Map.of(
        "/etc/hostname",
        host(container) + "\n",
        "/etc/hosts",
        hosts(container),
        "/etc/resolv.conf",
        resolver(container));
  }

  /**
   * Builds {@code /etc/hosts}: localhost, the spec's extra hosts, and the container's address on
   * each network.
   */
  static String hosts(Container container) {
    var text =
        new StringBuilder("127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n");
    for (String entry : container.task().getSpec().getContainer().getHostsList()) {
      text.append(entry.replaceFirst(" +", "\t").replace("host-gateway\t", "172.17.0.1\t"));
      text.append('\n');
    }
    String domain =
        container.own().map(plan -> new JsonView(plan.config()).text("Domainname")).orElse("");
    String names = (domain.isEmpty() ? "" : host(container) + "." + domain + " ") + host(container);
    for (NetworkAttachment attachment : container.task().getNetworksList()) {
      for (String address : attachment.getAddressesList()) {
        text.append(address.replaceFirst("/.*", "")).append('\t').append(names).append('\n');
      }
    }
    return text.toString();
  }

  /**
   * Builds {@code /etc/resolv.conf}. On a user-defined network, the embedded resolver forwards to
   * the configured servers.
   */
  private static String resolver(Container container) {
    DnsConfig dns = container.task().getSpec().getContainer().getDns();
    boolean embedded =
        dns.getNameserversCount() == 0
            || container.task().getNetworksList().stream()
                .map(attachment -> attachment.getNetwork().getSpec().getAnnotations().getName())
                .anyMatch(name -> !name.matches("bridge|host|none"));
    var text = new StringBuilder();
    if (dns.getSearchCount() > 0 && !dns.getSearchList().equals(List.of("."))) {
      text.append("search ").append(String.join(" ", dns.getSearchList())).append('\n');
    }
    for (String server : embedded ? List.of("127.0.0.11") : dns.getNameserversList()) {
      text.append("nameserver ").append(server).append('\n');
    }
    var options = new ArrayList<>(dns.getOptionsList());
    if (embedded && options.stream().noneMatch(option -> option.startsWith("ndots:"))) {
      options.add("ndots:0");
    }
    return options.isEmpty()
        ? text.toString()
        : text + "options " + String.join(" ", options) + "\n";
  }
}
