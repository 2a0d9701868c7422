package dev.swarmsim.simulator.engine.registry;

import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.Layer;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import dev.swarmsim.simulator.engine.json.ImageManifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * A daemon's requests to one registry. Each takes no time, and throws an {@link EngineException}
 * with dockerd's message if it fails.
 */
public final class RegistryClient {
  /** The cause of a request that gets no response. */
  public static final String TIMEOUT =
      "net/http: request canceled while waiting for connection (Client.Timeout exceeded while"
          + " awaiting headers)";

  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final long LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int UNAUTHORIZED = 401;
  private static final int NOT_FOUND = 404;

  /** The way to a registry. */
  public interface RegistryConnection {
    /** Sends a request, or throws with Go's description of the network error. */
    RegistryResponse send(RegistryRequest request) throws IOException;
  }

  /**
   * The manifest that a name refers to.
   *
   * @param digest that of the index if there is one
   */
  public record Resolved(String digest, ImageManifest manifest) {}

  private final RegistryAddress address;
  private final RegistryLogin login;
  private final RegistryConnection connection;

  public RegistryClient(
      RegistryAddress address, RegistryLogin login, RegistryConnection connection) {
    this.address = address;
    this.login = login;
    this.connection = connection;
  }

  /** Returns how long a daemon waits until it sees an error. */
  public static long delayNanos(EngineException error) {
    return error.getMessage().endsWith(TIMEOUT) ? TIMEOUT_NANOS : LATENCY_NANOS;
  }

  private String url(String target) {
    return (address.isLocal() ? "http://" : "https://")
        + (address.equals(RegistryAddress.HUB) ? "registry-1." : "")
        + address.authority()
        + target;
  }

  private String describe(String method, String target) {
    return method.charAt(0)
        + method.substring(1).toLowerCase(Locale.ROOT)
        + " \""
        + url(target)
        + "\": ";
  }

  private RegistryResponse send(String method, String target, String body) {
    try {
      return connection.send(
          RegistryRequest.of(
              method, target, login.isAnonymous() ? "" : "Basic " + login.basic(), body));
    } catch (IOException unreachable) {
      throw failure(describe(method, target) + unreachable.getMessage());
    }
  }

  private static EngineException failure(String message) {
    return new EngineException(500, message);
  }

  private static RegistryResponse require(RegistryResponse response) {
    if (response.status() < 300) {
      return response;
    }
    if (response.body().startsWith("{")
        && Json.parse(response.body()) instanceof Map<?, ?> body
        && body.get("errors") instanceof List<?> errors
        && errors.getFirst() instanceof Map<?, ?> error) {
      throw failure(
          error.get("code").toString().toLowerCase(Locale.ROOT).replace('_', ' ')
              + ": "
              + error.get(response.status() == 500 ? "detail" : "message"));
    }
    throw failure("received unexpected HTTP status: " + response.status());
  }

  private static String target(ImageName name, String rest) {
    return "/v2/" + RegistryAddress.path(name) + "/" + rest;
  }

  /** Contacts the registry and returns the error if it does not accept the credentials. */
  private Optional<String> ping() {
    return send("GET", "/v2/", "").status() != UNAUTHORIZED
        ? Optional.empty()
        : Optional.of(
            login.isAnonymous()
                ? "no basic auth credentials"
                : "unauthorized: authentication required");
  }

  /** Verifies the credentials, for {@code docker login}. */
  public void login() {
    if (ping().isPresent()) {
      throw failure("login attempt to " + url("/v2/") + " failed with status: 401 Unauthorized");
    }
  }

  /**
   * Contacts the registry and returns the error if a push is not allowed. Docker Hub accepts only
   * the user's own namespace.
   */
  Optional<String> pushDenial(ImageName name) {
    boolean foreign =
        address.equals(RegistryAddress.HUB)
            && !name.repository().startsWith(login.username() + "/");
    return ping()
        .or(() ->
            foreign
                ? Optional.of("denied: requested access to the resource is denied")
                : Optional.empty());
  }

  /** Fetches the manifest for linux/amd64. */
  public Resolved resolve(ImageName name) {
    String reference = name.digest().orElse(name.tag());
    Optional<String> denial = ping();
    if (denial.isPresent()) {
      throw failure(describe("HEAD", target(name, "manifests/" + reference)) + denial.get());
    }
    String text = manifest(name, reference);
    ImageManifest manifest = ImageManifest.read(text);
    if (manifest.config().isEmpty()) {
      String digest = manifest.platforms().get("linux/amd64");
      if (digest == null) {
        throw failure("no matching manifest for linux/amd64 in the manifest list entries");
      }
      manifest = ImageManifest.read(manifest(name, digest));
    }
    return new Resolved(FileContent.digest(text), manifest);
  }

  private String manifest(ImageName name, String reference) {
    RegistryResponse response = send("GET", target(name, "manifests/" + reference), "");
    if (response.status() == NOT_FOUND) {
      throw address.equals(RegistryAddress.HUB)
              && send("GET", target(name, "tags/list"), "").status() == NOT_FOUND
          ? ContainerErrors.pullDenied(name.repository())
          : new EngineException(
              NOT_FOUND,
              "manifest for "
                  + name.pinnedOrTagged()
                  + " not found: manifest unknown: manifest unknown");
    }
    String text = require(response).body();
    return ImageManifest.isDigest(reference) ? verified(text, reference, "manifest") : text;
  }

  /**
   * Downloads an image and verifies the digests of its parts.
   *
   * @param present the layers that need no download, by digest
   * @param unpack turns a verified blob and its expected diff id into a layer
   */
  public Image download(
      ImageName name,
      ImageManifest manifest,
      Map<String, Layer> present,
      BiFunction<String, String, Layer> unpack) {
    try {
      String document = blob(name, manifest.config(), "image config");
      List<String> diffIds = ImageDocuments.diffIds(document);
      var layers = new ArrayList<Layer>();
      for (int i = 0; i < Math.min(diffIds.size(), manifest.layers().size()); i++) {
        String digest = manifest.layers().get(i);
        layers.add(
            present.containsKey(digest)
                ? present.get(digest)
                : unpack.apply(blob(name, digest, "filesystem layer"), diffIds.get(i)));
      }
      if (layers.size() != manifest.layers().size()
          || !layers.stream().map(Layer::diffId).toList().equals(diffIds)) {
        throw failure("layers from manifest don't match image configuration");
      }
      return PublicImage.recognize(ImageDocuments.read(document, layers));
    } catch (ArchiveException malformed) {
      throw failure("failed to register layer: " + malformed.getMessage());
    } catch (JsonException malformed) {
      throw failure("error pulling image configuration: " + malformed.getMessage());
    }
  }

  private String blob(ImageName name, String digest, String what) {
    return verified(require(send("GET", target(name, "blobs/" + digest), "")).body(), digest, what);
  }

  private static String verified(String content, String digest, String what) {
    if (!FileContent.digest(content).equals(digest)) {
      throw failure(what + " verification failed for digest " + digest);
    }
    return content;
  }

  boolean hasBlob(ImageName name, String digest) {
    return send("HEAD", target(name, "blobs/" + digest), "").status() == 200;
  }

  /**
   * Starts an upload and returns its location; empty if the blob was mounted instead.
   *
   * @param from a repository of this registry that may have the blob
   */
  Optional<String> beginUpload(ImageName name, String digest, Optional<String> from) {
    RegistryResponse response =
        require(
            send(
                "POST",
                target(
                    name,
                    "blobs/uploads/"
                        + from.map(other -> "?mount=" + digest + "&from=" + other).orElse("")),
                ""));
    return response.status() == 201
        ? Optional.empty()
        : Optional.of(response.headers().get("Location"));
  }

  void finishUpload(String location, String blob) {
    var _ = require(send("PUT", location + "&digest=" + FileContent.digest(blob), blob));
  }

  void putManifest(ImageName name, String manifest) {
    var _ = require(send("PUT", target(name, "manifests/" + name.tag()), manifest));
  }
}
