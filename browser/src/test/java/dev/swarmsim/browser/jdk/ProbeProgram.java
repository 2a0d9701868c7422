package dev.swarmsim.browser.jdk;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.teavm.jso.JSExport;

/** Calls the class library and prints the results, both on the JVM and compiled to JavaScript. */
public final class ProbeProgram {
  private final StringBuilder output = new StringBuilder();
  final SplittableRandom random;

  private ProbeProgram(int seed) {
    random = new SplittableRandom(seed);
  }

  /** Returns lines of "TOPIC: INPUT | RESULT | ...". The rows come from {@link MainLiterals}. */
  @JSExport
  public static String run(int seed, String rows) {
    var probe = new ProbeProgram(seed);
    rows.lines().forEach(row -> TextProbes.literal(probe, row));
    TextProbes.fixed(probe);
    for (int round = 0; round < 200; round++) {
      TextProbes.run(probe);
      ValueProbes.run(probe);
      CollectionProbes.run(probe);
      FutureProbes.run(probe);
    }
    return probe.output.toString();
  }

  /** Prints the result of each call, or the class of its exception. */
  void show(String topic, Object input, Callable<?>... calls) {
    output.append(topic).append(": ");
    print(input);
    for (Callable<?> call : calls) {
      output.append(" | ");
      try {
        print(call.call());
      } catch (IndexOutOfBoundsException anySubclass) {
        print("out of bounds");
      } catch (Exception thrown) {
        print(thrown.getClass().getName());
      }
    }
    output.append('\n');
  }

  static Object after(Runnable action, Object result) {
    action.run();
    return result;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  @SafeVarargs
  final <T> T oneOf(T... choices) {
    return choices[below(choices.length)];
  }

  /** Concatenates random pieces, which are given with "|" between them. */
  String text(int maxPieces, String pieces) {
    String[] choices = pieces.split("\\|", -1);
    return Stream.generate(() -> oneOf(choices))
        .limit(below(maxPieces + 1))
        .reduce("", String::concat);
  }

  byte[] bytes(int maxLength) {
    byte[] bytes = new byte[below(maxLength + 1)];
    random.nextBytes(bytes);
    return bytes;
  }

  private void print(Object value) {
    String text =
        switch (value) {
          case byte[] bytes -> HexFormat.of().formatHex(bytes);
          case Object[] array -> array.length + Arrays.toString(array);
          case null, default -> String.valueOf(value);
        };
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= ' ' && c <= '~') {
        output.append(c);
      } else {
        output.append('<').append(Integer.toHexString(c)).append('>');
      }
    }
  }
}
