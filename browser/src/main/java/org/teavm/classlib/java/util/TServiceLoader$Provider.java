package org.teavm.classlib.java.util;

/** An element of {@code ServiceLoader.stream()}. */
public interface TServiceLoader$Provider<S> {
  S get();
}
