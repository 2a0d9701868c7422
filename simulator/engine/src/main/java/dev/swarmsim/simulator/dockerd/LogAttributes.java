package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.image.Image;
import dev.swarmsim.simulator.json.ContainerJson;
import dev.swarmsim.simulator.json.ContainerSettings;
import dev.swarmsim.simulator.json.JsonObject;
import dev.swarmsim.simulator.json.Rfc3339;
import dev.swarmsim.simulator.template.GoTemplate;
import dev.swarmsim.simulator.template.Struct;
import dev.swarmsim.simulator.template.TemplateException;
import java.util.List;
import java.util.stream.Stream;

/** The attributes that the log options {@code tag}, {@code labels} and {@code env} add to lines. */
public final class LogAttributes {
  private LogAttributes() {}

  /**
   * Expands the template of the option {@code tag}.
   *
   * @throws EngineException if it is invalid
   */
  public static String tag(String template, Container container, Image image) {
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
