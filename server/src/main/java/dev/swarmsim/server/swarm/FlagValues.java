package dev.swarmsim.server.swarm;

import dev.swarmsim.server.swarm.FlagWriter.ListValue;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Formats the values of docker's flags, such as sizes, mounts and ports. */
final class FlagValues {
  private FlagValues() {}

  static String cpus(long nanoCpus) {
    return BigDecimal.valueOf(nanoCpus, 9).stripTrailingZeros().toPlainString();
  }

  static String bytes(long bytes) {
    return bytes > 0 && bytes % (1 << 20) == 0 ? (bytes >> 20) + "M" : Long.toString(bytes);
  }

  static String commandLine(List<String> words) {
    return words.stream().map(DockerCommandLine::quote).collect(Collectors.joining(" "));
  }

  static ListValue mount(FlagWriter mount) {
    String target = mount.requested().text("Target");
    mount.text("Type", "type");
    mount.text("Source", "source");
    mount.text("Target", "target");
    mount.text("ReadOnly", "readonly");
    mount.text("Consistency", "consistency");
    mount.text("BindOptions.Propagation", "bind-propagation");
    mount.text("BindOptions.NonRecursive", "bind-nonrecursive");
    mount.text("VolumeOptions.NoCopy", "volume-nocopy");
    mount.text("VolumeOptions.Subpath", "volume-subpath");
    mount.pairs("VolumeOptions.Labels", "volume-label");
    mount.text("VolumeOptions.DriverConfig.Name", "volume-driver");
    mount.pairs("VolumeOptions.DriverConfig.Options", "volume-opt");
    mount.number("TmpfsOptions.SizeBytes", "tmpfs-size", FlagValues::bytes);
    mount.number("TmpfsOptions.Mode", "tmpfs-mode", Long::toOctalString);
    return new ListValue(target, csv(mount));
  }

  static ListValue port(FlagWriter port) {
    port.skipDefault("Protocol", "tcp");
    port.skipDefault("PublishMode", "ingress");
    if (port.requested().keys().equals(List.of("PublishedPort", "TargetPort"))) {
      String target = port.take("TargetPort");
      return new ListValue(target, port.take("PublishedPort") + ":" + target);
    }
    port.text("TargetPort", "target");
    port.text("Protocol", "protocol");
    port.text("PublishMode", "mode");
    String key = csv(port);
    port.text("PublishedPort", "published");
    return new ListValue(key, csv(port));
  }

  /** Formats a service's reference to a {@code Secret} or a {@code Config}. */
  static ListValue file(FlagWriter reference, String kind) {
    String name = reference.take(kind + "Name");
    reference.skip(kind + "ID");
    reference.skipDefault("File.Name", name);
    reference.skipDefault("File.UID", "0");
    reference.skipDefault("File.GID", "0");
    reference.skipDefault("File.Mode", 0444L);
    reference.text("File.Name", "target");
    reference.text("File.UID", "uid");
    reference.text("File.GID", "gid");
    if (reference.requested().has("File.Mode")) {
      reference.add("mode", "0" + Long.toOctalString(Long.parseLong(reference.take("File.Mode"))));
    }
    return named("source", name, reference);
  }

  static ListValue network(FlagWriter attachment, String name) {
    attachment.list("Aliases", "alias");
    attachment.pairs("DriverOpts", "driver-opt");
    return named("name", name, attachment);
  }

  static ListValue ulimit(FlagWriter limit) {
    return ListValue.ofPair(
        limit.take("Name") + "=" + limit.take("Soft") + ":" + limit.take("Hard"));
  }

  static ListValue resource(FlagWriter resource) {
    FlagWriter discrete = resource.part("DiscreteResourceSpec");
    return ListValue.ofPair(discrete.take("Kind") + "=" + discrete.take("Value"));
  }

  static ListValue preference(FlagWriter preference) {
    return ListValue.of("spread=" + preference.take("Spread.SpreadDescriptor"));
  }

  /** Formats a line of a hosts file. */
  static ListValue host(String line) {
    return ListValue.of(line.replaceFirst("(\\S+)\\s+(.+)", "$2:$1"));
  }

  private static ListValue named(String key, String name, FlagWriter options) {
    return new ListValue(
        name, options.words().isEmpty() ? name : key + "=" + name + "," + csv(options));
  }

  /** Joins an item's flags as {@code key=value,key=value}. */
  private static String csv(FlagWriter item) {
    var fields = new StringJoiner(",");
    Iterator<String> words = item.words().iterator();
    while (words.hasNext()) {
      String flag = words.next().substring(2);
      String field = flag.contains("=") ? flag : flag + "=" + words.next();
      if (field.contains("\"")) {
        item.omit("the double quotes in an option");
        field = field.replace("\"", "");
      }
      fields.add(field.contains(",") ? '"' + field + '"' : field);
    }
    return fields.toString();
  }
}
