package dev.swarmsim.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants one change in each of many small types, and compares the two builds. */
class CompatibilityTest {
  /** The type before and after, and a part of the expected finding, or "ok". */
  private static final List<List<String>> CHANGES =
      PlantedBuild.table(
          """
          public class T {}                                       | class T {}                                              | no longer public
          public class T { public static class N {} }             | public class T {}                                       | N is gone
          public class T { public void m() {} }                   | public class T {}                                       | void m()
          public class T { public void m(int a) {} }              | public class T { public void m(long a) {} }             | void m(int)
          public class T { public void m(int... a) {} }           | public class T { public void m(int[] a) {} }            | void m(int...)
          public class T { public Object f; }                     | public class T { public String f; }                     | Object f
          public class T { public int f; }                        | public class T { public final int f = "".length(); }    | "final int f"
          public class T {}                                       | public class T { public T(int a) {} }                   | new()
          public class T { public void m() {} }                   | public class T { protected void m() {} }                | "protected void m()"
          public class T { public void m() {} }                   | public class T { public static void m() {} }            | "static void m()"
          public class T { public static void m() {} }            | public class T { public void m() {} }                   | to "void m()"
          public class T { public void m() {} }                   | public class T { public final void m() {} }             | "final void m()"
          public class T {}                                       | public final class T {}                                 | "final class"
          public class T {}                                       | public abstract class T {}                              | "abstract class"
          public interface T {}                                   | public sealed interface T { record A() implements T {} }| "sealed interface"
          public interface T {}                                   | public interface T { void m(); }                        | new abstract method
          public interface T { default void m() {} }              | public interface T { void m(); }                        | "abstract void m()"
          public interface T {}                                   | public interface T extends Runnable {}                  | new abstract method
          public class T implements Cloneable {}                  | public class T {}                                       | extends Cloneable
          public record T(int a) {}                               | public record T(int a, int b) { public T(int a) { this(a, 0); } } | record(int a)
          public interface T { List<String> m(); }                | public interface T { List<Long> m(); }                  | List<String> m()
          public class T<A> {}                                    | public class T<A extends Number> {}                     | class<A>
          public interface T { void m(); }                        | public interface T { void m() throws Exception; }       | lost or changed: abstract void m()
          public interface T { void m() throws Exception; }       | public interface T { void m(); }                        | throws Exception
          public interface T { int MAX = 1; }                     | public interface T { int MAX = 2; }                     | MAX = 1
          public enum T { A, B }                                  | public enum T { A }                                     | constant B
          public enum T { A }                                     | public enum T { A, B }                                  | new case
          public enum T { A }                                     | /** A switch needs a default. */ public enum T { A, B } | new case
          /** A switch needs a default. */ public class T { public enum N { A } } | public class T { public enum N { A, B } } | new case
          /** A switch needs a default. */ public enum T { A }    | public enum T { A, B }                                  | ok
          public sealed interface T { record A() implements T {} }| public sealed interface T { record A() implements T {} record B() implements T {} } | new case
          public interface T { String m(); }                      | public interface T extends TBase<String> {} interface TBase<A> { A m(); } | String m()
          public class T { public R m() { return null; } public static class R { public int f; } } | public class T { public R m() { return null; } public static class R {} } | int f
          public class T { public void m() {} }                   | public class T extends TBase {} class TBase { public void m() {} } | ok
          public class T { protected void m() {} }                | public class T { public void m() {} public int n; }     | ok
          public final class T {}                                 | public class T implements Cloneable {}                  | ok
          public interface T { void m(); }                        | public interface T { default void m() {} default void n() {} } | ok
          public interface T { void m(); }                        | public interface T { void m() throws IllegalStateException; } | ok
          public class T { private int f; void m() {} }           | public class T {}                                       | ok
          """);

  @TempDir private static Path directory;
  private static Release release;
  private static List<String> breaks;

  @BeforeAll
  static void compareTwoBuilds() throws IOException {
    PlantedBuild before = build("before", change -> change.get(0));
    release = before.firstRelease();
    breaks = breaksIn(build("after", change -> change.get(1)).modules());
  }

  static IntStream changes() {
    return IntStream.range(0, CHANGES.size());
  }

  @ParameterizedTest
  @MethodSource("changes")
  void changeIsReportedOnlyIfItBreaksPrograms(int number) {
    String expected = CHANGES.get(number).get(2);
    List<String> found =
        breaks.stream().filter(line -> line.matches("raft\\.T%d\\b.*".formatted(number))).toList();

    assertTrue(
        expected.equals("ok") ? found.isEmpty() : found.toString().contains(expected),
        CHANGES.get(number) + " gave " + found);
  }

  @Test
  void typeMayMoveOnlyToAnArtifactThatItsUsersReceive() {
    var moved = new MavenModules.Module(directory.resolve("before"), "core", List.of(), List.of());
    var umbrella =
        new MavenModules.Module(directory.resolve("none"), "library", List.of(), List.of("core"));
    var emptied =
        new MavenModules.Module(directory.resolve("none"), "library", List.of(), List.of());

    assertEquals(List.of(), breaksIn(new MavenModules(List.of(moved, umbrella))));
    assertEquals(
        "raft.T0 is in core, which users of library do not receive",
        breaksIn(new MavenModules(List.of(moved, emptied))).getFirst());
  }

  @Test
  void differencesRestoreTheWholeRelease() {
    Release first =
        Release.empty()
            .next(
                "first",
                """
                artifact old delivers old
                type Dropped in old
                  class
                type Grown in old
                  interface
                  abstract void m()
                type Moved in old
                  enum
                type Same in core
                  class
                growing Moved
                """);
    Release second =
        Release.empty()
            .next(
                "second",
                """
                artifact core delivers core
                type Grown in old
                  interface
                  void m()
                type Moved in core
                  enum
                type Same in core
                  class
                supported Grown
                growing Grown
                """);

    String differences = second.differencesFrom(first);

    assertEquals(second, first.next("second", differences));
    assertEquals(differences, second.differencesFrom(first), "the first release has changed");
    assertEquals(
        List.of(), Stream.of("Same", "interface", "enum").filter(differences::contains).toList());
  }

  @Test
  void editedFileOfAReleaseIsRejected() throws IOException {
    Path file = directory.resolve("release.txt");
    String differences = release.differencesFrom(Release.empty());
    Release.write(file, differences);
    assertEquals(differences, Release.read(file));

    Files.writeString(file, Files.readString(file).replaceFirst("void m", "void renamed"));

    assertThrows(IOException.class, () -> Release.read(file));
  }

  private static List<String> breaksIn(MavenModules today) {
    return new Compatibility(today, SignatureReader.of(today)).breaks(release);
  }

  private static PlantedBuild build(String name, Function<List<String>, String> source)
      throws IOException {
    return PlantedBuild.compile(directory.resolve(name), CHANGES.stream().map(source).toList());
  }
}
