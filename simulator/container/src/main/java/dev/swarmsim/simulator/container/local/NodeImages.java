package dev.swarmsim.simulator.container.local;

import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineImages;
import dev.swarmsim.simulator.engine.EngineRegistries;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.LocalImage;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.image.Image;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Lists, tags and removes a machine's images (moby, daemon/images/image_delete.go). */
public final class NodeImages implements EngineImages {
  private final EngineHost host;
  private final NodeContent content;
  private final EngineRegistries registries;

  public NodeImages(EngineHost host, NodeContent content, EngineRegistries registries) {
    this.host = host;
    this.content = content;
    this.registries = registries;
  }

  private ImageStore store() {
    return host.containers().images();
  }

  @Override
  public List<ImageInfo> list() {
    return content.images().stream()
        .filter(local -> !local.intermediate())
        .map(LocalImage::info)
        .sorted(Comparator.comparing(info -> info.tags().stream().findFirst().orElse("")))
        .toList();
  }

  @Override
  public Optional<ImageInfo> find(String reference) {
    return content.image(reference).map(LocalImage::info);
  }

  private LocalImage require(String reference) {
    return content
        .image(reference)
        .orElseThrow(() -> ContainerErrors.noSuchImage(ImageName.of(reference).pinnedOrTagged()));
  }

  @Override
  public Pull pull(String reference) {
    EngineRegistries.ImageTransfer transfer = registries.pull(reference, RegistryLogin.NONE);
    return new Pull(transfer.upToDate(), transfer.refusal(), transfer.done());
  }

  @Override
  public void tag(String source, String target) {
    Image image = require(source).image();
    ImageName name = ImageName.of(target);
    store().name(image.id(), name.tagged());
    host.containers().platform().registryAccess().discover(name);
    if (!image.isPublic()) {
      registries.requirePush(name);
    }
    publish("tag", image.id(), name.tagged());
  }

  private void publish(String action, String id, String name) {
    host.events().publish("local", "image", action, id, new TreeMap<>(Map.of("name", name)));
  }

  @Override
  public List<Removal> remove(String reference, boolean force) {
    LocalImage local = require(reference);
    ImageInfo image = local.info();
    String name = ImageName.of(reference).pinnedOrTagged();
    boolean byName = image.tags().contains(name) || image.digests().contains(name);
    var removed = new ArrayList<Removal>();
    if (byName && image.tags().stream().anyMatch(tag -> !tag.equals(name))) {
      untag(image.id(), List.of(name), removed);
      return removed;
    }
    if (!byName && !content.children(image.id()).isEmpty()) {
      throw conflict(image, "(cannot be forced) - image has dependent child images");
    }
    Optional<Container> user =
        host.containers().all().stream()
            .filter(container -> !force || container.state().alive())
            .filter(container ->
                content.imageOf(container).filter(used -> used.id().equals(image.id())).isPresent())
            .findFirst();
    if (user.isPresent()) {
      throw byName
          ? ContainerErrors.imageInUse(name, user.get().id(), image.id())
          : conflict(
              image,
              (user.get().state().alive()
                      ? "(cannot be forced) - image is being used by running container "
                      : "(must be forced) - image is being used by stopped container ")
                  + Image.shortId(user.get().id()));
    }
    if (!force && image.tags().size() > 1) {
      throw conflict(image, "(must be forced) - image is referenced in multiple repositories");
    }
    delete(local, removed);
    return removed;
  }

  private static EngineException conflict(ImageInfo image, String cause) {
    return new EngineException(
        409, "conflict: unable to delete " + Image.shortId(image.id()) + " " + cause);
  }

  /** Removes names, and the digests in those repositories in which the image then has no tag. */
  private void untag(String id, List<String> names, List<Removal> removed) {
    for (String name : names) {
      store().untag(name);
      removed.add(new Removal("Untagged", name));
      publish("untag", id, id);
      String repository = ImageName.of(name).repository();
      if (store().tags(id).stream()
          .noneMatch(tag -> ImageName.of(tag).repository().equals(repository))) {
        removeDigests(id, repository + "@", removed);
      }
    }
  }

  private void removeDigests(String id, String prefix, List<Removal> removed) {
    for (String digest : store().digests(id)) {
      if (digest.startsWith(prefix)) {
        store().untag(digest);
        removed.add(new Removal("Untagged", digest));
      }
    }
  }

  /**
   * Removes all names of an image, then the image and its parents as far as nothing needs them.
   *
   * <p>Unlike in Docker, the result lists no layers.
   */
  private void delete(LocalImage image, List<Removal> removed) {
    untag(image.info().id(), image.info().tags(), removed);
    removeDigests(image.info().id(), "", removed);
    Optional<LocalImage> next = Optional.of(image);
    while (next.isPresent() && content.children(next.get().info().id()).isEmpty()) {
      String id = next.get().info().id();
      next =
          content
              .image(next.get().parentId())
              .filter(parent -> parent.intermediate() && parent.info().containers() == 0);
      store().delete(id);
      removed.add(new Removal("Deleted", id));
      publish("delete", id, id);
    }
  }

  @Override
  public List<Removal> prune(boolean all, Predicate<ImageInfo> filter) {
    var removed = new ArrayList<Removal>();
    for (ImageInfo image : list()) {
      if ((all || image.tags().isEmpty()) && image.containers() == 0 && filter.test(image)) {
        delete(require(image.id()), removed);
      }
    }
    return removed;
  }
}
