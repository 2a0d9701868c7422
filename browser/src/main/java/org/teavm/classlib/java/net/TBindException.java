package org.teavm.classlib.java.net;

import java.io.IOException;

/** A simulated port is in use. */
public class TBindException extends IOException {
  public TBindException(String message) {
    super(message);
  }
}
