package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.simulator.base.archive.FileTrees;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * One {@code RUN --mount}. What the command writes below its target is not part of the layer.
 *
 * @param options by their long names
 */
record RunMount(Type type, SortedMap<String, String> options) {
  private static final Map<String, String> LONG_NAMES =
      Map.of(
          "src",
          "source",
          "dst",
          "target",
          "destination",
          "target",
          "ro",
          "readonly",
          "rw",
          "readwrite");
  private static final List<String> SWITCHES = List.of("readonly", "readwrite", "required");
  private static final List<String> KEYS =
      List.of(
          "env",
          "from",
          "gid",
          "id",
          "mode",
          "readonly",
          "readwrite",
          "required",
          "sharing",
          "size",
          "source",
          "target",
          "type",
          "uid");

  enum Type {
    BIND,
    CACHE,
    SECRET,
    SSH,
    TMPFS
  }

  /**
   * Parses the value of the flag.
   *
   * @throws BuildException if it is malformed
   */
  static RunMount parse(String text, UnaryOperator<String> expand) {
    var options = new TreeMap<String, String>();
    for (String field : text.split(",", -1)) {
      String[] pair = field.split("=", 2);
      String given = pair[0].toLowerCase(Locale.ROOT);
      String key = LONG_NAMES.getOrDefault(given, given);
      if (pair.length == 1 && !SWITCHES.contains(key)) {
        throw new BuildException("invalid field '%s' must be a key=value pair".formatted(field));
      }
      Instruction.requireOneOf(key, KEYS, "unexpected key in --mount: ");
      options.put(key, pair.length == 1 ? "true" : expand.apply(pair[1]));
    }
    String type = options.getOrDefault("type", "bind").toLowerCase(Locale.ROOT);
    Instruction.requireOneOf(
        type, List.of("bind", "cache", "secret", "ssh", "tmpfs"), "unsupported mount type ");
    var mount = new RunMount(Type.valueOf(type.toUpperCase(Locale.ROOT)), options);
    if (mount.type == Type.SECRET && mount.secretName().isEmpty()) {
      throw new BuildException("invalid secret mount. one of source, target required");
    }
    if (!mount.isCredential() && mount.option("target").isEmpty()) {
      throw new BuildException("invalid mount target \"\"");
    }
    return mount;
  }

  private String option(String key) {
    return options.getOrDefault(key, "");
  }

  private String secretName() {
    return options.getOrDefault("id", options.getOrDefault("source", option("target")));
  }

  /** Returns whether it is a secret or an SSH agent, which no client can pass to this builder. */
  boolean isCredential() {
    return type == Type.SECRET || type == Type.SSH;
  }

  /** Returns the stage or image that provides its files; empty for the context or for none. */
  Optional<String> from() {
    return Optional.of(option("from")).filter(name -> !name.isEmpty());
  }

  boolean hasFiles() {
    return type == Type.BIND || (type == Type.CACHE && from().isPresent());
  }

  String target(String directory) {
    return FileTrees.resolve(directory, option("target"));
  }

  boolean isReadOnly() {
    return options.containsKey("readwrite")
        ? !isOn("readwrite")
        : options.containsKey("readonly") ? isOn("readonly") : type == Type.BIND;
  }

  private boolean isOn(String key) {
    return option(key).matches("(?i)1|t|true");
  }

  /** Returns the files that appear at the target. */
  SortedMap<String, String> files(CopyInstruction.CopySource source, String target) {
    if (!hasFiles()) {
      return new TreeMap<>(Map.of(FileTrees.asDirectory(target), ""));
    }
    String path = FileTrees.resolve("/", option("source"));
    SortedMap<String, String> files = FileTrees.moved(source.files(), path, target);
    if (files.isEmpty() && source.complete() && !path.equals("/")) {
      throw new BuildException("failed to compute cache key: \"%s\": not found".formatted(path));
    }
    return files;
  }

  /** Returns what the user should know about the parts that are not simulated. */
  Optional<String> note() {
    return switch (type) {
      case BIND, TMPFS -> Optional.empty();
      case CACHE ->
          Optional.of(
              "swarmsim keeps no cache mounts; what is written to %s is dropped after this step"
                  .formatted(option("target")));
      case SECRET -> Optional.of(notMounted("secret " + secretName()));
      case SSH -> Optional.of(notMounted("an SSH agent"));
    };
  }

  private static String notMounted(String credential) {
    return "swarmsim passes no credentials to a build; %s is not mounted".formatted(credential);
  }
}
