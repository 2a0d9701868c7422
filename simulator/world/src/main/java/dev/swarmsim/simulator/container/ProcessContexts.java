package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.container.shell.FileChange;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.StandardInput;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the host name, environment variables and files that a container's processes see. */
final class ProcessContexts {
  private static final int SHORT_ID = 12;
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private ProcessContexts() {}

  /**
   * Returns the context of the main process.
   *
   * @param files files in addition to the standard ones
   * @param changes file changes by other processes
   * @param input its standard input
   * @param fullySimulated whether it is an interactive shell, in which unsupported commands fail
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
        fullySimulated);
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
      StandardInput input) {
    var all = new ArrayList<>(container.task().getSpec().getContainer().getEnvList());
    all.addAll(environment);
    return new ProcessContext(
        host(container), variables(container, all), files, startedAtNanos, changes, input, true);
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
  private static String hosts(Container container) {
    var text =
        new StringBuilder("127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n");
    for (String entry : container.task().getSpec().getContainer().getHostsList()) {
      text.append(entry.replaceFirst(" +", "\t")).append('\n');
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
