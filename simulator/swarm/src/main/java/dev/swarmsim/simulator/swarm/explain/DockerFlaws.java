package dev.swarmsim.simulator.swarm.explain;

import java.util.List;

/** What all advice says about the bugs of Docker that spoil the repair of a quorum. */
public final class DockerFlaws {
  /** Seen on dockerd 20.10.24 and 26.1.5 (moby issue 36852). */
  public static final String AUTOLOCK =
      "With autolock, a forced new cluster fails with \"Swarm is encrypted\", and takes that"
          + " manager out of service.";

  public static final String AUTOLOCK_UNKNOWN =
      "The import does not show whether autolock is on. If it is, do not force a new cluster.";

  /** Prints a line on a manager that has autolock, also without a quorum. */
  public static final String AUTOLOCK_TEST =
      "sudo grep ENCRYPTED /var/lib/docker/swarm/certificates/swarm-node.key";

  /** The ways without the lost managers that have worked on both versions. */
  public static final List<String> WAYS_WITH_AUTOLOCK =
      List.of(
          "If a manager still has /var/lib/docker/swarm, copy it. To keep that data, decrypt its"
              + " key file with the unlock key, as docs/guides/recover.md shows. That has worked on"
              + " Docker 20.10 and 26.1, but is not simulated.",
          "Or restore a backup that was made while autolock was off. A forced cluster then works,"
              + " but all changes since that backup are lost.");

  /** Not simulated, since newer versions have fixed it (moby pull request 47854). */
  public static final String FIRST_ADDRESS =
      "With a Docker older than 26.1.4, run systemctl restart docker on a worker before you promote"
          + " it. Otherwise it may call only the manager through which it once joined, and fail if"
          + " that one is gone.";

  /** The same, short enough to stand beside the command. */
  public static final String FIRST_ADDRESS_COMMENT =
      "on a real Docker older than 26.1.4, restart their daemons first";

  private DockerFlaws() {}
}
