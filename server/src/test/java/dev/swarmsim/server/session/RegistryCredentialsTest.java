package dev.swarmsim.server.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RegistryCredentialsTest {
  @Test
  void buildDoesNotRecordLoginsOfOtherHosts() {
    String logins =
        """
        {"m1:5000": {"username": "a", "password": "simulated"},
         "10.1.2.3:5000": {"username": "a", "password": "real"},
         "nexus:8082": {"username": "a", "password": "real"}}
        """;
    var headers =
        new TreeMap<>(
            Map.of(
                "x-registry-config",
                Base64.getUrlEncoder().encodeToString(logins.getBytes(StandardCharsets.UTF_8))));

    HttpRequest recorded =
        RegistryCredentials.recordable(
            new HttpRequest("POST", "/build", new TreeMap<>(), headers, ""));

    String kept =
        new String(
            Base64.getUrlDecoder().decode(recorded.header("x-registry-config").orElseThrow()),
            StandardCharsets.UTF_8);
    assertTrue(kept.contains("simulated"), kept);
    assertFalse(kept.contains("real"), kept);
  }

  @Test
  void typedLoginKeepsItsPasswordOnlyForASimulatedRegistry() {
    String local = "login -u a.example --password-stdin m1:5000 <<< hush";

    assertEquals(local, recorded(local));
    assertEquals(
        "login -u m1 --password-stdin <<< ***",
        recorded("login -u m1 --password-stdin <<< 'hush\n'"));
    assertEquals("login -p *** -u a shop.example", recorded("login -p hush -u a shop.example"));
  }

  private static String recorded(String line) {
    return RegistryCredentials.recordable(
            new HttpRequest("POST", "/docker", Map.of(), Map.of(), line))
        .body();
  }
}
