package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.VolumeFilter;
import dev.swarmsim.simulator.engine.VolumeInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the volumes of this node, by name. */
@Command(
    name = "docker volume ls",
    customSynopsis = "docker volume ls [OPTIONS]",
    description = "List volumes")
final class VolumeLsCommand extends DockerCommand {
  private static final Listing<VolumeInfo> LISTING =
      new Listing<>(
              "volume.volumeContext",
              List.of(
                  Listing.Column.of("DRIVER", "Driver", VolumeInfo::driver),
                  Listing.Column.of("VOLUME NAME", "Name", VolumeInfo::name)),
              List.of(
                  Listing.Column.of("SCOPE", "Scope", volume -> "local"),
                  Listing.Column.of("MOUNTPOINT", "Mountpoint", VolumeInfo::mountpoint),
                  Listing.Column.of("LABELS", "Labels", volume -> Words.labels(volume.labels()))))
          .withLabels(VolumeInfo::labels);

  @Mixin private ListOptions options;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  void check() {
    filter();
    LISTING.check(options.format());
  }

  private VolumeFilter filter() {
    return new VolumeFilter(options.filters());
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    List<VolumeInfo> volumes = session.daemon().volumes().list(filter());
    if (options.quiet()) {
      volumes.forEach(volume -> session.print(volume.name()));
    } else {
      session.printText(LISTING.print(volumes, options.format()));
    }
    return Futures.done();
  }
}
