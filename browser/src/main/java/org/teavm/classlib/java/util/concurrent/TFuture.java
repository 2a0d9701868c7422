package org.teavm.classlib.java.util.concurrent;

/** The part of a future that needs no second thread. */
public interface TFuture<T> {
  boolean cancel(boolean interrupt);
}
