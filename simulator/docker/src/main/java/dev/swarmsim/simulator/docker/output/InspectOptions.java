package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.command.DockerException;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Format flag of inspect commands. */
public final class InspectOptions {
  @Option(
      names = {"-f", "--format"},
      paramLabel = "FORMAT",
      description = "json or a template.")
  private String format = "";

  /** Returns whether each object is printed by itself, and not as an item of a JSON array. */
  public boolean formatted() {
    return !format.isEmpty();
  }

  /**
   * Validates the template.
   *
   * @throws DockerException if the template cannot be read
   */
  public void check() {
    FormatTemplate.parse(format);
  }

  /** Returns a function that formats the objects of one command, within one template's budget. */
  public Function<Map<String, Object>, String> formatter() {
    return format.equals("json") ? Json::compact : FormatTemplate.parse(format)::fill;
  }
}
