package dev.swarmsim.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants one change in each of many small types, and records the changed build as a release. */
class NextReleaseTest {
  /**
   * The types before and after, and what the change leads to: new promises, "nothing", or "leak". A
   * type {@code I} on the left was promised by the earlier release. MARK is the Javadoc of an
   * internal member.
   */
  private static final List<List<String>> CHANGES =
      PlantedBuild.table(
          """
          public class T {}                                | public class T { public void m() {} }                                          | void m()
          public class T {}                                | public class T { public interface N {} }                                       | interface
          public class T {}                                | public class T { MARK public void m() {} MARK public int f; MARK public T(int a) {} public T() {} } | nothing
          public class T {}                                | public class T { MARK public <A> void m(List<List<A>> a, java.io.File... b) {} } | nothing
          public class T {}                                | public class T { MARK public interface N { interface Deep {} } }               | nothing
          public class T {}                                | public class T { MARK public void m(I a) {} public void m(int a) {} } ++ public class I {} | void m(int)
          public class T { public void m() {} }            | public class T { MARK public void m() {} }                                     | nothing
          public class T {}                                | public class T extends TBase {} class TBase { public void m() {} }             | void m()
          public class T {} ++ public class I {}           | public class T {} ++ public class I { public void m() {} public interface N {} } | nothing
          public class T {} ++ public enum I { A }         | public class T {} ++ /** A switch needs a default. */ public enum I { A }      | nothing
          public class T extends I {} ++ public class I {} | public class T extends I {} ++ public class I { public void m() {} }           | nothing
          public class T { public I f; } ++ public class I {} | public class T { public I f; } ++ public class I { public int g; }          | nothing
          public class T {}                                | public class T { public List<I> f; } ++ public class I {}                      | leak
          public class T {} ++ public class I {}           | public class T { public I f; } ++ public class I {}                            | leak
          public class T {}                                | public class T extends I {} ++ public class I {}                               | leak
          public class T {}                                | public class T { public N f; MARK public interface N {} }                      | leak
          public class T {}                                | public class T { MARK public void m(I a, int b) {} public void m(I a) {} } ++ public class I {} | leak
          public class T {}                                | public class T { public interface N { MARK void m(I a); } } ++ public class I {} | leak
          public class T {}                                | public class T { /** Does it. Internal; not a supported api */ public void m() {} } | nothing
          """
              .replace("MARK", "/** " + NextRelease.INTERNAL + " */"));

  @TempDir private static Path directory;
  private static Release earlier;
  private static PlantedBuild after;
  private static NextRelease next;
  private static List<String> problems;

  @BeforeAll
  static void recordTwoBuilds() throws IOException {
    PlantedBuild before = build("before", 0);
    SignatureReader reader = SignatureReader.of(before.modules());
    earlier = before.firstRelease();
    for (String type : before.modules().all().getFirst().types()) {
      reader
          .signatures(type)
          .ifPresent(all -> earlier.types().put(type, new Release.Type("library", all)));
    }
    after = build("after", 1);
    next = new NextRelease(after.modules(), after.supported(), Manual.EMPTY, List.of(earlier));
    problems = next.problems();
  }

  private static PlantedBuild build(String name, int column) throws IOException {
    return PlantedBuild.compile(
        directory.resolve(name), CHANGES.stream().map(change -> change.get(column)).toList());
  }

  static IntStream changes() {
    return IntStream.range(0, CHANGES.size());
  }

  @ParameterizedTest
  @MethodSource("changes")
  void releasePromisesOnlyWhatIsSupported(int number) {
    String own = "raft\\.[TI]%d\\b.*".formatted(number);
    var lines = new ArrayList<String>();
    boolean isOwn = false;
    for (String line : next.release().differencesFrom(earlier).lines().toList()) {
      if (!line.startsWith("  ")) {
        isOwn = line.matches("(- )?\\w+ " + own);
      }
      if (isOwn && !line.startsWith("type ")) {
        lines.add(line.strip());
      }
    }
    boolean leaks = problems.stream().anyMatch(problem -> problem.matches(own));

    String found = leaks ? "leak" : lines.isEmpty() ? "nothing" : String.join(", ", lines);
    assertEquals(CHANGES.get(number).get(2), found, CHANGES.get(number).toString());
  }

  /** The earlier release promised I8, and I5 is new. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "`%s`",
        "```\n%s\n```",
        "~~~\n%s\n~~~",
        "<code>%s</code>",
        "<code class=x>%s</code>",
        "So:\n\n    %s",
        "So:\n\n\t%s",
        "## So\n    %s"
      })
  void manualMayNameAnInternalTypeOnlyIfItIsPromisedAlready(String form) throws IOException {
    List<String> added =
        addedProblems(after.supported(), form.replace("%s", "T0, I8, I5") + "\n\nI12");

    assertEquals(1, added.size(), added.toString());
    assertTrue(added.getFirst().startsWith("page.md names the internal type raft.I5;"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { void f() { new T0().m(); new T5().m(1); new T6().m(); new T7().m(); new I8().toString(); } } |
          { void f(Unknown client) { client.call(); new I8().m(); } } | raft.I8.m()
          { void f(T11 given) { var reached = given.f; reached.g++; } } | raft.I11.g
          { Runnable f = new T2()::m; } | raft.T2.m()
          { Object f = new T2(1); }     | raft.T2.T2(int)
          { T4.N f; }                   | raft.T4.N
          extends T10 { @Override public void m() {} } | raft.I10.m()
          """)
  void exampleMayUseOnlyPromisedMembers(String body, String internal) throws IOException {
    String page = "```java\nimport dev.swarmsim.raft.*;\nclass Example " + body + "\n```\n";

    assertEquals(
        internal == null ? List.of() : List.of(internal),
        addedProblems(after.supported(), page).stream()
            .map(problem -> problem.replaceFirst("page.md: an example uses (\\S+), .*", "$1"))
            .toList());
  }

  @Test
  void abstractExampleIsCheckedToo() throws IOException {
    String page = "```java\nabstract class Example { dev.swarmsim.raft.T4.N f; }\n```\n";

    assertEquals(1, addedProblems(after.supported(), page).size());
  }

  @Test
  void twoExamplesOfOneNameAreRejected() {
    String page = "```java\nclass Example {}\n```\n".repeat(2);

    var error =
        assertThrows(IllegalArgumentException.class, () -> addedProblems(after.supported(), page));

    assertTrue(error.getMessage().startsWith("page.md: duplicate class: Example"));
  }

  @Test
  void supportedTypeCannotBecomeInternal() throws IOException {
    var fewer = new TreeSet<>(after.supported().names());
    fewer.remove("raft.T0");

    assertEquals(
        List.of("raft.T0 was released as supported; keep it in api/supported.txt"),
        addedProblems(new SupportedTypes(fewer), ""));
  }

  @Test
  void internalTypeThatBecomesSupportedIsPromisedWhole() {
    String type = "raft.I8";
    var more = new TreeSet<>(after.supported().names());
    more.add(type);

    Release release =
        new NextRelease(after.modules(), new SupportedTypes(more), Manual.EMPTY, List.of(earlier))
            .release();

    assertFalse(earlier.types().get(type).toString().contains("void m()"));
    assertTrue(release.types().get(type).toString().contains("void m()"));
  }

  private static List<String> addedProblems(SupportedTypes supported, String page)
      throws IOException {
    var manual = new Manual(new TreeMap<>(Map.of("page.md", page)), Set.of());
    var added =
        new ArrayList<>(
            new NextRelease(after.modules(), supported, manual, List.of(earlier)).problems());
    added.removeAll(problems);
    return added;
  }
}
