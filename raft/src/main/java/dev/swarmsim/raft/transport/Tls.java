package dev.swarmsim.raft.transport;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;

/** Mutual TLS 1.3, using the JDK's implementation. */
final class Tls {
  private static final String PROTOCOL = "TLSv1.3";

  /**
   * TLS contexts for new connections.
   *
   * @param version version of the files that they were loaded from
   */
  private record Contexts(SslContext dialling, SslContext listening, TlsFiles.Version version) {}

  private final TlsFiles files;
  private volatile Contexts contexts;

  /**
   * Loads the files.
   *
   * @throws IllegalArgumentException if they are invalid
   */
  Tls(TlsFiles files) {
    this.files = files;
    this.contexts = read(files);
  }

  /**
   * Reloads the files for new connections if they changed.
   *
   * @return whether they changed
   * @throws IllegalArgumentException if they are invalid; the previous contexts stay in use
   */
  boolean renew() {
    if (files.version().equals(contexts.version())) {
      return false;
    }
    contexts = read(files);
    return true;
  }

  void dial(Channel channel) {
    channel.pipeline().addLast("tls", contexts.dialling().newHandler(channel.alloc()));
  }

  void accept(Channel channel) {
    channel.pipeline().addLast("tls", contexts.listening().newHandler(channel.alloc()));
  }

  /** Returns a client socket factory for the current content of the files. */
  static SocketFactory sockets(TlsFiles files) {
    try {
      return ((JdkSslContext) dialling(files)).context().getSocketFactory();
    } catch (SSLException | IllegalArgumentException e) {
      throw unusable(files, e);
    }
  }

  private static Contexts read(TlsFiles files) {
    // Get the version first, so that a concurrent change triggers another reload.
    TlsFiles.Version version = files.version();
    try {
      var contexts = new Contexts(dialling(files), listening(files), version);
      KeyPairs.requirePair(files);
      return contexts;
    } catch (SSLException | IllegalArgumentException e) {
      throw unusable(files, e);
    }
  }

  private static SslContext dialling(TlsFiles files) throws SSLException {
    return configure(
            SslContextBuilder.forClient()
                .keyManager(files.certificateChain().toFile(), files.privateKey().toFile()),
            files)
        // Addresses change, so only the issuer is verified, not the host name.
        .endpointIdentificationAlgorithm(null)
        .build();
  }

  private static SslContext listening(TlsFiles files) throws SSLException {
    return configure(
            SslContextBuilder.forServer(
                files.certificateChain().toFile(), files.privateKey().toFile()),
            files)
        .clientAuth(ClientAuth.REQUIRE)
        .build();
  }

  private static SslContextBuilder configure(SslContextBuilder builder, TlsFiles files) {
    return builder
        .sslProvider(SslProvider.JDK)
        .protocols(PROTOCOL)
        .trustManager(files.trustedAuthorities().toFile());
  }

  private static IllegalArgumentException unusable(TlsFiles files, Exception why) {
    return new IllegalArgumentException(
        "TLS: cannot load %s, %s and %s (%s); they must be PEM files: certificates, a PKCS #8 key without a password, certificates"
            .formatted(
                files.certificateChain(),
                files.privateKey(),
                files.trustedAuthorities(),
                why.getMessage()),
        why);
  }
}
