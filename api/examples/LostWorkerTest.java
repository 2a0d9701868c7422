import dev.swarmsim.testkit.SimulatedKubernetes;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LostWorkerTest {
  @Test
  void podsAreReplacedAfterFiveMinutes() {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(3, 3).seed(7).start();
    cluster.kubectl("create deployment web --image nginx --replicas 6");
    cluster.eventually(Duration.ofMinutes(1), "running(web) == 6");
    cluster.inject("{crash: w1}").always(Duration.ofMinutes(5), "running(web) < 6");
    cluster.settles(Duration.ofMinutes(2), "running(web) == 6");
  }
}
