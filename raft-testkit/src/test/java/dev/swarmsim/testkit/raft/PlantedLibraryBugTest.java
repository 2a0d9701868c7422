package dev.swarmsim.testkit.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The group finds bugs in the library itself. Each test changes one line of the library's source,
 * compiles it, and runs a group with that class, so the library needs no switch for its bugs.
 */
@Tag("slow")
class PlantedLibraryBugTest {
  private static final Path SOURCES = Path.of("../raft/src/main/java/dev/swarmsim/raft");

  @TempDir private Path classes;

  @Test
  void readingAnEntryThatALaterRecordReplacedIsFound() throws Exception {
    String found =
        plant(
            "storage/StoredEntries.java",
            "Math.min(span.lastIndex(), first - 1)",
            "span.lastIndex()",
            GroupOperation.SLOW_SNAPSHOTS);

    // A leader that sends the wrong entry fails the first check, and a member that applies it from
    // its own disk the second.
    assertTrue(found.matches("(?s)(state-machine-safety|replicas-agree): .*"), found);
  }

  @Test
  void closeThatOnlyForgetsTheCommandsOfASessionIsFound() throws Exception {
    String found =
        plant(
            "session/SessionTable.java",
            "ifPresent(sessions::remove)",
            "ifPresent(old -> { sessions.remove(old); sessions.add(new ClientSession(old.id()));"
                + " })",
            GroupOperation.CLOSE_CLIENTS);

    assertTrue(found.startsWith("sessions-end: "), found);
  }

  @Test
  void closedSessionThatALateRetryOpensAgainIsFound() throws Exception {
    String found =
        plant(
            "session/SessionTable.java",
            "find(command.session()).orElse(null)",
            "find(command.session()).orElseGet(() -> new ClientSession(command.session()))",
            GroupOperation.CLOSE_CLIENTS);

    assertTrue(found.startsWith("applied-once: "), found);
  }

  @Test
  void cacheThatEvictsNothingIsFound() throws Exception {
    String found =
        plant(
            "host/LogLimits.java",
            "durable ? Long.MAX_VALUE",
            "durable ? 0",
            GroupOperation.SLOW_SNAPSHOTS);

    assertTrue(found.startsWith("retained-bytes: "), found);
  }

  @Test
  void fullLogThatAcceptsCommandsIsFound() throws Exception {
    String found =
        plant(
            "host/LogLimits.java",
            "Math.min(inCache, inLog)",
            "inCache",
            GroupOperation.SLOW_SNAPSHOTS);

    assertTrue(found.startsWith("retained-bytes: "), found);
  }

  @Test
  void leaderThatCountsOnEntriesBeforeItsSnapshotIsFound() throws Exception {
    String found =
        plant(
            "host/LogCompactor.java",
            "followerBefore(index)",
            "followerBefore(index - (pump.raft().cachedBytes() > options.logCacheBytes() / 2 ? 0 :"
                + " options.raft().entriesForSlowFollowers()))",
            Search.LATE_MEMBER);

    assertTrue(found.startsWith("catches-up: "), found);
  }

  @Test
  void newGroupThatTakesAnAbsentFounderForOldIsFound() throws Exception {
    String found =
        plant(
            "host/LogicUpgrade.java",
            "noneMatch(versions::containsKey)",
            "findAny().isEmpty()",
            Search.LATE_MEMBER);

    assertTrue(found.matches("(?s)retained-bytes: .*although maxResultBytes.*"), found);
  }

  @Test
  void emptiedMemberThatAsksNobodyIsFound() throws Exception {
    String found =
        plant(
            "host/LogStore.java",
            "!roster.admitted() && hasTakenPart(raft.term())",
            "!roster.admitted()",
            GroupOperation.EMPTY_DISK);

    assertTrue(found.startsWith("lost-member-stays-out: "), found);
  }

  /** Its state machine's own disk is ahead of the commit index that it has recovered. */
  @Test
  void followerThatCannotSnapshotYetAndRejectsEntriesIsFound() throws Exception {
    String found =
        plant(
            "host/LogLimits.java",
            "raft.commitIndex() >= application.storedIndex()",
            "true",
            Search.STORED);

    assertFalse(found.startsWith("not found"), found);
  }

  private String plant(String file, String correct, String wrong, GroupOperation operation)
      throws Exception {
    return plant(file, correct, wrong, operation.name());
  }

  /** Returns the message of the failure. */
  private String plant(String file, String correct, String wrong, String search) throws Exception {
    String source = Files.readString(SOURCES.resolve(file));
    assertTrue(source.contains(correct), file + " no longer has " + correct);
    Path changed =
        Files.writeString(
            classes.resolve(Path.of(file).getFileName()), source.replace(correct, wrong));
    String classPath = System.getProperty("java.class.path");
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                classPath,
                "-d",
                classes.toString(),
                changed.toString()));
    var urls = new ArrayList<>(List.of(classes.toUri().toURL()));
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      return (String)
          loader
              .loadClass(Search.class.getName())
              .getMethod("failure", String.class)
              .invoke(null, search);
    }
  }

  /** Runs in the class loader that has the bug. */
  public static final class Search {
    static final String LATE_MEMBER = "random settings and a late member";

    static final String STORED = "a stored state machine";

    private Search() {}

    public static String failure(String search) {
      SimulatedGroup<?> group = SimulatedGroup.of(3, Sum::new).seeds(200);
      if (search.equals(STORED)) {
        group =
            SimulatedGroup.ofStored(3, ArrayList<String>::new, Journal::new)
                .operations(GroupOperation.values())
                .seeds(200);
      } else if (search.equals(LATE_MEMBER)) {
        group.randomSettings().absentMember(Duration.ofSeconds(2));
      } else {
        group.operations(GroupOperation.valueOf(search));
      }
      try {
        return "not found in " + group.check();
      } catch (GroupFailure failure) {
        return failure.getMessage();
      }
    }
  }
}
