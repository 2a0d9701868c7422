package dev.swarmsim.simulator.docker.volume;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates a volume on this node. */
@Command(
    name = "docker volume create",
    customSynopsis = "docker volume create [OPTIONS] [VOLUME]",
    description = "Create a volume")
final class VolumeCreateCommand extends Subcommand {
  @Option(
      names = {"-d", "--driver"},
      paramLabel = "DRIVER",
      description = "Only local (the default) is there.")
  private String driver = "local";

  @Option(
      names = "--label",
      converter = Converters.Label.class,
      paramLabel = "KEY=VALUE",
      description = "Label of the volume.")
  private List<String> labels = new ArrayList<>();

  @Option(
      names = {"-o", "--opt"},
      paramLabel = "KEY=VALUE",
      description = "Checked and stored; files stay on the node.")
  private List<String> options = new ArrayList<>();

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String name = arguments().isEmpty() ? "" : arguments().getFirst();
    context.print(
        context
            .engine()
            .volumes()
            .create(name, driver, SpecEdits.labels(labels), SpecEdits.labels(options))
            .name());
    return Futures.done();
  }
}
