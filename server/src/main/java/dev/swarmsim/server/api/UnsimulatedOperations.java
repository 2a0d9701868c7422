package dev.swarmsim.server.api;

import dev.swarmsim.simulator.engine.ContainerRefusals;

/** Operations that cannot be simulated: they respond with 501 and an explanation. */
final class UnsimulatedOperations {
  private static final String NO_FILES =
      "simulated containers have no files; mount what a test needs to see elsewhere";
  private static final String NO_CONTENT = "simulated images have a name and no content";

  private UnsimulatedOperations() {}

  static void addTo(Routes routes) {
    for (String method : new String[] {"GET", "PUT", "HEAD"}) {
      reject(routes, method, "/containers/{}/archive", "copy files", NO_FILES);
    }
    reject(routes, "GET", "/containers/{}/export", "export a container", NO_FILES);
    reject(routes, "POST", "/commit", "commit a container", NO_FILES);
    reject(
        routes,
        "POST",
        "/build",
        "build an image",
        "use any name for an image; the simulated registry has it");
    reject(routes, "POST", "/session", "open a build session", "it builds no images");
    reject(routes, "POST", "/images/load", "load an image", NO_CONTENT);
    reject(routes, "GET", "/images/get", "save images", NO_CONTENT);
    reject(routes, "GET", "/images/{}/get", "save an image", NO_CONTENT);
    reject(
        routes,
        "POST",
        "/images/{}/push",
        "push an image",
        "the simulated registry has every image that the scenario does not mark as missing");
    reject(
        routes, "POST", "/auth", "log in to a registry", "the simulated registry has no accounts");
    reject(
        routes, "POST", "/plugins/pull", "install a plugin", "it simulates Docker's own drivers");
    reject(
        routes,
        "GET",
        "/containers/{}/attach/ws",
        "attach over a web socket",
        "use docker attach or docker logs");
  }

  private static void reject(
      Routes routes, String method, String path, String what, String instead) {
    routes.addUnsimulated(
        method,
        path,
        call -> {
          throw ContainerRefusals.unsimulated(what, instead);
        });
  }
}
