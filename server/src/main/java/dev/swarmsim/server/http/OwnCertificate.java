package dev.swarmsim.server.http;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * A self-signed certificate for the loopback address (RFC 5280), made when a client first asks for
 * TLS. The JDK has no public way to write one, so this class encodes it.
 */
final class OwnCertificate {
  private static final int SEQUENCE = 0x30;
  private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");

  static final SslContext CONTEXT = create();

  private OwnCertificate() {}

  private static SslContext create() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      KeyPair keys = generator.generateKeyPair();
      byte[] content = content(keys);
      Signature signer = Signature.getInstance("SHA256withECDSA");
      signer.initSign(keys.getPrivate());
      signer.update(content);
      byte[] signed =
          der(SEQUENCE, content, ECDSA_WITH_SHA256, der(0x03, new byte[1], signer.sign()));
      var certificate =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(signed));
      return SslContextBuilder.forServer(keys.getPrivate(), certificate)
          .sslProvider(SslProvider.JDK)
          .build();
    } catch (GeneralSecurityException | SSLException impossible) {
      throw new IllegalStateException("every JDK has P-256 and X.509", impossible);
    }
  }

  private static byte[] content(KeyPair keys) {
    byte[] versionAndSerial = hex("a003020102020101");
    byte[] commonName =
        der(SEQUENCE, der(0x31, der(SEQUENCE, hex("0603550403"), text(0x0c, "swarmsim"))));
    byte[] validity = der(SEQUENCE, text(0x17, "200101000000Z"), text(0x18, "99991231235959Z"));
    byte[] otherNames =
        der(
            SEQUENCE,
            hex("0603551d11"),
            der(0x04, der(SEQUENCE, text(0x82, "localhost"), hex("87047f000001"))));
    return der(
        SEQUENCE,
        versionAndSerial,
        ECDSA_WITH_SHA256,
        commonName,
        validity,
        commonName,
        keys.getPublic().getEncoded(),
        der(0xa3, der(SEQUENCE, otherNames)));
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }

  private static byte[] text(int tag, String text) {
    return der(tag, text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns a value of less than 64 KiB with its tag and length. */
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
