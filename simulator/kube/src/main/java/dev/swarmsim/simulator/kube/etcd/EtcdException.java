package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.simulator.base.gap.Gap;
import java.util.Optional;

/** An error of etcd or of one of its tools, with the text that the real program prints. */
public final class EtcdException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Optional<Gap> gap;

  public EtcdException(String message) {
    this(message, Optional.empty());
  }

  private EtcdException(String message, Optional<Gap> gap) {
    super(message);
    this.gap = gap;
  }

  /** Returns an error whose message says what is not simulated. */
  static EtcdException lacking(String message) {
    return new EtcdException(message, Optional.of(new Gap(message)));
  }

  public Optional<Gap> gap() {
    return gap;
  }
}
