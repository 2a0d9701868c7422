package dev.swarmsim.cli.raft;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.raft.transport.TlsFiles;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** TLS options of {@code raft-node} and {@code raft-client}, named as in docker. */
final class RaftTlsOptions {
  @Option(
      names = "--tlscacert",
      paramLabel = "FILE",
      description = "Require TLS 1.3 and peer certificates signed by this CA (PEM).")
  private Optional<Path> authority = Optional.empty();

  @Option(names = "--tlscert", paramLabel = "FILE", description = "Certificate to present (PEM).")
  private Optional<Path> certificate = Optional.empty();

  @Option(
      names = "--tlskey",
      paramLabel = "FILE",
      description = "Private key for --tlscert (unencrypted PKCS #8 PEM).")
  private Optional<Path> key = Optional.empty();

  /**
   * Returns the TLS files, or empty for plaintext connections.
   *
   * @throws UserErrorException if only some of the options are given, or a file is missing
   */
  Optional<TlsFiles> files() {
    if (authority.isEmpty() && certificate.isEmpty() && key.isEmpty()) {
      return Optional.empty();
    }
    if (authority.isEmpty() || certificate.isEmpty() || key.isEmpty()) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "TLS needs --tlscacert, --tlscert and --tlskey together: both sides present a"
              + " certificate");
    }
    try {
      return Optional.of(new TlsFiles(certificate.get(), key.get(), authority.get()));
    } catch (IllegalArgumentException e) {
      throw new UserErrorException(ExitCode.USAGE, e.getMessage());
    }
  }
}
