package dev.swarmsim.raft.transport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Verifies with a test signature that a private key matches its certificate. Loading the files does
 * not check this, and every handshake would then fail without a useful error.
 */
final class KeyPairs {
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----(.+?)-----END PRIVATE KEY-----", Pattern.DOTALL);

  /** Signature algorithm by key type. Other key types are not checked. */
  private static final Map<String, String> SIGNATURES =
      Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA", "EdDSA", "EdDSA");

  private KeyPairs() {}

  /**
   * Checks the key against the certificate.
   *
   * @throws IllegalArgumentException if they do not match, for example after only one was replaced
   */
  static void requirePair(TlsFiles files) {
    PublicKey certified = certificate(files.certificateChain()).getPublicKey();
    Optional<String> signing = Optional.ofNullable(SIGNATURES.get(certified.getAlgorithm()));
    if (signing.isPresent() && !pair(certified, signing.get(), files.privateKey())) {
      throw new IllegalArgumentException(
          "the key in %s does not match the certificate in %s"
              .formatted(files.privateKey(), files.certificateChain()));
    }
  }

  /** Returns the first certificate of a file, which is the member's own. */
  static X509Certificate certificate(Path chain) {
    try (InputStream in = Files.newInputStream(chain)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "TLS: no certificate can be read from %s: %s".formatted(chain, e.getMessage()), e);
    }
  }

  private static boolean pair(PublicKey certified, String signing, Path keyFile) {
    byte[] text = "one pair".getBytes(StandardCharsets.UTF_8);
    try {
      Signature signature = Signature.getInstance(signing);
      signature.initSign(key(certified.getAlgorithm(), keyFile));
      signature.update(text);
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(text);
      return signature.verify(signed);
    } catch (GeneralSecurityException ofAnotherKind) {
      return false;
    }
  }

  private static PrivateKey key(String algorithm, Path file) throws GeneralSecurityException {
    try {
      Matcher key = KEY.matcher(Files.readString(file, StandardCharsets.US_ASCII));
      byte[] bytes = key.find() ? Base64.getMimeDecoder().decode(key.group(1)) : new byte[0];
      return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(bytes));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the key in %s cannot be read: %s".formatted(file, e.getMessage()), e);
    }
  }
}
