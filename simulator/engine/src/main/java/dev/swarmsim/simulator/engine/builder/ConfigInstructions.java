package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.SignalNames;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Applies the instructions that change only the configuration of an image. */
public final class ConfigInstructions {
  private static final Pattern PORTS = Pattern.compile("(?:.*:)?(\\d{1,5})(?:-(\\d{1,5}))?");
  private static final int MAX_PORT = 65_535;

  private ImageConfig config;
  private boolean commandSet;

  ConfigInstructions(ImageConfig inherited) {
    this.config = inherited;
  }

  /**
   * Applies the {@code --change} options of commit and import.
   *
   * @throws EngineException if one is invalid
   */
  public static ImageConfig applyChanges(ImageConfig config, List<String> changes) {
    var editor = new ConfigInstructions(config);
    try {
      for (String line :
          changes.stream().flatMap(String::lines).filter(line -> !line.isBlank()).toList()) {
        Instruction change = Instruction.parse(line, '\\', Collections.emptyIterator());
        var _ = editor.apply(change, WordExpander.of(change, editor.config.environment()));
      }
    } catch (BuildException invalid) {
      throw new EngineException(400, invalid.getMessage());
    }
    return editor.config;
  }

  ImageConfig config() {
    return config;
  }

  /** Applies an instruction and returns its arguments as the history shows them. */
  String apply(Instruction step, UnaryOperator<String> expand) {
    return switch (step.keyword()) {
      case CMD -> {
        commandSet = true;
        List<String> words = step.command(config);
        yield edit(spec -> spec.clearArgs().addAllArgs(words), quoted(words));
      }
      case ENTRYPOINT -> {
        List<String> words = step.command(config);
        yield edit(
            spec -> (commandSet ? spec : spec.clearArgs()).clearCommand().addAllCommand(words),
            quoted(words));
      }
      case ENV -> {
        Map<String, String> added = pairs(step, expand);
        Map<String, String> all = config.environment();
        all.putAll(added);
        yield edit(
            spec -> spec.clearEnv().addAllEnv(assignments(all)),
            String.join(" ", assignments(added)));
      }
      case LABEL -> {
        Map<String, String> added = pairs(step, expand);
        yield edit(spec -> spec.putAllLabels(added), String.join(" ", assignments(added)));
      }
      case EXPOSE -> {
        List<String> ports =
            Stream.of(expand.apply(step.rest()).split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .sorted()
                .toList();
        yield set(
            config.plusPorts(
                ports.stream().flatMap(ConfigInstructions::ports).limit(MAX_PORT).toList()),
            String.join(" ", ports));
      }
      case VOLUME -> {
        List<String> paths = step.list().stream().map(expand).toList();
        if (paths.contains("")) {
          throw new BuildException("VOLUME specified can not be an empty string");
        }
        yield set(config.plusVolumes(paths), "[" + String.join(" ", paths) + "]");
      }
      case WORKDIR -> {
        String directory = FileTrees.resolve(config.process().getDir(), expand.apply(step.rest()));
        yield edit(spec -> spec.setDir(directory), directory);
      }
      case USER -> edit(spec -> spec.setUser(expand.apply(step.rest())), expand.apply(step.rest()));
      case STOPSIGNAL -> {
        String signal = expand.apply(step.rest());
        if (!SignalNames.isValid(signal)) {
          throw new BuildException("Invalid signal: " + signal);
        }
        yield edit(spec -> spec.setStopSignal(signal), signal);
      }
      case HEALTHCHECK ->
          edit(spec -> spec.setHealthCheck(step.healthCheck()), step.text().split("\\s+", 2)[1]);
      case MAINTAINER -> set(config.withAuthor(step.rest()), step.rest());
      case ONBUILD ->
          set(
              config.withOnBuild(
                  Stream.concat(config.onBuild().stream(), Stream.of(step.rest())).toList()),
              step.rest());
      case SHELL -> set(config.withShell(step.list()), "[" + String.join(" ", step.list()) + "]");
      case ADD, ARG, COPY, FROM, RUN ->
          throw new BuildException(
              step.keyword().name().toLowerCase(Locale.ROOT) + " is not a valid change command");
    };
  }

  private String edit(UnaryOperator<ContainerSpec.Builder> change, String shown) {
    return set(config.withProcess(change), shown);
  }

  private String set(ImageConfig changed, String shown) {
    config = changed;
    return shown;
  }

  private static Map<String, String> pairs(Instruction step, UnaryOperator<String> expand) {
    var pairs = new LinkedHashMap<String, String>();
    step.pairs()
        .forEach(pair -> pairs.put(expand.apply(pair.getKey()), expand.apply(pair.getValue())));
    return pairs;
  }

  static List<String> assignments(Map<String, String> values) {
    return values.entrySet().stream().map(pair -> pair.getKey() + "=" + pair.getValue()).toList();
  }

  private static String quoted(List<String> words) {
    return words.stream().map(Json::compact).collect(Collectors.joining(" ", "[", "]"));
  }

  private static Stream<String> ports(String text) {
    String[] parts = text.split("/", 2);
    String protocol = parts.length == 2 ? parts[1].toLowerCase(Locale.ROOT) : "tcp";
    if (!protocol.matches("tcp|udp|sctp")) {
      throw new BuildException("Invalid proto: " + protocol);
    }
    Matcher range = PORTS.matcher(parts[0]);
    if (range.matches()) {
      int first = Integer.parseInt(range.group(1));
      int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
      if (first <= last && last <= MAX_PORT) {
        return IntStream.rangeClosed(first, last).mapToObj(port -> port + "/" + protocol);
      }
    }
    throw new BuildException("Invalid containerPort: " + parts[0]);
  }
}
