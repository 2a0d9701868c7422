package dev.swarmsim.simulator.engine.registry;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.List;
import java.util.Map;

/** The errors of a registry. A constant's name is the code that clients see. */
enum RegistryError {
  BLOB_UNKNOWN(404, "blob unknown to registry"),
  BLOB_UPLOAD_UNKNOWN(404, "blob upload unknown to registry"),
  DIGEST_INVALID(400, "provided digest did not match uploaded content"),
  MANIFEST_BLOB_UNKNOWN(400, "blob unknown to registry"),
  MANIFEST_INVALID(400, "manifest invalid"),
  MANIFEST_UNKNOWN(404, "manifest unknown"),
  NAME_UNKNOWN(404, "repository name not known to registry"),
  PAGINATION_NUMBER_INVALID(400, "invalid number of results requested"),
  UNAUTHORIZED(401, "authentication required"),
  UNKNOWN(500, "unknown error"),
  UNSUPPORTED(405, "The operation is unsupported.");

  private final int status;
  private final String message;

  RegistryError(int status, String message) {
    this.status = status;
    this.message = message;
  }

  /** Returns the response. An empty detail is left out. */
  RegistryResponse response(Object detail) {
    return RegistryResponse.json(
        status,
        Map.of(
            "errors",
            List.of(
                new JsonObject()
                    .put("code", name())
                    .put("message", message)
                    .putIfAny("detail", detail)
                    .build())));
  }
}
