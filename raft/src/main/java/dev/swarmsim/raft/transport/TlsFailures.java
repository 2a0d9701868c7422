package dev.swarmsim.raft.transport;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;

/** Translates TLS exceptions into messages for users. */
public final class TlsFailures {
  private static final String ALERT = "Received fatal alert: ";
  private static final String IN_THE_CLEAR =
      "TLS: the other side does not speak TLS; it must be started with certificates, too";

  private TlsFailures() {}

  /** Returns a sentence starting with {@code TLS:} that names the invalid certificate and why. */
  public static String reason(SSLException failure) {
    String message = String.valueOf(failure.getMessage());
    if (failure instanceof NotSslRecordException
        || message.contains("Unsupported or unrecognized SSL message")) {
      return IN_THE_CLEAR;
    }
    int alert = message.indexOf(ALERT);
    if (alert >= 0) {
      return "TLS: the other side rejected this side's certificate (%s)"
          .formatted(message.substring(alert + ALERT.length()));
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      switch (cause) {
        case CertificateExpiredException expired -> {
          return "TLS: the other side's certificate has expired (%s)".formatted(said(expired));
        }
        case CertificateNotYetValidException early -> {
          return "TLS: the other side's certificate is not valid yet (%s)".formatted(said(early));
        }
        case CertPathBuilderException unknown -> {
          return "TLS: the other side's certificate was not issued by a trusted authority";
        }
        default -> {
          // Try the next cause.
        }
      }
    }
    return message.contains("Empty client certificate chain")
        ? "TLS: the other side presented no certificate from a trusted authority"
        : "TLS: " + message;
  }

  private static String said(Throwable cause) {
    return String.valueOf(cause.getMessage());
  }
}
