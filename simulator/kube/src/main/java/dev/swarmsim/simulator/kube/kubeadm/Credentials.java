package dev.swarmsim.simulator.kube.kubeadm;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Simulated certificates and keys, without cryptography. Each file holds its original name, so a
 * copied file works, and the wrong file is rejected.
 */
public final class Credentials {
  public static final String DIRECTORY = "/etc/kubernetes/pki/";
  private static final String TEXT = "swarmsim has no keys. This file stands for ";
  private static final Pattern CONTENT = Pattern.compile("(?m)^" + TEXT + "([\\w/-]+\\.\\w+)$");

  private Credentials() {}

  /** Returns the content of a file such as {@code etcd/ca.crt}. */
  static String content(String name) {
    String kind =
        name.endsWith(".crt")
            ? "CERTIFICATE"
            : name.endsWith(".pub") ? "PUBLIC KEY" : "RSA PRIVATE KEY";
    return "-----BEGIN %1$s-----\n%2$s%3$s\n-----END %1$s-----\n".formatted(kind, TEXT, name);
  }

  /** Returns the original name in a file's content; empty if it is no certificate or key. */
  public static Optional<String> nameIn(String content) {
    Matcher name = CONTENT.matcher(content);
    return name.find() ? Optional.of(name.group(1)) : Optional.empty();
  }

  /** Returns whether two files are a certificate and its key. */
  public static boolean arePair(String certificate, String key) {
    return nameIn(certificate)
        .filter(name -> name.endsWith(".crt"))
        .filter(name -> nameIn(key).equals(Optional.of(name.replace(".crt", ".key"))))
        .isPresent();
  }

  /**
   * Returns Go's error for a connection to etcd; empty if both sides accept each other.
   *
   * @param authority the content of the client's CA file; empty without one
   * @param certificate the content of the client's certificate; empty without one
   */
  public static Optional<String> handshakeError(String authority, String certificate) {
    if (!nameIn(authority).equals(Optional.of("etcd/ca.crt"))) {
      return Optional.of(
          "transport: authentication handshake failed: tls: failed to verify certificate: x509:"
              + " certificate signed by unknown authority");
    }
    return rejection(certificate);
  }

  /** Returns why etcd rejects a client certificate; empty if it accepts the certificate. */
  public static Optional<String> rejection(String certificate) {
    return Optional.of("error reading server preface: remote error: tls: certificate required")
        .filter(
            _ -> !nameIn(certificate).orElse("").matches("(etcd/.*|apiserver-etcd-client)\\.crt"));
  }
}
