package dev.swarmsim.simulator.container.utility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.container.local.TestContainer;
import dev.swarmsim.simulator.container.shell.ShellLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A generated line has the output, errors, exit code and files that it has in the real shell, or it
 * stops as not simulated.
 *
 * <p>By default, the real results are a stored sample. With {@code -Dswarmsim.lines=2000}, so many
 * lines of the seed {@code swarmsim.seed} run in the BusyBox and the bash of this computer. {@code
 * -Dgolden.rewrite=true} then stores them as the sample.
 */
class GeneratedLinesTest {
  private static final int REAL_LINES = Integer.getInteger("swarmsim.lines", 0);
  private static final long SEED = Long.getLong("swarmsim.seed", 1);
  private static final Path SAMPLES =
      Path.of("src/test/resources/dev/swarmsim/simulator/container/utility");

  private static final String FURNISH =
      LineGenerator.FILES.stream()
          .map(file ->
              file.getKey().endsWith("/")
                  ? "mkdir " + file.getKey()
                  : "printf %%s '%s' > %s".formatted(file.getValue(), file.getKey()))
          .collect(
              Collectors.joining(
                  "; sleep 1; ",
                  "mkdir %1$s; sleep 1; cd %1$s; ".formatted(LineResult.DIRECTORY),
                  "; sleep 1"));

  private record Case(String line, LineResult real) {
    static Case parse(String json) {
      List<?> row = (List<?>) Json.parse(json);
      return new Case(
          (String) row.get(0),
          new LineResult(
              (Long) row.get(1), (String) row.get(2), (String) row.get(3), (String) row.get(4)));
    }

    String json() {
      return Json.compact(List.of(line, real.status(), real.out(), real.err(), real.changes()));
    }
  }

  @Test
  void containerAgreesWithBusyBoxOrStops(@TempDir Path root) throws Exception {
    Path sample = SAMPLES.resolve("lines-busybox.jsonl");
    compare(
        REAL_LINES > 0 ? draw(RealShell.busyBox(root), sample) : stored(sample),
        GeneratedLinesTest::inContainer);
  }

  @Test
  void machineAgreesWithBashOrStops(@TempDir Path root) throws Exception {
    Path sample = SAMPLES.resolve("lines-bash.jsonl");
    compare(
        REAL_LINES > 0 ? draw(RealShell.bash(root), sample) : stored(sample),
        GeneratedLinesTest::onMachine);
  }

  private static List<Case> stored(Path sample) throws IOException {
    return Files.readAllLines(sample).stream().map(Case::parse).toList();
  }

  private static List<Case> draw(RealShell shell, Path sample) throws IOException {
    List<Case> cases =
        Stream.generate(new LineGenerator(SEED)::next)
            .distinct()
            .filter(shell::hasProgramsOf)
            .limit(REAL_LINES)
            .map(line -> new Case(line, shell.run(line)))
            .toList();
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.write(sample, cases.stream().map(Case::json).toList());
    }
    return cases;
  }

  private static void compare(List<Case> cases, Function<String, Optional<LineResult>> simulated) {
    var different = new ArrayList<String>();
    var stopped = new ArrayList<String>();
    for (Case one : cases) {
      Optional<LineResult> result = simulated.apply(one.line());
      if (result.isEmpty()) {
        stopped.add(one.line());
      } else if (!result.get().equals(one.real())) {
        different.add("real " + one.json() + "\nours " + new Case(one.line(), result.get()).json());
      }
    }
    String score =
        "of %d lines, %d differ and %d stop"
            .formatted(cases.size(), different.size(), stopped.size());
    System.out.println(score);
    assertEquals(0, different.size(), score + "\n" + String.join("\n", different));
    assertTrue(stopped.size() <= cases.size() / 10, score + "\n" + String.join("\n", stopped));
  }

  private static Optional<LineResult> inContainer(String line) {
    var container = new TestContainer("busybox");
    assertEquals(0, container.exec("/", FURNISH).status());
    TestContainer.Ended ended = container.exec(LineResult.DIRECTORY, line);
    return ended.gap().isPresent()
        ? Optional.empty()
        : Optional.of(LineResult.of(ended.status(), ended.out(), ended.err(), container.files()));
  }

  private static Optional<LineResult> onMachine(String line) {
    var machine = new TestMachine();
    assertEquals(0, machine.run(FURNISH).status());
    TestMachine.Ended ended = machine.run("{ " + line + "\n} < /dev/null");
    Map<String, String> files = machine.files().snapshot("/");
    return ended.status() >= ShellLine.NOT_SIMULATED && ended.err().contains("swarmsim: ")
        ? Optional.empty()
        : Optional.of(LineResult.of(ended.status(), ended.out(), ended.err(), files));
  }
}
