import dev.swarmsim.testkit.FaultSchedule;
import dev.swarmsim.testkit.KubernetesArbitraries;
import dev.swarmsim.testkit.SimulatedKubernetes;
import java.time.Duration;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class RecoveryTest {
  @Provide
  Arbitrary<FaultSchedule> faults() {
    return KubernetesArbitraries.schedules();
  }

  @Property(tries = 10)
  void deploymentRecovers(@ForAll long seed, @ForAll("faults") FaultSchedule faults) {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(3, 2).seed(seed).start();
    cluster.kubectl("create deployment web --image nginx --replicas 4");
    cluster.inject(faults).heal().eventually(Duration.ofMinutes(6), "running(web) == 4 and writable");
  }
}
