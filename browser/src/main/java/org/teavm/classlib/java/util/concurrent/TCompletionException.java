package org.teavm.classlib.java.util.concurrent;

/** The failure of a future, as its dependents receive it. */
public class TCompletionException extends RuntimeException {
  public TCompletionException(Throwable cause) {
    super(cause);
  }
}
