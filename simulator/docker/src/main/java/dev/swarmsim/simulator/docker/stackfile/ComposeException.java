package dev.swarmsim.simulator.docker.stackfile;

/** Error in a compose file, with docker's message and the position. */
public final class ComposeException extends Exception {
  private static final long serialVersionUID = 1L;
  private final transient Place place;

  ComposeException(Place place, String message) {
    super(message);
    this.place = place;
  }

  /** Returns the position in the file; may be {@link Place#NOWHERE}. */
  public Place place() {
    return place == null ? Place.NOWHERE : place;
  }
}
