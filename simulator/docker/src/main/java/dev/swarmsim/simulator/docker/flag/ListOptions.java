package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.simulator.engine.dockerd.Filters;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Flags shared by list commands. */
public final class ListOptions {
  @Option(names = "--format", paramLabel = "FORMAT", description = "table, json or a template.")
  private String format = "";

  @Option(
      names = {"-f", "--filter"},
      paramLabel = "KEY=VALUE",
      description = "Lists only what matches.")
  private List<String> filters = new ArrayList<>();

  @Option(
      names = {"-q", "--quiet"},
      description = "Prints ids only.")
  private boolean quiet;

  public String format() {
    return format;
  }

  public boolean quiet() {
    return quiet;
  }

  public Filters filters() {
    return FilterFlags.parse(filters);
  }
}
