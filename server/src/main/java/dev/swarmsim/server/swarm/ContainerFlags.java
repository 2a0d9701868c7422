package dev.swarmsim.server.swarm;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.observed.ClientCommand;
import java.util.ArrayList;
import java.util.List;

/** The flags of {@code docker create}, by field of its request. */
final class ContainerFlags {
  private ContainerFlags() {}

  static ClientCommand create(EngineWrite write) {
    FlagWriter flags = write.flags();
    if (!write.name().isEmpty()) {
      flags.add("name", write.name());
    }
    var arguments = new ArrayList<>(List.of(flags.take("Image")));
    List<String> entrypoint = flags.takeAll("Entrypoint");
    if (!entrypoint.isEmpty()) {
      flags.add("entrypoint", entrypoint.getFirst());
      arguments.addAll(entrypoint.subList(1, entrypoint.size()));
    }
    arguments.addAll(flags.takeAll("Cmd"));
    // These describe the client's terminal.
    flags.skip(
        "AttachStdin", "AttachStdout", "AttachStderr", "StdinOnce", "HostConfig.ConsoleSize");
    flags.pairs("Env", "env");
    flags.pairs("Labels", "label");
    flags.text("Hostname", "hostname");
    flags.text("User", "user");
    flags.text("WorkingDir", "workdir");
    flags.toggle("Tty", "tty");
    flags.toggle("OpenStdin", "interactive");
    flags.text("StopSignal", "stop-signal");
    if (flags.requested().get("StopTimeout") instanceof Long) {
      flags.add("stop-timeout", flags.take("StopTimeout"));
    }
    flags.requested().tree("Volumes").keys().forEach(path -> flags.add("volume", path));
    flags.skip("Volumes");
    health(flags.part("Healthcheck"));
    ports(flags);
    network(flags, write);
    host(flags.part("HostConfig"));
    return write.command("create", flags, arguments);
  }

  private static void ports(FlagWriter flags) {
    Tree bindings = flags.requested().tree("HostConfig.PortBindings");
    for (String port : flags.requested().tree("ExposedPorts").putAll(bindings).keys()) {
      String target = port.replace("/tcp", "");
      if (bindings.trees(port).isEmpty()) {
        flags.add("expose", target);
      }
      for (Tree binding : bindings.trees(port)) {
        String address = binding.text("HostIp").replaceFirst(".*:.*", "[$0]");
        String published = String.join(":", address, binding.text("HostPort"), target);
        flags.add("publish", published.replaceFirst("^:+", ""));
      }
    }
    flags.skip("ExposedPorts", "HostConfig.PortBindings");
  }

  private static void network(FlagWriter flags, EngineWrite write) {
    String mode = flags.take("HostConfig.NetworkMode");
    if (mode.startsWith("container:")) {
      flags.add("network", "container:" + write.nameOf("container", mode.split(":", 2)[1]));
    } else if (!mode.matches("|default")) {
      flags.add("network", write.nameOf("network", mode));
    }
    FlagWriter endpoint = flags.part("NetworkingConfig.EndpointsConfig." + mode);
    endpoint.list("Aliases", "network-alias");
    endpoint.text("IPAMConfig.IPv4Address", "ip");
  }

  private static void host(FlagWriter host) {
    host.skipDefault("MemorySwappiness", -1L);
    host.skipDefault("RestartPolicy.Name", "no");
    if (host.changes("RestartPolicy.MaximumRetryCount")) {
      host.add(
          "restart",
          host.take("RestartPolicy.Name") + ":" + host.take("RestartPolicy.MaximumRetryCount"));
    }
    host.text("RestartPolicy.Name", "restart");
    host.toggle("AutoRemove", "rm");
    host.list("Binds", "volume");
    host.objects("Mounts", "mount", FlagValues::mount);
    host.toggle("PublishAllPorts", "publish-all");
    host.toggle("Init", "init");
    host.toggle("Privileged", "privileged");
    host.toggle("ReadonlyRootfs", "read-only");
    host.number("Memory", "memory", FlagValues::bytes);
    host.number("NanoCpus", "cpus", FlagValues::cpus);
    host.list("CapAdd", "cap-add");
    host.list("CapDrop", "cap-drop");
    host.list("ExtraHosts", "add-host");
    host.list("Dns", "dns");
    host.text("LogConfig.Type", "log-driver");
    host.pairs("LogConfig.Config", "log-opt");
  }

  /** Writes the health check of a container or a service. */
  static void health(FlagWriter check) {
    boolean changesTest = check.changes("Test");
    List<String> test = check.takeAll("Test");
    if (test.equals(List.of("NONE"))) {
      if (changesTest) {
        check.words().add("--no-healthcheck");
      }
      check.skip("Interval", "Timeout", "Retries", "StartPeriod", "StartInterval");
    } else if (changesTest && test.indexOf("CMD") == 0) {
      check.add("health-cmd", FlagValues.commandLine(test.subList(1, test.size())));
      check.omit("the exec form of the health check");
    } else if (changesTest) {
      check.add("health-cmd", test.size() < 2 ? "" : test.get(1));
    }
    check.duration("Interval", "health-interval");
    check.duration("Timeout", "health-timeout");
    check.number("Retries", "health-retries");
    check.duration("StartPeriod", "health-start-period");
    check.duration("StartInterval", "health-start-interval");
  }
}
