package org.teavm.classlib.java.security;

import java.security.NoSuchAlgorithmException;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.teavm.jso.JSBody;

/** SHA-256 (FIPS 180-4), for image digests. It avoids {@code long}, which is slow in JavaScript. */
public final class TMessageDigest {
  private static final int[] INITIAL_STATE = fractionsOfPrimes(8, Math::sqrt);
  private static final int[] ROUND_CONSTANTS = fractionsOfPrimes(64, Math::cbrt);

  private final int[] words = new int[64];
  private int[] state = INITIAL_STATE.clone();
  private int pendingBytes;
  private int blocks;

  private TMessageDigest() {}

  public static TMessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
    if (!algorithm.equals("SHA-256")) {
      throw new NoSuchAlgorithmException(algorithm + " is not supported in a browser");
    }
    return new TMessageDigest();
  }

  public void reset() {
    state = INITIAL_STATE.clone();
    pendingBytes = 0;
    blocks = 0;
  }

  public void update(byte value) {
    int word = pendingBytes >> 2;
    words[word] = (words[word] << 8) | (value & 0xff);
    if (++pendingBytes == 64) {
      compress();
    }
  }

  public void update(byte[] bytes) {
    update(bytes, 0, bytes.length);
  }

  public void update(byte[] bytes, int offset, int length) {
    for (int i = 0; i < length; i++) {
      update(bytes[offset + i]);
    }
  }

  public byte[] digest(byte[] bytes) {
    update(bytes);
    return digest();
  }

  public byte[] digest() {
    int highBits = blocks >>> 23;
    int lowBits = (blocks << 9) | (pendingBytes << 3);
    update((byte) 0x80);
    while (pendingBytes != 56) {
      update((byte) 0);
    }
    words[14] = highBits;
    words[15] = lowBits;
    compress();
    byte[] digest = new byte[32];
    for (int i = 0; i < digest.length; i++) {
      digest[i] = (byte) (state[i / 4] >>> (24 - i % 4 * 8));
    }
    reset();
    return digest;
  }

  private void compress() {
    int[] w = words;
    for (int i = 16; i < 64; i++) {
      int x = w[i - 15];
      int y = w[i - 2];
      int sigma0 = rotate(x, 7) ^ rotate(x, 18) ^ (x >>> 3);
      int sigma1 = rotate(y, 17) ^ rotate(y, 19) ^ (y >>> 10);
      w[i] = w[i - 16] + sigma0 + w[i - 7] + sigma1;
    }
    int[] s = state;
    int a = s[0], b = s[1], c = s[2], d = s[3], e = s[4], f = s[5], g = s[6], h = s[7];
    int[] k = ROUND_CONSTANTS;
    for (int i = 0; i < 64; i++) {
      int t1 =
          h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + k[i] + w[i];
      int t2 = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
      h = g;
      g = f;
      f = e;
      e = d + t1;
      d = c;
      c = b;
      b = a;
      a = t1 + t2;
    }
    s[0] += a;
    s[1] += b;
    s[2] += c;
    s[3] += d;
    s[4] += e;
    s[5] += f;
    s[6] += g;
    s[7] += h;
    pendingBytes = 0;
    blocks++;
  }

  /** Rotates to the right. TeaVM inlines this, but would call {@code Integer.rotateRight}. */
  @JSBody(
      params = {"x", "n"},
      script = "return x >>> n | x << -n;")
  private static native int rotate(int x, int n);

  /** Returns the first 32 bits of the fractions of the first primes' roots. */
  private static int[] fractionsOfPrimes(int count, DoubleUnaryOperator root) {
    return IntStream.iterate(2, n -> n + 1)
        .filter(n -> IntStream.range(2, n).allMatch(divisor -> n % divisor != 0))
        .limit(count)
        .map(prime -> (int) (long) (root.applyAsDouble(prime) * 0x1p32))
        .toArray();
  }
}
