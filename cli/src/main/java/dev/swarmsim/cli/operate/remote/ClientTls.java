package dev.swarmsim.cli.operate.remote;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * TLS settings of a connection to an Engine. All files are PEM.
 *
 * @param authority the CA of the Engine's certificate; empty for the system's
 * @param verifies whether the Engine's certificate and name are checked; false as with docker's
 *     {@code --tls}
 */
record ClientTls(
    Optional<Path> authority, Optional<Path> certificate, Optional<Path> key, boolean verifies) {
  Socket secure(Socket plain, String host) throws IOException {
    var socket = (SSLSocket) factory().createSocket(plain, host, plain.getPort(), true);
    if (verifies) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
    }
    try {
      socket.startHandshake();
    } catch (SSLException failed) {
      throw new IOException(
          String.valueOf(failed.getMessage()).contains("PKIX path building")
              ? "the Engine's certificate is not from "
                  + authority.map(Path::toString).orElse("a trusted CA")
              : "TLS failed: " + failed.getMessage(),
          failed);
    }
    return socket;
  }

  private SSLSocketFactory factory() throws IOException {
    List<Path> files =
        Stream.of(authority.filter(_ -> verifies), certificate, key)
            .flatMap(Optional::stream)
            .toList();
    for (Path file : files) {
      if (!Files.isReadable(file)) {
        throw new IOException("TLS: cannot read " + file);
      }
    }
    if (certificate.isPresent() != key.isPresent()) {
      throw new IOException("TLS: a client certificate needs both --tlscert and --tlskey");
    }
    try {
      SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
      if (verifies) {
        authority.ifPresent(file -> builder.trustManager(file.toFile()));
      } else {
        builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
      }
      if (certificate.isPresent()) {
        byte[] chain = Files.readAllBytes(certificate.get());
        builder.keyManager(
            new ByteArrayInputStream(chain),
            new ByteArrayInputStream(
                PemKeys.asPkcs8(Files.readAllBytes(key.orElseThrow()), chain)));
      }
      return ((JdkSslContext) builder.build()).context().getSocketFactory();
    } catch (IllegalArgumentException | GeneralSecurityException unusable) {
      throw new IOException(
          "TLS: cannot load %s (%s); they must be PEM files, the key without a password"
              .formatted(files, unusable.getMessage()),
          unusable);
    }
  }
}
