package org.teavm.classlib.javax.crypto;

import java.security.Key;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** HMAC with SHA-256 (RFC 2104), for the placeholders of hidden values. */
public final class TMac {
  private final MessageDigest hash;
  private byte[] key;

  private TMac(MessageDigest hash) {
    this.hash = hash;
  }

  public static TMac getInstance(String algorithm) throws NoSuchAlgorithmException {
    if (!algorithm.equals("HmacSHA256")) {
      throw new NoSuchAlgorithmException(algorithm + " is not supported in a browser");
    }
    return new TMac(MessageDigest.getInstance("SHA-256"));
  }

  public void init(Key secret) {
    hash.reset();
    byte[] bytes = secret.getEncoded();
    key = Arrays.copyOf(bytes.length > 64 ? hash.digest(bytes) : bytes, 64);
    addKey(0x36);
  }

  public void update(byte[] bytes) {
    hash.update(bytes);
  }

  public byte[] doFinal(byte[] bytes) {
    byte[] inner = hash.digest(bytes);
    addKey(0x5c);
    byte[] outer = hash.digest(inner);
    addKey(0x36);
    return outer;
  }

  private void addKey(int pad) {
    for (byte b : key) {
      hash.update((byte) (b ^ pad));
    }
  }
}
