package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.container.files.FileChange;
import dev.swarmsim.simulator.container.files.MountTable;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the host name, environment variables and files that a container's processes see. */
final class ProcessContexts {
  /** Typical ID of the second process in a container; the threads of runc use those before it. */
  static final int FIRST_CHILD_PID = 7;

  private static final int SHORT_ID = 12;
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private ProcessContexts() {}

  /**
   * Returns the context of the main process.
   *
   * @param files files in addition to the standard ones
   * @param changes file changes by other processes
   * @param input its standard input
   * @param fullySimulated whether unsupported commands fail
   */
  static ProcessContext of(
      Container container,
      Map<String, String> files,
      List<FileChange> changes,
      StandardInput input,
      boolean fullySimulated) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    return new ProcessContext(
        host(container),
        variables(container, spec.getEnvList()),
        files(container, files),
        container.startedAtNanos(),
        changes,
        input,
        fullySimulated,
        mounts(container),
        UnixPaths.resolve("/", spec.getDir()),
        spec.getInit() ? FIRST_CHILD_PID : 1);
  }

  /** Returns the standard files of a container merged with {@code more}. */
  static Map<String, String> files(Container container, Map<String, String> more) {
    var all = new TreeMap<>(standardFiles(container));
    all.putAll(more);
    return all;
  }

  /** Returns the context of a {@code docker exec} process. */
  static ProcessContext ofExec(
      Container container,
      List<String> environment,
      Map<String, String> files,
      long startedAtNanos,
      List<FileChange> changes,
      StandardInput input,
      int pid) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    var all = new ArrayList<>(spec.getEnvList());
    all.addAll(environment);
    return new ProcessContext(
        host(container),
        variables(container, all),
        files,
        startedAtNanos,
        changes,
        input,
        true,
        mounts(container),
        UnixPaths.resolve("/", spec.getDir()),
        pid);
  }

  /** Returns the context of a health check. */
  static ProcessContext ofHealthCheck(
      Container container, Map<String, String> files, long startedAtNanos) {
    ContainerSpec spec = container.task().getSpec().getContainer();
    return new ProcessContext(
        host(container),
        variables(container, spec.getEnvList()),
        files,
        startedAtNanos,
        List.of(),
        StandardInput.NONE,
        false,
        mounts(container),
        UnixPaths.resolve("/", spec.getDir()),
        FIRST_CHILD_PID);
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
          .forEach(
              target ->
                  all.addMountsBuilder().setType(Mount.Type.TMPFS).setTarget(target.toString()));
      return MountTable.of(all.build());
    }
    return MountTable.of(spec);
  }

  private static String host(Container container) {
    String configured = container.task().getSpec().getContainer().getHostname();
    return configured.isEmpty() ? container.id().substring(0, SHORT_ID) : configured;
  }

  private static Map<String, String> variables(Container container, List<String> environment) {
    var variables = new TreeMap<String, String>();
    variables.put("HOME", "/root");
    variables.put("HOSTNAME", host(container));
    variables.put("PATH", PATH);
    for (String entry : environment) {
      int sign = entry.indexOf('=');
      if (sign > 0) {
        variables.put(entry.substring(0, sign), entry.substring(sign + 1));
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
        "nameserver 127.0.0.11\noptions ndots:0\n");
  }

  /**
   * Builds {@code /etc/hosts}: localhost, the spec's extra hosts, and the container's address on
   * each network.
   */
  static String hosts(Container container) {
    var text =
        new StringBuilder("127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n");
    for (String entry : container.task().getSpec().getContainer().getHostsList()) {
      text.append(entry.replaceFirst(" +", "\t")).append('\n');
    }
    if (container.own().map(plan -> plan.host().get("ExtraHosts")).orElse(null)
        instanceof List<?> extra) {
      for (Object entry : extra) {
        String line = String.valueOf(entry).replaceFirst("^([^:=]*)[:=](.*)", "$2\t$1");
        text.append(line.replace("host-gateway\t", "172.17.0.1\t")).append('\n');
      }
    }
    for (NetworkAttachment attachment : container.task().getNetworksList()) {
      for (String address : attachment.getAddressesList()) {
        text.append(address.replaceFirst("/.*", "")).append('\t').append(host(container));
        text.append('\n');
      }
    }
    return text.toString();
  }
}
