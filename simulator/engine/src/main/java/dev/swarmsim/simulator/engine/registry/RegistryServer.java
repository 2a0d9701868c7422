package dev.swarmsim.simulator.engine.registry;

import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.json.ImageManifest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The HTTP API of a registry, configured by the {@code REGISTRY_*} variables of the real one. */
public final class RegistryServer {
  private static final Pattern ROUTE =
      Pattern.compile(
          "/v2/([a-z0-9][a-z0-9._/-]{0,254}?)/(tags|manifests|blobs/uploads|blobs)/([\\w.:-]{0,128})");
  private static final int DEFAULT_PORT = 5000;
  private static final int DEFAULT_PAGE = 100;
  private static final int MAX_PAGE = 1_000;

  private final SortedMap<String, String> files;
  private final Map<String, String> environment;
  private final Htpasswd passwords;
  private final RegistryStorage storage;

  /** Creates a registry on a file system, which requests change in place. */
  public RegistryServer(
      SortedMap<String, String> files, Map<String, String> environment, Htpasswd passwords) {
    this.files = files;
    this.environment = environment;
    this.passwords = passwords;
    this.storage =
        new RegistryStorage(
            files,
            environment.getOrDefault(
                "REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY", "/var/lib/registry"));
  }

  /** Returns the port on which a registry with this environment listens. */
  public static int port(Map<String, String> environment) {
    return new RegistryAddress(environment.getOrDefault("REGISTRY_HTTP_ADDR", ":" + DEFAULT_PORT))
        .port();
  }

  /** Returns the response for a failure of the storage. */
  public static RegistryResponse internalError(String cause) {
    return RegistryError.UNKNOWN.response(cause);
  }

  public RegistryResponse handle(RegistryRequest request) {
    try {
      return route(request).with("Docker-Distribution-Api-Version", "registry/2.0");
    } catch (ArchiveException | JsonException damaged) {
      return internalError(damaged.getMessage());
    }
  }

  private RegistryResponse route(RegistryRequest request) {
    if (request.path().startsWith("/v2/") && !isAuthorized(request)) {
      return RegistryError.UNAUTHORIZED
          .response("")
          .with(
              "Www-Authenticate",
              "Basic realm="
                  + Json.compact(environment.getOrDefault("REGISTRY_AUTH_HTPASSWD_REALM", "")));
    }
    return switch (request.path()) {
      case "/" -> RegistryResponse.empty(200);
      case "/v2" -> RegistryResponse.empty(301).with("Location", "/v2/");
      case "/v2/" -> RegistryResponse.of(200, "application/json; charset=utf-8", "{}");
      case "/v2/_catalog" -> request.reads() ? catalog(request) : unsupported();
      default -> repository(request);
    };
  }

  private boolean isAuthorized(RegistryRequest request) {
    String path = environment.get("REGISTRY_AUTH_HTPASSWD_PATH");
    return path == null
        || passwords.accepts(
            files.getOrDefault(FileTrees.resolve("/", path), ""), request.authorization());
  }

  private RegistryResponse repository(RegistryRequest request) {
    Matcher route = ROUTE.matcher(request.path());
    if (!route.matches() || !ImageNameValidator.errorMessage("host/" + route.group(1)).isEmpty()) {
      return notFound();
    }
    String name = route.group(1);
    String reference = route.group(3);
    return switch (route.group(2)) {
      case "tags" ->
          !reference.equals("list") ? notFound() : request.reads() ? tags(name) : unsupported();
      case "manifests" ->
          reference.matches("\\w[\\w.-]*") || ImageManifest.isDigest(reference)
              ? manifest(request, name, reference)
              : notFound();
      case "blobs" ->
          storage
              .get(name, RegistryStorage.LinkKind.LAYER, reference)
              .map(blob ->
                  request.reads()
                      ? content("application/octet-stream", reference, blob)
                      : delete(request, name, RegistryStorage.LinkKind.LAYER, reference))
              .orElseGet(() -> RegistryError.BLOB_UNKNOWN.response(reference));
      default -> {
        var uploads = new BlobUploads(storage, name);
        yield reference.isEmpty() && request.method().equals("POST")
            ? uploads.begin(request)
            : uploads.resume(request, reference);
      }
    };
  }

  private RegistryResponse catalog(RegistryRequest request) {
    // As in distribution 2.8, a count that is negative or not a number is ignored.
    String count = request.parameter("n");
    long size = count.matches("\\+?\\d{1,18}") ? Long.parseLong(count) : DEFAULT_PAGE;
    if (size > MAX_PAGE) {
      return RegistryError.PAGINATION_NUMBER_INVALID.response(Map.of("n", size));
    }
    List<String> rest =
        storage.repositories().stream()
            .filter(name -> name.compareTo(request.parameter("last")) > 0)
            .toList();
    List<String> page = rest.subList(0, (int) Math.min(size, rest.size()));
    RegistryResponse response = RegistryResponse.json(200, Map.of("repositories", page));
    return page.isEmpty() || page.size() == rest.size()
        ? response
        : response.with(
            "Link",
            "</v2/_catalog?last="
                + URLEncoder.encode(page.getLast(), StandardCharsets.UTF_8)
                + "&n="
                + size
                + ">; rel=\"next\"");
  }

  private RegistryResponse tags(String name) {
    List<String> tags = storage.tags(name);
    return storage.repositories().contains(name)
        ? RegistryResponse.json(
            200,
            new JsonObject().put("name", name).put("tags", tags.isEmpty() ? null : tags).build())
        : RegistryError.NAME_UNKNOWN.response(Map.of("name", name));
  }

  private RegistryResponse manifest(RegistryRequest request, String name, String reference) {
    if (request.method().equals("PUT")) {
      return putManifest(name, reference, request.body());
    }
    String digest = storage.resolve(name, reference);
    return storage
        .get(name, RegistryStorage.LinkKind.MANIFEST, digest)
        .map(text ->
            request.reads()
                ? content(ImageManifest.read(text).mediaType(), digest, text)
                : delete(request, name, RegistryStorage.LinkKind.MANIFEST, reference))
        .orElseGet(() ->
            RegistryError.MANIFEST_UNKNOWN.response(
                Map.of(ImageManifest.isDigest(reference) ? "Revision" : "Tag", reference)));
  }

  private RegistryResponse putManifest(String name, String reference, String text) {
    ImageManifest manifest;
    try {
      manifest = ImageManifest.read(text);
    } catch (JsonException malformed) {
      return RegistryError.MANIFEST_INVALID.response(malformed.getMessage());
    }
    String digest = FileContent.digest(text);
    if (ImageManifest.isDigest(reference) && !reference.equals(digest)) {
      return RegistryError.DIGEST_INVALID.response(reference);
    }
    boolean index = manifest.config().isEmpty();
    Optional<String> missing =
        (index
                ? manifest.platforms().values().stream()
                : Stream.concat(Stream.of(manifest.config()), manifest.layers().stream()))
            .filter(part ->
                storage
                    .get(
                        name,
                        index ? RegistryStorage.LinkKind.MANIFEST : RegistryStorage.LinkKind.LAYER,
                        part)
                    .isEmpty())
            .findFirst();
    if (missing.isPresent()) {
      return RegistryError.MANIFEST_BLOB_UNKNOWN.response(missing.get());
    }
    storage.put(name, RegistryStorage.LinkKind.MANIFEST, digest, text);
    if (!reference.equals(digest)) {
      storage.tag(name, reference, digest);
    }
    return RegistryResponse.empty(201)
        .with("Location", "/v2/" + name + "/manifests/" + digest)
        .with(RegistryResponse.DIGEST, digest);
  }

  private RegistryResponse delete(
      RegistryRequest request, String name, RegistryStorage.LinkKind kind, String digest) {
    if (!request.method().equals("DELETE")
        || !Boolean.parseBoolean(environment.get("REGISTRY_STORAGE_DELETE_ENABLED"))) {
      return unsupported();
    }
    if (!ImageManifest.isDigest(digest)) {
      return RegistryError.DIGEST_INVALID.response("");
    }
    storage.unlink(name, kind, digest);
    return RegistryResponse.empty(202);
  }

  private static RegistryResponse content(String type, String digest, String body) {
    return RegistryResponse.of(200, type, body)
        .with(RegistryResponse.DIGEST, digest)
        .with("Etag", "\"" + digest + "\"");
  }

  private static RegistryResponse unsupported() {
    return RegistryError.UNSUPPORTED.response("");
  }

  private static RegistryResponse notFound() {
    return RegistryResponse.of(404, "text/plain; charset=utf-8", "404 page not found\n");
  }
}
