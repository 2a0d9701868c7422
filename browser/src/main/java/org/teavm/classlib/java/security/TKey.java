package org.teavm.classlib.java.security;

/** The parameter of {@code Mac.init}. */
public interface TKey {
  byte[] getEncoded();
}
