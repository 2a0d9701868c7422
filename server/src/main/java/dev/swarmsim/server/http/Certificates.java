package dev.swarmsim.server.http;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * TLS configuration: the server's certificate and key, and the CA for client certificates. The
 * files are read once, so a daemon can restart without them.
 */
public final class Certificates {
  private final SslContext context;

  private Certificates(SslContext context) {
    this.context = context;
  }

  /**
   * Reads the PEM files of dockerd's {@code --tlscert}, {@code --tlskey} and {@code --tlscacert}.
   *
   * @param certificate server certificate, followed by any intermediate certificates
   * @param key private key in PKCS #8, without a password
   * @param clientAuthority CA that must have issued a client's certificate ({@code --tlsverify});
   *     empty to accept any client ({@code --tls})
   * @throws IllegalArgumentException if a file is missing or invalid
   */
  public static Certificates read(Path certificate, Path key, Optional<Path> clientAuthority) {
    require(certificate);
    require(key);
    clientAuthority.ifPresent(Certificates::require);
    try {
      SslContextBuilder builder =
          SslContextBuilder.forServer(certificate.toFile(), key.toFile())
              .sslProvider(SslProvider.JDK)
              .protocols("TLSv1.3", "TLSv1.2");
      if (clientAuthority.isPresent()) {
        builder.trustManager(clientAuthority.get().toFile()).clientAuth(ClientAuth.REQUIRE);
      }
      return new Certificates(builder.build());
    } catch (SSLException | IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          "cannot load %s and %s%s (%s); they must be PEM files, the key in PKCS #8 without a"
                  .formatted(
                      certificate,
                      key,
                      clientAuthority.map(file -> " with " + file).orElse(""),
                      unusable.getMessage())
              + " password (openssl pkcs8 -topk8 -nocrypt)",
          unusable);
    }
  }

  SslContext context() {
    return context;
  }

  private static void require(Path file) {
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException("cannot read " + file);
    }
  }
}
