package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.simulator.scenario.NetworkModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * A run depends only on its scenario and its seed, and not on the machine, the JVM or the user's
 * settings. Each case runs in its own JVM.
 */
@Tag("slow")
class FreshJvmTest {
  private static final long SEED = 42;
  private static final List<String> TWO_SCENARIOS =
      List.of("quorum-loss.yaml", "worker-returns.yaml");
  private static final List<String> ONE_SHORT_SCENARIO = List.of("half-is-not-a-majority.yaml");

  private static final Map<String, List<String>> ENVIRONMENTS =
      new TreeMap<>(
          Map.of(
              "little memory, one processor, Turkish letters, another time zone",
              List.of(
                  "-Xmx64m",
                  "-XX:+UseSerialGC",
                  "-XX:ActiveProcessorCount=1",
                  "-Duser.language=tr",
                  "-Duser.country=TR",
                  "-Duser.timezone=Asia/Kathmandu"),
              "more memory, another collector, Arabic digits, another encoding",
              List.of(
                  "-Xmx512m",
                  "-XX:+UseParallelGC",
                  "-Duser.language=ar",
                  "-Duser.country=EG",
                  "-Dfile.encoding=ISO-8859-1")));

  @TestFactory
  Stream<DynamicTest> traceIsTheSameInEveryJvmEnvironment() {
    List<String> here = here(TWO_SCENARIOS, SEED);

    return ENVIRONMENTS.entrySet().stream()
        .map(environment ->
            dynamicTest(
                "with " + environment.getKey(),
                () ->
                    assertEquals(
                        here, fresh(thisJdk(), environment.getValue(), "direct", TWO_SCENARIOS))));
  }

  @TestFactory
  Stream<DynamicTest> traceIsTheSameOnEveryJdk() {
    List<String> here = here(TWO_SCENARIOS, SEED);

    return Jdks.others().stream()
        .map(jdk ->
            dynamicTest(
                "on " + jdk,
                () -> assertEquals(here, fresh(jdk, List.of(), "direct", TWO_SCENARIOS))));
  }

  @Test
  void traceIsTheSameInTheInterpreter() {
    List<String> interpreted = fresh(thisJdk(), List.of("-Xint"), "direct", ONE_SHORT_SCENARIO);

    assertEquals(here(ONE_SHORT_SCENARIO, SEED), interpreted);
  }

  @Test
  void traceIsTheSameOverNettyInAFreshJvm() {
    List<String> overNetty = fresh(thisJdk(), List.of(), "netty", ONE_SHORT_SCENARIO);

    assertEquals(here(ONE_SHORT_SCENARIO, SEED), overNetty);
  }

  @Test
  void exerciseHasTheSameTraceInAFreshJvm() {
    List<String> exercise = List.of("repair-dead-managers-count.yaml");

    assertEquals(here(exercise, SEED), fresh(thisJdk(), List.of(), "direct", exercise));
  }

  @Test
  void anotherSeedGivesAnotherTrace() {
    List<String> other = here(TWO_SCENARIOS, SEED + 1);

    for (int i = 0; i < other.size(); i++) {
      assertNotEquals(here(TWO_SCENARIOS, SEED).get(i), other.get(i));
    }
  }

  private static List<String> here(List<String> scenarios, long seed) {
    return scenarios.stream()
        .map(scenario -> PrintHashes.hash(file(scenario), seed, NetworkModel.Wire.DIRECT))
        .toList();
  }

  private static Path file(String scenario) {
    return Path.of("").toAbsolutePath().resolve(scenario);
  }

  private static Path thisJdk() {
    return Path.of(System.getProperty("java.home"));
  }

  private static List<String> fresh(
      Path jdk, List<String> options, String wire, List<String> scenarios) {
    var command = new ArrayList<String>();
    command.add(jdk.resolve("bin/java").toString());
    command.addAll(options);
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(PrintHashes.class.getName(), wire, Long.toString(SEED)));
    scenarios.forEach(scenario -> command.add(file(scenario).toString()));
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, process.waitFor(), "exit code of " + command);
      return printed.lines().toList();
    } catch (IOException e) {
      throw new IllegalStateException("cannot run " + command, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
