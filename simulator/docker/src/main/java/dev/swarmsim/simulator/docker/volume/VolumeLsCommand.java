package dev.swarmsim.simulator.docker.volume;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.dockerd.VolumeFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the volumes of this node, by name. */
@Command(
    name = "docker volume ls",
    customSynopsis = "docker volume ls [OPTIONS]",
    description = "List volumes")
final class VolumeLsCommand extends Subcommand {
  private static final ListFormatter<VolumeInfo> LISTING =
      new ListFormatter<>(
              "volume.volumeContext",
              List.of(
                  ListFormatter.Column.of("DRIVER", "Driver", VolumeInfo::driver),
                  ListFormatter.Column.of("VOLUME NAME", "Name", VolumeInfo::name)),
              List.of(
                  ListFormatter.Column.of("SCOPE", "Scope", _ -> "local"),
                  ListFormatter.Column.of("MOUNTPOINT", "Mountpoint", VolumeInfo::mountpoint),
                  ListFormatter.Column.of(
                      "LABELS", "Labels", volume -> DisplayText.labels(volume.labels()))))
          .withLabels(VolumeInfo::labels);

  @Mixin private ListOptions options;

  @Override
  public void check() {
    filter();
    LISTING.check(options.format());
  }

  private VolumeFilter filter() {
    return new VolumeFilter(options.filters());
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    List<VolumeInfo> volumes = context.daemon().volumes().list(filter());
    if (options.quiet()) {
      volumes.forEach(volume -> context.print(volume.name()));
    } else {
      context.printText(LISTING.print(volumes, options.format()));
    }
    return Futures.done();
  }
}
