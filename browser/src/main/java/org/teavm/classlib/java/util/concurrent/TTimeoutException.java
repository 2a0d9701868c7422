package org.teavm.classlib.java.util.concurrent;

/** A timeout, which simulated requests also report. */
public class TTimeoutException extends Exception {
  public TTimeoutException() {}

  public TTimeoutException(String message) {
    super(message);
  }
}
