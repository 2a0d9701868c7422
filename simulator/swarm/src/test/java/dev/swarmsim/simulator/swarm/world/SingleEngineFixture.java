package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import java.util.concurrent.TimeUnit;

/** Runs docker commands on the manager of a swarm of two nodes. */
public abstract class SingleEngineFixture {
  protected final Swarm swarm = Swarm.of("managers: 1, workers: 1");

  protected final String docker(String line) {
    return swarm.docker("m1", line);
  }

  /** Asserts a command's exit code and a part of its error output. */
  protected final void reports(String line, int exitCode, String error) {
    var printed = swarm.stage().docker("m1", line, TimeUnit.MINUTES.toNanos(1));
    assertEquals(exitCode, printed.exitCode(), printed::stderr);
    assertTrue(printed.stderr().contains(error), printed::stderr);
  }

  /** Creates a busybox container named box from more fields of an API request, in single quotes. */
  protected final void createBox(String fields) {
    docker("pull busybox");
    Object body = Json.parse(("{'Image':'busybox'," + fields + "}").replace('\'', '"'));
    var created =
        swarm
            .stage()
            .engine("m1")
            .orElseThrow()
            .lifecycle()
            .create(ContainerCreateJson.read(body, "box"));
    swarm.pass(1);
    assertTrue(created.isDone());
  }
}
