import dev.swarmsim.testkit.*;
import java.time.Duration;
import net.jqwik.api.*;

class RecoveryTest {
  @Provide
  Timelines faults() {
    return Timelines.on(SimulatedKubernetes.of(3, 2));
  }

  @Property(tries = 50)
  void deploymentRecovers(@ForAll long seed, @ForAll("faults") FaultTimeline faults) {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(3, 2).seed(seed).start().requireCoverage("eviction", 5);
    cluster.kubectl("create deployment web --image nginx --replicas 4");
    cluster.inject(faults).settles(Duration.ofMinutes(6), "running(web) == 4 and writable");
  }
}
