package dev.swarmsim.simulator.machine.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Both kinds of wires give the same trace, to the nanosecond. */
class EqualWiresProperties {
  private static final List<String> HOSTS = List.of("a", "b", "c", "d");
  private static final int STEPS = 400;

  @Property(tries = 100, seed = "20260101")
  void sameTrafficUnderTheSameFaultsGivesTheSameTrace(@ForAll long seed) {
    List<String> netty = log(seed, TestHosts::netty, false);

    assertTrue(netty.size() > 10, () -> "hardly anything happened: " + netty);
    assertEquals(netty, log(seed, TestHosts::direct, false));
  }

  @Property(tries = 30, seed = "20260101")
  void framesThatArriveInPiecesChangeNothing(@ForAll long seed) {
    assertEquals(log(seed, TestHosts::netty, false), log(seed, TestHosts::netty, true));
  }

  private static List<String> log(long seed, Function<SimNetwork, Wires> wires, boolean cutting) {
    var world = new TestHosts(seed, wires);
    RandomGenerator random = new RandomStreams(seed).stream("story");
    world.network.cutFrames(cutting);
    world.start(HOSTS.toArray(String[]::new));
    long millis = 0;
    for (int step = 0; step < STEPS; step++) {
      act(world, random, step);
      millis += random.nextInt(40);
      world.runTo(millis);
    }
    world.runTo(millis + 20_000);
    return world.trace;
  }

  private static void act(TestHosts world, RandomGenerator random, long number) {
    String one = HOSTS.get(random.nextInt(HOSTS.size()));
    String other = HOSTS.get(random.nextInt(HOSTS.size()));
    switch (random.nextInt(30)) {
      case 0 -> world.network.block(one, other);
      case 1, 2, 3 -> world.network.unblock(one, other);
      case 4 -> world.network.reset(one, other);
      case 5 -> world.network.delay(one, other, new Delay(random.nextInt(50_000_000), 1_000_000));
      case 6 -> world.wires.pause(one);
      case 7, 8 -> world.wires.resume(one);
      case 9 -> restart(world, one, random.nextBoolean());
      default -> {
        if (!one.equals(other)) {
          world.send(one, other, number);
        }
      }
    }
  }

  private static void restart(TestHosts world, String host, boolean machine) {
    if (machine) {
      world.wires.crash(host);
    } else {
      world.wires.kill(host);
    }
    world.start(host);
  }
}
