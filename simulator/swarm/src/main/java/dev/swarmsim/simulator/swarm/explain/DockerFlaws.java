package dev.swarmsim.simulator.swarm.explain;

import java.util.List;

/** What all advice says about the bugs of Docker that spoil the repair of a quorum. */
public final class DockerFlaws {
  /** Seen on dockerd 20.10.24 and 26.1.5 (moby issue 36852). */
  public static final String AUTOLOCK =
      "With autolock, a forced new cluster fails with \"Swarm is encrypted\", and takes that"
          + " manager out of service.";

  /** The ways without the lost managers that have worked on both versions. */
  public static final List<String> WAYS_WITH_AUTOLOCK =
      List.of(
          "Restore a backup that was made while autolock was off, and force that. It loses all"
              + " changes since then.",
          "Or decrypt the survivor's key file with the unlock key first, as docs/guides/recover.md"
              + " shows. That has worked on Docker 20.10 and 26.1, but is not simulated.");

  /** Not simulated, since newer versions have fixed it (moby pull request 47854). */
  public static final String FIRST_ADDRESS =
      "With Docker from before mid-2024, such as 20.10, restart a worker's daemon before you"
          + " promote it. Otherwise it calls only the manager through which it once joined, and"
          + " fails if that one is gone.";

  private DockerFlaws() {}
}
