package dev.swarmsim.simulator.engine.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ImageManifest;
import dev.swarmsim.simulator.engine.json.Scratch;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RegistryServerTest {
  private final Map<String, String> environment = new TreeMap<>();
  private final SortedMap<String, String> files = new TreeMap<>();
  private final RegistryServer server = new RegistryServer(files, environment, new Htpasswd());

  private RegistryResponse send(String method, String target, String body) {
    return server.handle(RegistryRequest.of(method, target, "", body));
  }

  private String begin(String name) {
    return send("POST", "/v2/" + name + "/blobs/uploads/", "").headers().get("Location");
  }

  private RegistryResponse push(String name) {
    Image image = Scratch.IMAGE;
    send("PUT", begin(name) + "&digest=" + image.id(), image.document());
    return send("PUT", "/v2/" + name + "/manifests/1", ImageManifest.write(image));
  }

  private static void assertError(String code, RegistryResponse response) {
    assertTrue(response.body().contains("\"code\":\"" + code + "\""), response::toString);
  }

  @Test
  void chunksFormOneBlob() {
    RegistryResponse first = send("PATCH", begin("a/b"), "abc");
    assertEquals("0-2", first.headers().get("Range"));
    RegistryResponse done =
        send(
            "PUT",
            first.headers().get("Location")
                + "&digest="
                + FileContent.digest("abcd").replace(":", "%3A"),
            "d");
    assertEquals("abcd", send("GET", done.headers().get("Location"), "").body());
    assertError("BLOB_UNKNOWN", send("GET", "/v2/other/blobs/" + FileContent.digest("abcd"), ""));
  }

  @Test
  void blobWithAnotherDigestIsNotStored() {
    assertError(
        "DIGEST_INVALID", send("PUT", begin("app") + "&digest=" + FileContent.digest("a"), "b"));
    assertEquals(Map.of(), files);
  }

  @Test
  void manifestNeedsItsBlobs() {
    assertError(
        "MANIFEST_BLOB_UNKNOWN",
        send("PUT", "/v2/app/manifests/1", ImageManifest.write(Scratch.IMAGE)));
    assertError("MANIFEST_INVALID", send("PUT", "/v2/app/manifests/1", "{"));
    assertError("NAME_UNKNOWN", send("GET", "/v2/app/tags/list", ""));
  }

  @Test
  void catalogHasPages() {
    push("b");
    push("a");
    assertEquals(
        "</v2/_catalog?last=a&n=1>; rel=\"next\"",
        send("GET", "/v2/_catalog?n=1", "").headers().get("Link"));
    assertEquals("{\"repositories\":[\"b\"]}\n", send("GET", "/v2/_catalog?last=a&n=1", "").body());
  }

  @Test
  void deletionMustBeEnabledAndRemovesTheTags() {
    String manifest = push("app").headers().get("Location");
    assertError("UNSUPPORTED", send("DELETE", manifest, ""));
    environment.put("REGISTRY_STORAGE_DELETE_ENABLED", "true");
    assertEquals(202, send("DELETE", manifest, "").status());
    assertEquals("{\"name\":\"app\",\"tags\":null}\n", send("GET", "/v2/app/tags/list", "").body());
  }

  @Test
  void contentThatTheClientHasIsNotSentAgain() {
    push("a");
    RegistryResponse manifest = send("GET", "/v2/a/manifests/1", "");
    RegistryResponse blob = send("GET", "/v2/a/blobs/" + Scratch.IMAGE.id(), "");

    assertEquals(304, manifest.unlessCached(manifest.headers().get("Etag")).status());
    assertEquals(manifest, manifest.unlessCached(blob.headers().get("Etag")));
    assertEquals("", blob.unlessCached("\"other\", W/" + blob.headers().get("Etag")).body());
  }

  @Test
  void catalogIgnoresAnInvalidCount() {
    push("a");

    assertEquals(send("GET", "/v2/_catalog", ""), send("GET", "/v2/_catalog?n=abc", ""));
    assertEquals(send("GET", "/v2/_catalog", ""), send("GET", "/v2/_catalog?n=-1", ""));
  }
}
