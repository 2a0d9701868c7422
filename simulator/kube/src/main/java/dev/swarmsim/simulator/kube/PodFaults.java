package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.container.host.MachinePlatform;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.scenario.ContainerFault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Applies faults to the containers of pods. A target is a pod, or the workload whose pods are
 * meant.
 */
record PodFaults(KubeSoftware cluster) {
  private record Hit(int containers) implements FaultEffect {
    @Override
    public String describe() {
      return FaultEffect.count(containers, "container") + " hit";
    }
  }

  private record PullsFailed(String machine, long pulls) implements FaultEffect {
    @Override
    public String describe() {
      return FaultEffect.count(pulls, "pull") + " failed on " + machine;
    }
  }

  void inject(ContainerFault fault, Injection injection, FaultHolds holds) {
    switch (fault) {
      case ContainerFault.Die(var targets, var code) ->
          each(
              targets,
              injection,
              "dies with exit code " + code,
              (_, container) -> container.lifecycle().kill(code));
      case ContainerFault.Unhealthy(var targets) ->
          each(
              withProbes(targets, injection),
              injection,
              "becomes unhealthy",
              (host, container) -> failProbes(host, container, injection));
      case ContainerFault.Hang(var targets) ->
          each(
              targets,
              injection,
              "hangs",
              (host, container) -> {
                failProbes(host, container, injection);
                container.lifecycle().hang(true);
                injection.onEnd(() -> container.lifecycle().hang(false));
              });
      case ContainerFault.RegistryDown(var target) -> {
        registryDown(target.names(), true, injection);
        injection.onEnd(
            holds.hold(
                fault.getClass(),
                target.names(),
                true,
                false,
                (names, down) -> registryDown(names, down, injection.next())));
      }
    }
  }

  /** Leaves out the targets whose pods have no probe that could fail. */
  private List<String> withProbes(List<String> targets, Injection injection) {
    var probed = new ArrayList<String>();
    for (String target : targets) {
      List<Tree> containers =
          cluster.pods(target).stream().flatMap(one -> Pods.lastingContainers(one.pod())).toList();
      if (!containers.isEmpty()
          && containers.stream()
              .noneMatch(one ->
                  one.has("livenessProbe")
                      || one.has("readinessProbe")
                      || one.has("startupProbe"))) {
        injection.miss(target, target + " has no probe");
      } else {
        probed.add(target);
      }
    }
    return probed;
  }

  private static void failProbes(PodHost host, StandaloneContainer container, Injection injection) {
    host.unhealthy().add(container.container().id());
    host.wakeProbes();
    injection.onEnd(() -> host.unhealthy().remove(container.container().id()));
  }

  private void registryDown(List<String> names, boolean down, Injection injection) {
    for (String name : names) {
      MachinePlatform platform = cluster.node(name).host().containers().platform();
      if (down) {
        injection.count(platform::pullsFailed, pulls -> new PullsFailed(name, pulls));
      }
      platform.registryDown(down);
    }
    injection.log(
        String.join(", ", names)
            + (down ? " cannot reach the registry" : " can reach the registry again"));
  }

  private void each(
      List<String> targets,
      Injection injection,
      String does,
      BiConsumer<PodHost, StandaloneContainer> action) {
    for (String target : targets) {
      int hit = 0;
      for (PodHost.Sandbox pod : cluster.pods(target)) {
        for (StandaloneContainer container : pod.running()) {
          action.accept(pod.host(), container);
          injection.log("a container of %s on %s %s".formatted(target, pod.host().name(), does));
          hit++;
        }
      }
      if (hit == 0) {
        injection.miss(target, "no container of " + target + " runs");
      } else {
        injection.add(new Hit(hit));
      }
    }
  }
}
