package dev.swarmsim.simulator.kube.imported;

/** A manifest that kubectl could not read. The message quotes no value. */
public final class InvalidManifestException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final transient ManifestOrigin origin;

  InvalidManifestException(ManifestOrigin origin, String message) {
    super(message);
    this.origin = origin;
  }

  public ManifestOrigin origin() {
    return origin;
  }
}
