package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.container.BuildShell;
import dev.swarmsim.simulator.container.ContainerFiles;
import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.container.settings.ForeignPrograms;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineContent;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.LocalImage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The content of a machine's images and containers. */
public final class NodeContent implements EngineContent {
  private final EngineHost host;
  private final OperationQueue operations;

  public NodeContent(EngineHost host, OperationQueue operations) {
    this.host = host;
    this.operations = operations;
  }

  private ImageStore store() {
    return host.containers().images();
  }

  @Override
  public List<LocalImage> images() {
    return store().images(host.nowNanos()).stream()
        .map(describer())
        .sorted(
            Comparator.comparingLong((LocalImage local) -> -local.info().createdAtNanos())
                .thenComparing(local -> local.info().tags().toString()))
        .toList();
  }

  @Override
  public Optional<LocalImage> image(String reference) {
    return store().find(reference, host.nowNanos()).map(describer());
  }

  private Function<ImageStore.StoredImage, LocalImage> describer() {
    var parents =
        new TreeSet<>(
            store().images(host.nowNanos()).stream()
                .map(ImageStore.StoredImage::parentId)
                .toList());
    Map<String, Integer> users = host.containers().countByImageId();
    return stored -> {
      Image image = stored.image();
      // Nothing is known about such an image, not even its age.
      boolean plain = image.isPublic() && image.config().equals(ImageConfig.EMPTY);
      var info =
          new ImageInfo(
              image.id(),
              store().tags(image.id()),
              store().digests(image.id()),
              plain ? stored.sinceNanos() : image.createdAtNanos(),
              image.sizeBytes(),
              users.getOrDefault(image.id(), 0));
      return new LocalImage(
          info,
          image,
          stored.parentId(),
          info.tags().isEmpty() && info.digests().isEmpty() && parents.contains(image.id()));
    };
  }

  /** Returns the image from which a container was created. */
  public Optional<Image> imageOf(Container container) {
    return host.containers().lifecycleOf(container).map(lifecycle -> lifecycle.program().image());
  }

  @Override
  public void add(Image image, String parentId) {
    store().add(image, parentId, host.nowNanos());
  }

  @Override
  public List<Image> children(String parentId) {
    return store().images(host.nowNanos()).stream()
        .filter(stored -> stored.parentId().equals(parentId))
        .sorted(Comparator.comparingLong(ImageStore.StoredImage::sinceNanos).reversed())
        .map(ImageStore.StoredImage::image)
        .toList();
  }

  @Override
  public CommandResult run(ContainerSpec process, SortedMap<String, String> files) {
    return BuildShell.run(process, files, host.nowNanos());
  }

  @Override
  public CommandResult run(Image image, ContainerSpec process, SortedMap<String, String> files) {
    return BuildShell.run(
        process,
        files,
        host.nowNanos(),
        name -> ForeignPrograms.lacks(image, name) && !name.endsWith("bash"));
  }

  @Override
  public CompletableFuture<Void> sleep(long nanos) {
    return operations.submitAsync(() -> {
      var woken = new CompletableFuture<Void>();
      var _ = host.after(Math.min(nanos, Durations.MAX_NANOS), () -> woken.complete(null));
      return woken;
    });
  }

  private ContainerFiles filesOf(Container container) {
    return host.containers().find(container.id()).lifecycle().files();
  }

  @Override
  public SortedMap<String, String> files(Container container) {
    return filesOf(container).all();
  }

  @Override
  public SortedMap<String, String> rootFiles(Container container) {
    return filesOf(container).root();
  }

  @Override
  public void write(Container container, SortedMap<String, String> files) {
    filesOf(container).write(files, List.of());
  }

  @Override
  public boolean isUnknown(Container container, String path) {
    return filesOf(container).isUnknown(path);
  }

  @Override
  public Optional<Gap> gapOfFiles(Container container) {
    return filesOf(container).gap();
  }
}
