package dev.swarmsim.simulator.base.time;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.random.RandomGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomStreamsTest {

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @SuppressWarnings("UnnecessaryMethodReference") // The reference has only the default methods.
  void drawsEqualTheDefaultMethodsOfTheJdk(long seed) {
    var streams = new RandomStreams(seed);
    RandomGenerator own = streams.stream("draws");
    RandomGenerator jdk = streams.stream("draws")::nextLong;
    RandomGenerator bounds = streams.stream("bounds");
    for (int i = 0; i < 10_000; i++) {
      long wide = Math.max(1, bounds.nextLong() >>> (1 + i % 63));
      int narrow = Math.max(1, bounds.nextInt() >>> (1 + i % 31));
      assertEquals(jdk.nextLong(wide), own.nextLong(wide));
      assertEquals(jdk.nextLong(-wide, wide), own.nextLong(-wide, wide));
      assertEquals(jdk.nextLong(Long.MIN_VALUE, 0), own.nextLong(Long.MIN_VALUE, 0));
      assertEquals(jdk.nextInt(narrow), own.nextInt(narrow));
      assertEquals(jdk.nextInt(-narrow, narrow), own.nextInt(-narrow, narrow));
      assertEquals(jdk.nextInt(Integer.MIN_VALUE, 0), own.nextInt(Integer.MIN_VALUE, 0));
      assertEquals(jdk.nextInt(), own.nextInt());
      assertEquals(jdk.nextBoolean(), own.nextBoolean());
      assertEquals(jdk.nextDouble(), own.nextDouble());
      byte[] expected = new byte[i % 20];
      byte[] actual = new byte[expected.length];
      jdk.nextBytes(expected);
      own.nextBytes(actual);
      assertArrayEquals(expected, actual);
    }
  }
}
