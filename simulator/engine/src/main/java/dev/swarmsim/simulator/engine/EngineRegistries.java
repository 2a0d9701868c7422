package dev.swarmsim.simulator.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A node's requests to registries. Futures fail with an {@link EngineException}. */
public interface EngineRegistries {
  /** Records that a repository is the user's own, so that other nodes find only what is pushed. */
  void requirePush(ImageName name);

  /** Starts a pull. Contacts the registry even if the image is already present. */
  ImageTransfer pull(String reference, RegistryLogin login);

  /** Pushes one tag of a local image. */
  CompletableFuture<Void> push(
      ImageName name, RegistryLogin login, Consumer<ImageProgress> progress);

  /** Returns the digest of an image's manifest. */
  CompletableFuture<String> digest(String reference, RegistryLogin login);

  /** Checks credentials. */
  CompletableFuture<Void> login(RegistryLogin login);

  /**
   * A pull in progress.
   *
   * @param refusal the error, if the registry rejects it before any layer is transferred
   * @param layers the short digests of the image's layers, and whether each is already on the node;
   *     empty if the whole image is
   * @param digest the digest of the manifest
   */
  record ImageTransfer(
      Optional<EngineException> refusal,
      boolean upToDate,
      List<Map.Entry<String, Boolean>> layers,
      String digest,
      CompletableFuture<ImageInfo> done) {}
}
