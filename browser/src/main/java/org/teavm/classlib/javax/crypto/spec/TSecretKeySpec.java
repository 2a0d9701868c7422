package org.teavm.classlib.javax.crypto.spec;

import org.teavm.classlib.java.security.TKey;

/** The key of an HMAC. */
public final class TSecretKeySpec implements TKey {
  private final byte[] key;

  public TSecretKeySpec(byte[] key, String algorithm) {
    if (key.length == 0) {
      throw new IllegalArgumentException("Empty key");
    }
    this.key = key.clone();
  }

  @Override
  public byte[] getEncoded() {
    return key.clone();
  }
}
