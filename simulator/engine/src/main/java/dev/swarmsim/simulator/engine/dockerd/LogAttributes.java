package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.base.template.GoTemplate;
import dev.swarmsim.simulator.base.template.Struct;
import dev.swarmsim.simulator.base.template.TemplateException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The attributes that the log options {@code tag}, {@code labels} and {@code env} add to lines. */
public final class LogAttributes {
  private LogAttributes() {}

  /**
   * Returns what {@code details} puts before each line. Only {@code json-file} keeps attributes.
   *
   * @param container with the defaults of its image
   * @throws EngineException if an option is invalid
   */
  public static String details(Container container, Image image) {
    ContainerSettings settings = ContainerSettings.of(container);
    SortedMap<String, String> options = settings.logOptions();
    var attributes = new TreeMap<String, String>();
    select(ContainerJson.labels(container), options, "labels", attributes);
    select(
        ImageConfig.of(container.task().getSpec().getContainer()).environment(),
        options,
        "env",
        attributes);
    String tag = options.getOrDefault("tag", "");
    if (!tag.isEmpty()) {
      attributes.put("tag", tag(tag, container, image));
    }
    return attributes.entrySet().stream()
        .filter(_ -> settings.logDriver().equals("json-file"))
        .map(attribute -> escaped(attribute.getKey()) + "=" + escaped(attribute.getValue()))
        .collect(Collectors.joining(","));
  }

  private static void select(
      Map<String, String> all,
      Map<String, String> options,
      String option,
      Map<String, String> selected) {
    List<String> names = List.of(options.getOrDefault(option, "").split(",", -1));
    String regex = options.getOrDefault(option + "-regex", "");
    Predicate<String> matches = regex.isEmpty() ? _ -> false : pattern(regex)::occursIn;
    all.forEach((name, value) -> {
      if (names.contains(name) || matches.test(name)) {
        selected.put(name, value);
      }
    });
  }

  private static GoRegexp pattern(String regex) {
    try {
      return GoRegexp.compile(regex)
          .orElseThrow(() -> DaemonErrors.unclassified("error parsing regexp: `" + regex + "`"));
    } catch (GoRegexp.TooLargeException large) {
      throw DaemonErrors.unclassified(large.getMessage());
    }
  }

  private static String escaped(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("*", "%2A").replace("%7E", "~");
  }

  /**
   * Expands the template of the option {@code tag}.
   *
   * @throws EngineException if it is invalid
   */
  private static String tag(String template, Container container, Image image) {
    ContainerSpec spec = image.config().applyTo(container.task().getSpec().getContainer());
    List<String> words =
        Stream.concat(spec.getCommandList().stream(), spec.getArgsList().stream()).toList();
    var info =
        new JsonObject()
            .put("Config", ContainerSettings.of(container).logOptions())
            .put("ContainerID", container.id())
            .put("ContainerName", "/" + container.name())
            .put("ContainerEntrypoint", words.stream().findFirst().orElse(""))
            .put("ContainerArgs", words.stream().skip(1).toList())
            .put("ContainerImageID", image.id())
            .put("ContainerImageName", spec.getImage())
            .put("ContainerCreated", Rfc3339.text(container.createdAtNanos()))
            .put("ContainerEnv", spec.getEnvList())
            .put("ContainerLabels", ContainerJson.labels(container))
            .put("LogPath", "")
            .put("DaemonName", "docker")
            .put("Hostname", "")
            .put("Command", String.join(" ", words))
            .put("ID", Image.shortId(container.id()))
            .put("FullID", container.id())
            .put("Name", container.name())
            .put("ImageID", image.id().substring(0, 12))
            .put("ImageFullID", image.id())
            .put("ImageName", spec.getImage());
    try {
      return GoTemplate.parse(template).fill(new Struct("logger.Info", info.build()));
    } catch (TemplateException invalid) {
      throw DaemonErrors.unclassified(invalid.messageAbout("log-tag"));
    }
  }
}
