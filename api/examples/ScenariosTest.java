import dev.swarmsim.testkit.ScenarioTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;

class ScenariosTest {
  @TestFactory
  Stream<DynamicNode> scenarios() {
    return ScenarioTests.in(Path.of("src/test/scenarios"), 1, 2, 3);   // each file with its own seed and these
  }
}
