package dev.swarmsim.scheduler;

import com.google.protobuf.ByteString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Placeholder for a swarm's root certificate; the simulation signs nothing. It has the format and
 * size of Docker's and is derived from the digest, whereas Docker derives the digest from the
 * certificate.
 *
 * @param digest 50 base-36 digits, as in join tokens
 */
public record RootCertificate(String digest) {
  /** The subject of every swarm's root, "swarm-ca", as the API shows it. */
  public static final String ISSUER_SUBJECT = "MBMxETAPBgNVBAMTCHN3YXJtLWNh";

  private static final int CERTIFICATE_BYTES = 365;

  /** DER prefix of a P-256 public key; the 64 bytes of the point follow. */
  private static final String KEY_HEADER = "3059301306072a8648ce3d020106082a8648ce3d03010703420004";

  /** DER prefix of a certificate of this size. */
  private static final String CERTIFICATE_HEADER = "3082016930820110a003020102";

  private static final int PUBLIC_KEY_BYTES = 91;
  private static final int LINE_CHARACTERS = 64;

  /** Returns the certificate in PEM format, with a trailing newline. */
  public String pem() {
    String text = base64("certificate", CERTIFICATE_HEADER, CERTIFICATE_BYTES);
    var pem = new StringBuilder("-----BEGIN CERTIFICATE-----\n");
    for (int at = 0; at < text.length(); at += LINE_CHARACTERS) {
      pem.append(text, at, Math.min(text.length(), at + LINE_CHARACTERS)).append('\n');
    }
    return pem.append("-----END CERTIFICATE-----\n").toString();
  }

  /** Returns the root's public key, as the API shows it. */
  public String publicKey() {
    return base64("key", KEY_HEADER, PUBLIC_KEY_BYTES);
  }

  /** Encodes the header followed by deterministic pseudo-random bytes. */
  private String base64(String purpose, String header, int length) {
    byte[] bytes = new byte[length];
    int filled = 0;
    for (int block = 0; filled < length; block++) {
      byte[] hash = sha256(purpose + block + digest);
      int part = Math.min(hash.length, length - filled);
      System.arraycopy(hash, 0, bytes, filled, part);
      filled += part;
    }
    byte[] beginning = HexFormat.of().parseHex(header);
    System.arraycopy(beginning, 0, bytes, 0, beginning.length);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256")
          .digest(ByteString.copyFromUtf8(text).toByteArray());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
