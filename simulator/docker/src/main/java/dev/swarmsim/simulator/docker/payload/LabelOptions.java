package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.simulator.docker.flag.Converters;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Label flag of the create commands. */
final class LabelOptions {
  @Option(
      names = {"-l", "--label"},
      converter = Converters.Label.class,
      paramLabel = "LABEL",
      description = "A label, KEY=VALUE or KEY.")
  private List<String> labels = new ArrayList<>();

  /** Returns the name with the labels. */
  Annotations of(String name) {
    var annotations = Annotations.newBuilder().setName(name);
    for (String label : labels) {
      String[] parts = label.split("=", 2);
      annotations.putLabels(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return annotations.build();
  }
}
