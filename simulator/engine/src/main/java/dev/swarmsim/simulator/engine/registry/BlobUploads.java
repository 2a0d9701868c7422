package dev.swarmsim.simulator.engine.registry;

import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/**
 * The requests below {@code /v2/NAME/blobs/uploads/}. A blob is visible only once its digest is
 * verified.
 */
record BlobUploads(RegistryStorage storage, String name) {
  /** Starts an upload, or mounts the blob from another repository. */
  RegistryResponse begin(RegistryRequest request) {
    String digest = request.parameter("mount");
    return storage
        .get(request.parameter("from"), RegistryStorage.LinkKind.LAYER, digest)
        .map(blob -> store(digest, blob))
        .orElseGet(() -> pending(202, storage.beginUpload(name), ""));
  }

  RegistryResponse resume(RegistryRequest request, String id) {
    Optional<String> received = storage.upload(name, id);
    if (received.isEmpty()) {
      return RegistryError.BLOB_UPLOAD_UNKNOWN.response("");
    }
    return switch (request.method()) {
      case "GET", "HEAD" -> pending(204, id, received.get());
      case "PATCH" -> {
        String all = append(received.get(), request.body());
        storage.putUpload(name, id, all);
        yield pending(202, id, all);
      }
      case "PUT" -> {
        String all = append(received.get(), request.body());
        String digest = request.parameter("digest");
        storage.endUpload(name, id);
        yield FileContent.digest(all).equals(digest)
            ? store(digest, all)
            : RegistryError.DIGEST_INVALID.response(digest);
      }
      case "DELETE" -> {
        storage.endUpload(name, id);
        yield RegistryResponse.empty(204);
      }
      default -> RegistryError.UNSUPPORTED.response("");
    };
  }

  private static String append(String received, String chunk) {
    if (received.isEmpty() || chunk.isEmpty()) {
      return received + chunk;
    }
    if (FileContent.sizeBytes(received) + FileContent.sizeBytes(chunk)
        > ArchiveBudget.IMAGES.fileBytes()) {
      throw new ArchiveException("swarmsim accepts a blob above 16 MiB only in one chunk");
    }
    var all = new ByteArrayOutputStream();
    all.writeBytes(FileContent.bytes(received));
    all.writeBytes(FileContent.bytes(chunk));
    return FileContent.of(all.toByteArray());
  }

  private RegistryResponse pending(int status, String id, String received) {
    return RegistryResponse.empty(status)
        .with(
            "Location",
            "/v2/" + name + "/blobs/uploads/" + id + "?_state=" + FileContent.sizeBytes(received))
        .with("Docker-Upload-Uuid", id)
        .with("Range", "0-" + Math.max(0, FileContent.sizeBytes(received) - 1));
  }

  private RegistryResponse store(String digest, String blob) {
    storage.put(name, RegistryStorage.LinkKind.LAYER, digest, blob);
    return RegistryResponse.empty(201)
        .with("Location", "/v2/" + name + "/blobs/" + digest)
        .with(RegistryResponse.DIGEST, digest);
  }
}
