package dev.swarmsim.server.kube;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * The file that leads kubectl to a served cluster. It has a context for each control-plane node,
 * and a token that is no secret, without which kubectl would ask for a password.
 */
public final class Kubeconfig {
  private static final String USER = "swarmsim-admin";

  private Kubeconfig() {}

  /**
   * Writes the file. An existing one is replaced only if all its users are ours.
   *
   * @param servers the URL of each API server, by node; the first is the current context. One with
   *     {@code http} is written with {@code https}, which its port also speaks, since clients send
   *     tokens only over that
   * @throws IOException if it cannot be written, or is another's
   */
  public static void write(Path file, SequencedMap<String, String> servers) throws IOException {
    if (Files.exists(file) && !isOurs(Files.readString(file, StandardCharsets.ISO_8859_1))) {
      throw new IOException(
          "it has other clusters, and swarmsim changes no kubeconfig but its own");
    }
    var clusters = new StringBuilder();
    var contexts = new StringBuilder();
    servers.forEach((node, url) -> {
      clusters.append("- name: %s\n  cluster:\n    server: %s\n".formatted(node, secure(url)));
      clusters.append(url.startsWith("http:") ? "    insecure-skip-tls-verify: true\n" : "");
      contexts.append(
          "- name: %s\n  context:\n    cluster: %1$s\n    namespace: default\n    user: %s\n"
              .formatted(node, USER));
    });
    Files.writeString(
        file,
        "apiVersion: v1\nkind: Config\ncurrent-context: %s\nclusters:\n%scontexts:\n%susers:\n- name: %s\n  user:\n    token: %4$s\n"
            .formatted(servers.firstEntry().getKey(), clusters, contexts, USER));
  }

  /** Returns the URL that the file has for a server. */
  public static String secure(String url) {
    return url.replaceFirst("^http:", "https:");
  }

  /** kubectl rewrites the file without comments, so it is recognized by its contexts. */
  private static boolean isOurs(String text) {
    long contexts = Pattern.compile("user: " + USER).matcher(text).results().count();
    return text.isBlank()
        || (contexts > 0
            && contexts == Pattern.compile("server\"?:").matcher(text).results().count());
  }
}
