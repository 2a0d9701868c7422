package dev.swarmsim.simulator.engine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The images of one node, and the registry that it pulls from. */
public interface EngineImages {
  /** Returns the local images, sorted by their first tag. */
  List<ImageInfo> list();

  /** Finds a local image by tag, digest, id or id prefix. */
  Optional<ImageInfo> find(String reference);

  /**
   * Starts a pull. Contacts the registry even if the image is already present.
   *
   * @param reference the image name; the tag defaults to {@code latest}
   */
  Pull pull(String reference);

  /**
   * A pull in progress.
   *
   * @param here whether the image was already present
   * @param refusal the error that it will fail with, if any
   * @param done completes or fails in virtual time
   */
  record Pull(boolean here, Optional<EngineException> refusal, CompletableFuture<ImageInfo> done) {}

  /** Adds a tag to a local image. */
  void tag(String source, String target);

  /**
   * Removes an image or one of its tags.
   *
   * @return the removed tags and ids
   * @throws EngineException 404 if it is not present, 409 if a container uses it
   */
  List<Removal> remove(String reference, boolean force);

  /**
   * A removed tag or image.
   *
   * @param what {@code Untagged} or {@code Deleted}
   * @param name the tag, or the id
   */
  record Removal(String what, String name) {}

  /** Removes unused images: untagged ones, or all of them. */
  List<Removal> prune(boolean all, Predicate<ImageInfo> chosen);
}
