package dev.swarmsim.browser.jdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.BrowserBuild;
import dev.swarmsim.browser.compile.Patcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Compares the patched class library in Node.js with the JDK. {@code -Dprobes.seed} varies the
 * inputs.
 */
class ClassLibraryTest {
  private static final Path DIRECTORY = Path.of("target/probes");
  private static final String SCRIPT =
      """
      import { readFileSync } from "node:fs";
      import { run } from "./probes.mjs";
      process.stdout.write(run(Number(process.argv[1]), readFileSync("rows.txt", "utf8")));
      """;

  /**
   * Additions that no probe names: others call them, or they exist only so that a library links.
   */
  private static final Set<String> WITHOUT_PROBE =
      Set.of(
          "BreakIterator.getLineInstance/0",
          "Character$UnicodeBlock.of/1",
          "Field.toGenericString/0",
          "Method.toGenericString/0",
          "SecretKeySpec.getEncoded/0",
          "StreamList.wrap/1");

  @TestFactory
  Stream<DynamicTest> compiledProbesPrintWhatTheJvmPrints() throws Exception {
    int seed = Integer.getInteger("probes.seed", 1);
    String rows = MainLiterals.rows(seed);
    assertTrue(rows.lines().count() > 500, "the simulator's patterns were not found");
    Files.writeString(Files.createDirectories(DIRECTORY).resolve("rows.txt"), rows);
    run(
        System.getProperty("java.home") + "/bin/java",
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-Xms1g",
        "-Xss16m",
        "-cp",
        System.getProperty("java.class.path"),
        BrowserBuild.class.getName(),
        ProbeProgram.class.getName(),
        "probes.mjs",
        ".",
        "minified");

    var expected = byTopic(ProbeProgram.run(seed, rows));
    var actual = byTopic(run("node", "--input-type=module", "-e", SCRIPT, "" + seed));

    return expected.keySet().stream()
        .map(topic ->
            dynamicTest(topic, () -> assertSameLines(expected.get(topic), actual.get(topic))));
  }

  @Test
  void everyAddedMethodHasAProbe() throws Exception {
    var added = new TreeSet<String>();
    for (Class<?> type : BrowserBuild.moduleClasses()) {
      for (String owner : extendedClasses(type)) {
        for (MethodNode method : Patcher.read(type.getName()).methods) {
          if (isHandWrittenApi(type, method)) {
            added.add(member(owner, method.name, method.desc));
          }
        }
      }
    }

    for (Class<?> probe :
        List.of(
            ProbeProgram.class,
            TextProbes.class,
            ValueProbes.class,
            CollectionProbes.class,
            FutureProbes.class)) {
      for (MethodNode method : Patcher.read(probe.getName()).methods) {
        method.instructions.forEach(instruction -> added.remove(callee(instruction)));
      }
    }

    assertEquals(new TreeSet<>(WITHOUT_PROBE), added);
  }

  private static List<String> extendedClasses(Class<?> type) {
    Addition addition = type.getAnnotation(Addition.class);
    if (addition != null && type.getPackage().equals(ProbeProgram.class.getPackage())) {
      return List.of(addition.value());
    }
    boolean isJdkClass = type.getName().matches("org\\.teavm\\..*\\.T[^.]*");
    return isJdkClass ? List.of(type.getName().replace(".T", ".")) : List.of();
  }

  private static boolean isHandWrittenApi(Class<?> type, MethodNode method) {
    return (method.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL | Opcodes.ACC_ABSTRACT))
            == Opcodes.ACC_PUBLIC
        && !method.name.equals("<init>")
        && !(type.isEnum() && method.name.startsWith("value"))
        && !(type.isRecord()
            && Stream.of(type.getRecordComponents())
                .anyMatch(part -> part.getName().equals(method.name)));
  }

  private static String callee(AbstractInsnNode instruction) {
    if (instruction instanceof InvokeDynamicInsnNode lambda
        && lambda.bsmArgs.length > 1
        && lambda.bsmArgs[1] instanceof Handle target) {
      return member(target.getOwner(), target.getName(), target.getDesc());
    }
    return instruction instanceof MethodInsnNode call
        ? member(call.owner, call.name, call.desc)
        : "";
  }

  private static String member(String owner, String name, String descriptor) {
    return owner.replaceFirst(".*[./]", "") + "." + name + "/" + Type.getArgumentCount(descriptor);
  }

  private static Map<String, List<String>> byTopic(String output) {
    return output
        .lines()
        .collect(
            Collectors.groupingBy(
                line -> line.split(":", 2)[0], TreeMap::new, Collectors.toList()));
  }

  private static void assertSameLines(List<String> expected, List<String> actual) {
    for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
      assertEquals(expected.get(i), actual.get(i));
    }
    assertEquals(expected.size(), actual.size());
  }

  private static String run(String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(DIRECTORY.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }
}
