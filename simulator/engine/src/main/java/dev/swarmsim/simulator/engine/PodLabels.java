package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.ContainerSpec;

/** The labels with which a kubelet marks its containers and passes on what their pod says. */
public final class PodLabels {
  /** The label with the uid of a container's pod. */
  public static final String UID = "io.kubernetes.pod.uid";

  private PodLabels() {}

  public static boolean isInPod(ContainerSpec spec) {
    return spec.containsLabels(UID);
  }

  /** The label that says what a container is for: {@link #SERVER} or {@link #TASK}. */
  public static final String ROLE = "dev.swarmsim.role";

  public static final String SERVER = "server";

  /** The role of an init container, and of a container of a job. */
  public static final String TASK = "task";

  /** The label with an exit that overrules the command: its code, a space, and its nanoseconds. */
  public static final String EXIT = "dev.swarmsim.exit";
}
