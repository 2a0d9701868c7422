import dev.swarmsim.testkit.SimulatedSwarm;
import java.time.Duration;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class QuorumTest {
  @Property
  void writesNeedAMajority(@ForAll @IntRange(min = 1, max = 7) int n, @ForAll @IntRange(max = 7) int lost) {
    Assume.that(lost <= n);
    SimulatedSwarm swarm = SimulatedSwarm.of(n, 0).start();
    for (int i = 1; i <= lost; i++) {
      swarm.inject("{crash: m" + i + "}");
    }
    swarm.runFor(Duration.ofMinutes(2));   // time for an election
    swarm.always(Duration.ofMinutes(1), n - lost >= n / 2 + 1 ? "writable" : "not writable");
  }
}
