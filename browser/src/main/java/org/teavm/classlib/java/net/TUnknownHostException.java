package org.teavm.classlib.java.net;

import java.io.IOException;

/** A text is no IP address. */
public class TUnknownHostException extends IOException {
  public TUnknownHostException(String message) {
    super(message);
  }
}
