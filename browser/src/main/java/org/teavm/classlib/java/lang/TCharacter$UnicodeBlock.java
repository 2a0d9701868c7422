package org.teavm.classlib.java.lang;

/** The blocks of surrogates, which protobuf's text format names. */
public enum TCharacter$UnicodeBlock {
  HIGH_SURROGATES,
  HIGH_PRIVATE_USE_SURROGATES,
  LOW_SURROGATES;

  @SuppressWarnings("DoNotCallSuggester")
  public static TCharacter$UnicodeBlock of(int codePoint) {
    throw new UnsupportedOperationException("Unicode blocks are not supported in a browser");
  }
}
