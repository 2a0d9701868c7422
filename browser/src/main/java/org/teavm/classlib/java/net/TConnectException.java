package org.teavm.classlib.java.net;

import java.io.IOException;

/** A simulated connection failed. */
public class TConnectException extends IOException {
  public TConnectException(String message) {
    super(message);
  }
}
