package dev.swarmsim.simulator.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.docker.command.Subcommand;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

class PlainFlagsTest {
  private static final List<String> VALUES =
      List.of(
          "web",
          "2",
          "0.5",
          "5s",
          "64m",
          "80:80",
          "a=b",
          "a,b",
          "a b",
          "\"a\"",
          "@a",
          "${user.home}",
          "=",
          "",
          "true",
          "false",
          "10.0.0.0/8",
          "type=volume,target=/data",
          "spread=node.labels.zone",
          "-1",
          "-",
          "--",
          "-d");

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag("slow")
  void plainLineOfAnyCommandIsReadAsPicocliReadsIt(long seed) throws ReflectiveOperationException {
    var random = new Random(seed);
    int flagsCompared = 0;

    for (String name : Commands.names()) {
      CommandLine picocli = Commands.find(name);
      Subcommand expected = picocli.getCommand();
      List<OptionSpec> options = picocli.getCommandSpec().options();
      for (int i = 0; i < 5 + 25 * options.size(); i++) {
        List<String> words = words(options, random);
        Subcommand plain = Commands.create(name);
        if (PlainFlags.parse(plain, words)) {
          FlagParser.parse(picocli, expected, words);

          assertEquals(state(expected), state(plain), name + " " + words);
          flagsCompared += plain.given().size();
        }
      }
    }

    assertTrue(flagsCompared > 5000, "only " + flagsCompared + " flags were on plain lines");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--replicas many nginx",
        "--replicas",
        "--unknown nginx",
        "-dq nginx",
        "-p80:80 nginx",
        "--detach=false nginx",
        "--name --detach nginx",
        "-- nginx"
      })
  void otherLinesAreLeftToPicocli(String line) {
    assertFalse(PlainFlags.parse(Commands.create("service create"), List.of(line.split(" "))));
  }

  private static List<String> words(List<OptionSpec> options, Random random) {
    var words = new ArrayList<String>();
    int first = random.nextInt(Math.max(1, options.size()));
    for (int left = random.nextInt(5); left > 0; left--) {
      String value = VALUES.get(random.nextInt(VALUES.size()));
      if (options.isEmpty() || random.nextInt(4) == 0) {
        words.add(value);
        continue;
      }
      // Neighbours only, so that flags are often repeated.
      OptionSpec option = options.get((first + random.nextInt(3)) % options.size());
      String flag = option.names()[random.nextInt(option.names().length)];
      if (option.arity().max() == 0) {
        words.add(flag);
      } else {
        words.addAll(random.nextBoolean() ? List.of(flag, value) : List.of(flag + "=" + value));
      }
    }
    return words;
  }

  private static List<Object> state(Subcommand command) throws IllegalAccessException {
    return List.of(command.arguments(), command.given(), flags(command));
  }

  private static Map<String, Object> flags(Object holder) throws IllegalAccessException {
    var values = new TreeMap<String, Object>();
    for (Class<?> type = holder.getClass(); type != Object.class; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        field.setAccessible(true);
        if (field.isAnnotationPresent(Option.class)) {
          values.put(field.getName(), field.get(holder));
        } else if (field.isAnnotationPresent(Mixin.class)) {
          values.put(field.getName(), flags(field.get(holder)));
        }
      }
    }
    return values;
  }
}
