package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;

/**
 * How a command of a stored session is repeated by another build. These are the values of the flag
 * {@code --replayed}, which only the replay of a session uses.
 */
public enum Replayed {
  /** The session is from before there were users and the rare kinds, so both are rejected. */
  FIRST_FORMAT,
  /**
   * The session is from before Pod Security admission, so its writes skip that. Its kubectl also
   * rejected custom resources.
   */
  WITHOUT_POD_SECURITY,

  /** Writes have the option {@link ApiRequest#ACKNOWLEDGED}. */
  ACKNOWLEDGED,
  /** Writes have the option {@link ApiRequest#PATIENT}. */
  PATIENT,
  /** Writes are dry runs, but the output does not say so. */
  REHEARSED;

  /** Returns the flag, with a blank after it. */
  public String flag() {
    return "--replayed=" + name() + " ";
  }

  boolean isSet(KubectlLine line) {
    return line.all("replayed").contains(name());
  }

  /** Returns a request as the flags of a line want it sent. */
  static ApiRequest adapt(KubectlLine line, ApiRequest given) {
    ApiRequest request = WITHOUT_POD_SECURITY.mark(line, given, ApiRequest.WITHOUT_POD_SECURITY);
    request = ACKNOWLEDGED.mark(line, request, ApiRequest.ACKNOWLEDGED);
    request = PATIENT.mark(line, request, ApiRequest.PATIENT);
    return REHEARSED.isSet(line) && !request.isRead() ? request.with("dryRun", "All") : request;
  }

  private ApiRequest mark(KubectlLine line, ApiRequest request, String option) {
    return isSet(line) ? request.with(option, "true") : request;
  }
}
