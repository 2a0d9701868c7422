package dev.swarmsim.cli.operate.remote;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the key formats of OpenSSL 1 and docker-machine (PKCS #1, SEC 1) to PKCS #8, the only
 * one that Java reads.
 */
final class PemKeys {
  private static final Pattern TRADITIONAL =
      Pattern.compile("-----BEGIN (?:RSA|EC) PRIVATE KEY-----([^-]+)-----END");
  private static final byte[] VERSION_ZERO = {2, 1, 0};
  private static final int OCTET_STRING = 4;
  private static final int SEQUENCE = 0x30;

  private PemKeys() {}

  /**
   * Wraps a key with the algorithm identifier of its certificate (RFC 5208). Other formats are
   * returned unchanged.
   */
  static byte[] asPkcs8(byte[] pem, byte[] certificate) throws GeneralSecurityException {
    Matcher key = TRADITIONAL.matcher(new String(pem, StandardCharsets.US_ASCII));
    if (!key.find()) {
      return pem;
    }
    byte[] publicKey =
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(certificate))
            .getPublicKey()
            .getEncoded();
    int start = publicKey[1] < 0 ? 2 + (publicKey[1] & 0x7f) : 2;
    byte[] algorithm = Arrays.copyOfRange(publicKey, start, start + 2 + publicKey[start + 1]);
    byte[] wrapped =
        der(
            SEQUENCE,
            VERSION_ZERO,
            algorithm,
            der(OCTET_STRING, Base64.getMimeDecoder().decode(key.group(1))));
    return ("-----BEGIN PRIVATE KEY-----\n"
            + Base64.getMimeEncoder().encodeToString(wrapped)
            + "\n-----END PRIVATE KEY-----\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Stream.of(parts).mapToInt(part -> part.length).sum();
    var out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
