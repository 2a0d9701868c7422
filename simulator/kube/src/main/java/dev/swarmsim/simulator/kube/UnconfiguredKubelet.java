package dev.swarmsim.simulator.kube;

import dev.swarmsim.simulator.machine.UnconfiguredService;
import java.util.Optional;

/**
 * The kubelet's unit on a spare machine, or after {@code kubeadm reset}. That command stops the
 * unit and leaves it enabled, so it starts with each boot.
 *
 * <p>The journal gets the first failure of each start, and not its repetitions every 10 s.
 */
final class UnconfiguredKubelet implements UnconfiguredService {
  private enum State {
    AWAITS_BOOT,
    STARTED,
    STOPPED
  }

  private final Optional<KubeadmNode> kubeadm;
  private State state = State.AWAITS_BOOT;

  UnconfiguredKubelet(Optional<KubeadmNode> kubeadm) {
    this.kubeadm = kubeadm;
  }

  @Override
  public String name() {
    return KubeNode.KUBELET;
  }

  @Override
  public boolean isStarted() {
    if (state == State.STARTED) {
      requireUnusableFiles();
    }
    return state == State.STARTED;
  }

  @Override
  public void start() {
    requireUnusableFiles();
    if (state != State.STARTED) {
      fail();
    }
  }

  @Override
  public void stop() {
    if (state == State.STARTED) {
      kubeadm.ifPresent(KubeadmNode::kubeletEnded);
    }
    state = State.STOPPED;
  }

  /** Called when the machine loses power. */
  void poweredOff() {
    state = State.AWAITS_BOOT;
  }

  /** Starts the unit, if that has not happened since the machine got power. */
  void boot() {
    if (state == State.AWAITS_BOOT) {
      fail();
    }
  }

  private void fail() {
    state = State.STARTED;
    kubeadm.ifPresent(own -> own.configError().ifPresent(own::logFailedStart));
  }

  private void requireUnusableFiles() {
    if (kubeadm.filter(own -> own.configError().isEmpty()).isPresent()) {
      throw new IllegalArgumentException(
          "a kubelet with files that kubeadm join has not written is not simulated");
    }
  }
}
