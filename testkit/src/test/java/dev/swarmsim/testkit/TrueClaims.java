package dev.swarmsim.testkit;

import static java.time.Duration.ofMinutes;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Properties that hold, with the generator and the tries of the guide. */
@AddLifecycleHook(PropertyRun.Hook.class)
@PropertyDefaults(tries = 100)
class TrueClaims extends Claims {
  @Property
  void serviceRecovers(@ForAll long seed, @ForAll("ofReadme") FaultTimeline faults) {
    recovers(seed, faults, "");
  }

  @Property
  void webKeepsRunning(@ForAll long seed, @ForAll("onOneWorker") FaultTimeline faults) {
    web(seed, "--replicas 4 --constraint node.role==worker")
        .alwaysUnder(faults, "running(web) >= 2");
  }

  @Property
  void globalServiceRecovers(@ForAll long seed, @ForAll("onSwarm") FaultTimeline faults) {
    web(seed, "--mode global").inject(faults).settles(ofMinutes(5), "running(web) == 5");
  }

  @Property
  void constraintHolds(@ForAll long seed, @ForAll("onSwarm") FaultTimeline faults) {
    web(seed, "--replicas 4 --constraint node.role==worker")
        .alwaysUnder(faults, "running(web on m1) == 0");
  }

  @Property
  void writesNeedAQuorum(@ForAll long seed, @ForAll("onSwarm") FaultTimeline faults) {
    SimulatedSwarm.of(3, 2)
        .seed(seed)
        .start()
        .alwaysUnder(faults, "not writable or up(managers) >= 2");
  }

  @Property
  void acknowledgedServicesExist(@ForAll long seed, @ForAll("services") FaultTimeline faults) {
    keepsServices(SimulatedSwarm.of(4, 1).seed(seed), faults);
  }

  @Provide
  Timelines rollouts() {
    return onKubernetes().commands("set image deployment/web nginx=nginx:1.{n}");
  }

  @Property
  void rolloutCompletes(@ForAll long seed, @ForAll("rollouts") FaultTimeline faults) {
    deployment(seed, 3)
        .inject(faults)
        .settles(ofMinutes(6), "updated(web) == 3 and running(web) == 3");
  }

  @Provide
  Timelines deployments() {
    return onKubernetes().commands("create deployment s{n} --image nginx");
  }

  @Property
  void acknowledgedDeploymentsExist(
      @ForAll long seed, @ForAll("deployments") FaultTimeline faults) {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(3, 2).seed(seed).start();
    cluster.inject(faults).settles(ofMinutes(1), "writable");
    assertOutcomes(
        cluster.commands(), cluster.kubectl("get deployments -o name"), "deployment.apps/s");
  }
}
