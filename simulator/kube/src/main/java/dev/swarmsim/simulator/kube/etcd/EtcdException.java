package dev.swarmsim.simulator.kube.etcd;

/** An error of etcd or of one of its tools, with the text that the real program prints. */
public final class EtcdException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public EtcdException(String message) {
    super(message);
  }
}
