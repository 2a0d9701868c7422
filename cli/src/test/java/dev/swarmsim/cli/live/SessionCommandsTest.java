package dev.swarmsim.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.session.SessionHeader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that change, record and replay a served swarm's session. */
class SessionCommandsTest {
  @TempDir private Path directory;

  private final List<TestTerminal.CommandResult> results = new ArrayList<>();
  private String input = "";

  /** Off by default: any command prints that it waits if a paused cluster responds late. */
  private boolean interruptsWaiting;

  @Test
  void sessionIsReplayedOffline() throws IOException {
    Path session = directory.resolve("session");

    TestTerminal.CommandResult served =
        served(
            session,
            new String[] {"live", "pause"},
            new String[] {"fault", "crash", "m2"},
            new String[] {"live", "step", "15s"},
            new String[] {"live", "step"},
            new String[] {"live", "explain", "elections"},
            new String[] {"live", "speed", "20"},
            new String[] {"live", "resume"},
            new String[] {"live"});
    TestTerminal.CommandResult replayed =
        new TestTerminal(new WorldSimulator()).type("replay", session.toString());

    assertEquals(130, served.exitCode(), served.err());
    results.forEach(result -> assertEquals(0, result.exitCode(), result.err()));
    assertEquals("time stands still", results.get(0).lastLine());
    assertEquals("m2 loses power", results.get(1).lastLine());
    assertTrue(results.get(4).out().contains("starts an election"), results.get(4).out());
    assertTrue(results.get(7).unpadded().contains("m2 manager down"), results.get(7).out());
    assertTrue(served.unpadded().contains("page: http://127.0.0.1:"), served.out());
    assertEquals("recorded 6 requests", served.line("recorded"));
    assertTrue(
        served.unpadded().endsWith("replay: swarmsim replay " + session + "\n"), served.out());
    assertEquals(0, replayed.exitCode(), replayed.out() + replayed.err());
    assertTrue(replayed.out().contains("6 requests, 6 responses"), replayed.out());
    assertTrue(replayed.out().contains("all identical"), replayed.out());
    assertFalse(replayed.out().contains("cut off"), replayed.out());
  }

  @Test
  void sessionThatNobodyAskedForStaysWithoutSecretsWhenResumed() throws IOException {
    input = "cedar-lamp-6630";
    String place =
        served(List.of("--lockstep"), new String[] {"docker", "secret", "create", "first", "-"})
            .line("record:")
            .replaceFirst("record: +", "");
    // Moves it out of the system's temporary directory.
    Path session = Files.move(Path.of(place), directory.resolve("session"));

    served(
        List.of("--resume", session.toString()),
        new String[] {"live", "resume"},
        new String[] {"docker", "secret", "create", "second", "-"},
        new String[] {"docker", "secret", "ls"});

    assertTrue(results.getLast().out().contains("first"), results.toString());
    String journal = Files.readString(session.resolve("session.jsonl"));
    assertTrue(journal.contains("second"), journal);
    assertFalse(journal.contains("cedar"), journal);
  }

  @Test
  void pausedAndResumedSessionIsReplayedOffline() throws IOException {
    Path session = directory.resolve("session");

    served(
        List.of("--speed", "3", "--record", session.toString()),
        new String[] {"live", "pause"},
        new String[] {"live", "resume"});
    TestTerminal.CommandResult replayed =
        new TestTerminal(new WorldSimulator()).type("replay", session.toString());

    assertEquals("3 virtual seconds for each real one", results.get(1).lastLine());
    assertEquals(0, replayed.exitCode(), replayed.out());
  }

  @Test
  @Tag("slow")
  void commandSaysThatItWaitsForAPausedCluster() throws IOException {
    interruptsWaiting = true;
    served(
        List.of(),
        new String[] {"live", "pause"},
        new String[] {"docker", "service", "create", "--name", "web", "nginx"});

    String printed = results.getLast().err();
    assertTrue(printed.startsWith("waiting, because the cluster is paused"), printed);
  }

  @Test
  void sessionResumesInItsDirectory() throws IOException {
    Path session = directory.resolve("session");
    served(
        session,
        new String[] {"docker", "service", "create", "--detach", "--name", "web", "nginx"},
        new String[] {"live", "pause"},
        new String[] {"fault", "crash", "m2"});

    TestTerminal.CommandResult resumed =
        served(
            List.of("--resume", session.toString()),
            new String[] {"live", "step", "1s"},
            new String[] {"docker", "service", "ls", "--format", "{{.Name}}"},
            new String[] {"live"});
    TestTerminal.CommandResult replayed =
        new TestTerminal(new WorldSimulator()).type("replay", session.toString());

    assertTrue(resumed.line("resumed:").matches("resumed: at 0:0\\d.*"), resumed.out());
    assertEquals(
        "the swarm is paused; continue with: swarmsim live resume", resumed.line("the swarm is"));
    assertEquals("web\n", results.get(4).out());
    assertTrue(results.get(5).unpadded().contains("m2 manager down"), results.get(5).out());
    assertEquals("recorded 5 requests", resumed.line("recorded"));
    assertTrue(replayed.out().contains("5 requests, 5 responses"), replayed.out());
    assertEquals(0, replayed.exitCode(), replayed.out());
  }

  @Test
  void sessionIsInspectedLikeARun() throws IOException {
    Path session = directory.resolve("session");
    served(
        session,
        new String[] {"docker", "service", "create", "--detach", "--name", "web", "nginx"},
        new String[] {"live", "pause"},
        new String[] {"live", "step", "10s"},
        new String[] {"fault", "crash", "m1"},
        new String[] {"live", "step", "1m"});
    var shell = new TestTerminal(new WorldSimulator());
    Path page = directory.resolve("session.html");

    TestTerminal.CommandResult report =
        shell.type("report", session.toString(), "-o", page.toString());
    TestTerminal.CommandResult elections = shell.type("explain", session.toString(), "elections");
    TestTerminal.CommandResult before =
        shell.type("inspect", session.toString(), "--at", "3s", "--node", "m1");
    TestTerminal.CommandResult after = shell.type("inspect", session.toString(), "--node", "m1");
    TestTerminal.CommandResult frame =
        shell.type("report", session.toString(), "--frame", "20s", "-o", directory + "/ring.svg");

    String compared = shell.type("compare", session.toString()).unpadded();
    assertTrue(compared.contains("cp1 is NotReady"), compared);
    assertEquals(0, report.exitCode(), report.err());
    assertTrue(report.out().startsWith(page + ": serve passed, seed 42, trace "), report.out());
    String text = Files.readString(page);
    assertTrue(text.contains("<code id=\"repeat\">swarmsim replay " + session));
    assertTrue(text.matches("(?s).*<dt>virtual time</dt><dd>1:1\\d\\.\\d{3}</dd>.*"));
    assertTrue(text.matches("(?s).*<li> +0:1\\d\\.\\d{3} +m1, the leader, loses power</li>.*"));
    assertTrue(elections.out().contains("received no heartbeat from leader m1"), elections.out());
    assertTrue(before.out().startsWith("m1 at 0:03.000: up, manager"), before.out());
    assertTrue(after.out().startsWith("m1 at 1:1"), after.out());
    assertTrue(after.out().lines().findFirst().orElse("").contains("off"), after.out());
    assertTrue(Files.readString(directory.resolve("ring.svg")).contains(">0:20.000</text>"));
    assertEquals("", frame.err());
  }

  @Test
  void unsupportedOperationOnASessionIsReported() throws IOException {
    Path session = directory.resolve("session");
    served(session, new String[] {"live", "pause"});
    var shell = new TestTerminal(new WorldSimulator());

    TestTerminal.CommandResult imported = shell.type("import", session.toString());
    TestTerminal.CommandResult late = shell.type("inspect", session.toString(), "--at", "3h");
    TestTerminal.CommandResult other =
        shell.type("explain", session.toString(), "elections", "--seed", "7");

    assertEquals(2, imported.exitCode());
    assertTrue(imported.err().contains("report DIR -o FILE.yaml"), imported.err());
    assertTrue(
        late.err().matches("error: the session ends at 0:0.*, before 3:00:00.000\n"), late.err());
    assertEquals(
        "error: --seed cannot be used with a recorded session, which has its own seed\n",
        other.err());
  }

  @Test
  void ctrlCEndsTheReplayOfASession() throws IOException {
    Path session = directory.resolve("session");
    served(session, new String[] {"live", "pause"});
    String before = Files.readString(session.resolve("session.jsonl"));
    var impatient = new TestTerminal(new WorldSimulator()).interruptedWhen(() -> true);

    TestTerminal.CommandResult replayed = impatient.type("replay", session.toString());
    TestTerminal.CommandResult resumed = impatient.type("serve", "--resume", session.toString());

    assertEquals(130, replayed.exitCode(), replayed.out());
    assertEquals("error: interrupted; the recording is unchanged\n", replayed.err());
    assertEquals(replayed, resumed);
    assertEquals(before, Files.readString(session.resolve("session.jsonl")));
  }

  @Test
  void sessionIsNeverOverwritten() throws IOException {
    Path session = directory.resolve("session");
    served(session, new String[] {"live", "pause"});
    String before = Files.readString(session.resolve("session.jsonl"));

    TestTerminal.CommandResult again = served(session);
    served(
        List.of("--resume", session.toString(), "--record", directory.resolve("other").toString()));
    served(List.of("--resume", session.toString(), "--at", "0s"));
    served(List.of("--resume", session.toString(), "--no-record"));

    assertEquals(2, again.exitCode());
    assertTrue(
        again.err().contains("it contains a session; continue it with --resume"), again.err());
    assertEquals(before, Files.readString(session.resolve("session.jsonl")));
    assertTrue(Files.exists(directory.resolve("other/session.jsonl")));
  }

  @Test
  void directoryOfAnotherStartingSwarmIsLeftAlone() throws Exception {
    Path session = directory.resolve("session");
    Path fresh = Files.createDirectory(directory.resolve("fresh"));
    served(session, new String[] {"live", "pause"});
    SessionHeader header = JournalReader.read(session.resolve("session.jsonl")).header();

    for (Path place : List.of(session, fresh)) {
      Path next = place.resolve("session.jsonl.next");
      try (var other = SessionJournal.begin(next, header, Long.MAX_VALUE)) {
        String option = place.equals(fresh) ? "--record" : "--resume";
        TestTerminal.CommandResult rejected = served(List.of(option, place.toString()));

        assertEquals(2, rejected.exitCode());
        assertTrue(rejected.err().contains("a running cluster is recording there"), rejected.err());
        assertEquals("", other.stopped());
        assertTrue(Files.exists(next));
      }
    }
  }

  @Test
  void sessionThatCannotBeResumedIsReported() throws IOException {
    Path session = directory.resolve("session");
    served(session, new String[] {"live", "pause"});

    assertEquals(
        "error: --resume uses the recorded cluster and speed; omit the options that describe a new"
            + " one\n",
        served(List.of("--resume", session.toString(), "--workers", "3")).err());
    assertEquals(
        "error: \"%s\" is not a recorded session; record one with: swarmsim serve --record DIR\n"
            .formatted(directory),
        served(List.of("--resume", directory.toString())).err());
    assertTrue(
        served(List.of("--resume", session.toString(), "--at", "2h"))
            .err()
            .matches("error: the session ends at 0:0.*, before 2:00:00.000\n"));
    assertEquals("error: --at needs --resume DIR\n", served(List.of("--at", "2s")).err());
  }

  @Test
  void divergingSessionIsResumedAndTheOldRecordingKept() throws IOException {
    Path session = directory.resolve("session");
    served(
        session,
        new String[] {"live", "pause"},
        new String[] {"fault", "pause", "m2", "--for", "3s"},
        new String[] {"live", "step", "30s"});
    Path journal = session.resolve("session.jsonl");
    String changed = unsealed(journal).replace("pause: m2", "pause: m3");
    Files.writeString(journal, changed);

    TestTerminal.CommandResult resumed = served(List.of("--resume", session.toString()));
    Path page = directory.resolve("session.html");
    TestTerminal.CommandResult drawn =
        new TestTerminal(new WorldSimulator())
            .type("report", session.resolve("session.1.jsonl").toString(), "-o", page.toString());

    assertTrue(
        resumed.err().startsWith("replayed 3 requests; the events diverge before 0:"),
        resumed.err());
    assertTrue(resumed.err().contains("the earlier recording is kept: "), resumed.err());
    assertEquals(changed, Files.readString(session.resolve("session.1.jsonl")));
    assertEquals(
        0, new TestTerminal(new WorldSimulator()).type("replay", session.toString()).exitCode());
    assertEquals(0, drawn.exitCode());
    assertTrue(drawn.err().startsWith("replayed 3 requests;"), drawn.err());
  }

  @Test
  void changedLineIsReportedAndEarlierLinesStayUsable() throws IOException {
    Path session = directory.resolve("session");
    served(
        session,
        new String[] {"live", "pause"},
        new String[] {"live", "step", "30s"},
        new String[] {"live", "step", "40s"});
    Path journal = session.resolve("session.jsonl");
    Files.writeString(journal, Files.readString(journal).replace("40s", "41s"));
    var shell = new TestTerminal(new WorldSimulator());

    TestTerminal.CommandResult replayed = shell.type("replay", session.toString());
    TestTerminal.CommandResult late = shell.type("inspect", session.toString(), "--node", "m1");
    TestTerminal.CommandResult early =
        shell.type("inspect", session.toString(), "--node", "m1", "--at", "20s");

    assertEquals(3, replayed.exitCode());
    assertTrue(
        replayed.err().matches("(?s).*line \\d+: it was changed after it had been written\n.*"),
        replayed.err());
    assertTrue(replayed.err().contains("before the damage, add --at 3"), replayed.err());
    assertEquals(replayed, late);
    assertTrue(early.out().startsWith("m1 at 0:20.000: up, manager"), early.out());
  }

  /** A journal without checksums, as older builds wrote them. */
  private static String unsealed(Path journal) throws IOException {
    return Files.readString(journal).replaceAll(",\"crc\":\"[0-9a-f]{8}\"", "");
  }

  @Test
  void faultThatHitsNothingFails() throws IOException {
    served(
        List.of("--no-record"),
        new String[] {"fault", "die", "wbe.1"},
        new String[] {"fault", "restart", "m2"},
        new String[] {"fault", "crash", "m2"},
        new String[] {"fault", "crash", "m2,m3"});

    assertEquals(
        List.of(
            "2 error: the fault had no effect: no container of wbe.1 runs\n",
            "2 error: the fault had no effect: nothing to restart: m2 runs already\n",
            "0 ",
            "0 "),
        results.stream().map(result -> result.exitCode() + " " + result.err()).toList());
  }

  @Test
  void dockerCommandsWorkWithoutADockerClient() throws IOException {
    served(
        List.of("--no-record"),
        new String[] {"docker", "service", "create", "--detach", "--name", "web", "nginx"},
        new String[] {"docker", "--on", "m2", "service", "ls", "--format", "{{.Name}} \"it's\""},
        new String[] {"docker", "service", "create", "--nme", "web", "nginx"},
        new String[] {"docker", "--on", "m9", "node", "ls"});

    assertEquals(0, results.get(0).exitCode(), results.get(0).err());
    assertEquals(new TestTerminal.CommandResult(0, "web \"it's\"\n", ""), results.get(1));
    assertEquals(125, results.get(2).exitCode());
    assertTrue(results.get(2).err().startsWith("unknown flag: --nme\n"), results.get(2).err());
    assertEquals(
        new TestTerminal.CommandResult(2, "", "error: unknown node \"m9\"; the first node is m1\n"),
        results.get(3));
  }

  @Test
  void dockerCommandReadsAFileFromStandardInput() throws IOException {
    input = "it's\nhere\n";

    served(
        List.of("--no-record"),
        new String[] {"docker", "config", "create", "site", "-"},
        new String[] {"docker", "config", "inspect", "--pretty", "site"},
        new String[] {"docker", "config", "create", "build", "pom.xml"});

    assertTrue(results.get(1).out().contains("Data:\nit's\nhere\n"), results.get(1).out());
    assertTrue(
        results.get(2).err().endsWith("replace pom.xml with - and append < pom.xml\n"),
        results.get(2).err());
  }

  @Test
  void ctrlCDoesNotWaitForTheResponse() throws IOException {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var output =
          new TestTerminal(new WorldSimulator())
              .interruptedWhen(() -> true)
              .type("docker", "--control", "127.0.0.1:" + silent.getLocalPort(), "node", "ls");

      assertEquals(130, output.exitCode());
      assertTrue(output.err().contains("the cluster still executes the command"), output.err());
    }
  }

  @Test
  void scenarioStepsRunOnTimeAndAreReplayed() throws IOException {
    Path session = directory.resolve("session");

    served(
        List.of("../scenarios/leader-crash.yaml", "--steps", "--record", session.toString()),
        new String[] {"live", "pause"},
        new String[] {"live", "step", "3m"},
        new String[] {"live", "explain", "elections"});
    TestTerminal.CommandResult replayed =
        new TestTerminal(new WorldSimulator()).type("replay", session.toString());

    assertTrue(
        results.get(2).out().contains("starts an election for term 3"), results.get(2).out());
    assertEquals(0, replayed.exitCode(), replayed.out());
  }

  @Test
  void firstDifferentEventIsReported() throws IOException {
    Path session = directory.resolve("session");
    served(
        session,
        new String[] {"live", "pause"},
        new String[] {"fault", "pause", "m2", "--for", "3s"},
        new String[] {"live", "step", "30s"});
    Path journal = session.resolve("session.jsonl");
    Files.writeString(journal, unsealed(journal).replace("pause: m2", "pause: m3"));

    TestTerminal.CommandResult replayed =
        new TestTerminal(new WorldSimulator()).type("replay", journal.toString());

    assertEquals(5, replayed.exitCode(), replayed.out());
    assertTrue(replayed.out().startsWith("differs"), replayed.out());
    assertTrue(replayed.out().contains("first difference: event "), replayed.out());
    assertTrue(replayed.out().contains("recorded:"), replayed.out());
    assertTrue(replayed.out().contains("now:"), replayed.out());
  }

  @Test
  void sessionWithoutRequestsLeavesNoDirectory() throws IOException {
    TestTerminal.CommandResult served = served(List.of());

    assertEquals(130, served.exitCode(), served.err());
    Path place =
        Path.of(
            served
                .out()
                .lines()
                .filter(line -> line.startsWith("record:"))
                .findFirst()
                .orElseThrow()
                .substring("record:".length())
                .strip());
    assertFalse(Files.exists(place), place.toString());
    assertEquals("press Ctrl-C to stop", served.lastLine());
  }

  @Test
  void directoryWithOtherFilesIsNotUsedForRecording() throws IOException {
    Files.writeString(directory.resolve("thesis.txt"), "mine");

    var output =
        new TestTerminal(new WorldSimulator()).type("serve", "--record", directory.toString());

    assertEquals(2, output.exitCode());
    assertTrue(output.err().contains("it contains \"thesis.txt\""), output.err());
  }

  @Test
  void fileThatIsNoSessionIsNamed() throws IOException {
    Files.writeString(directory.resolve("session.jsonl"), "{}\n");

    var output = new TestTerminal(new WorldSimulator()).type("replay", directory.toString());

    assertEquals(3, output.exitCode());
    assertTrue(output.err().contains("line 1: not a session journal"), output.err());
  }

  @Test
  void unknownLiveSubcommandIsReported() {
    var output = new TestTerminal(new WorldSimulator()).type("live", "stop");

    assertEquals(2, output.exitCode());
    assertTrue(
        output.err().contains("unknown action \"stop\"; expected one of: nodes, pause, resume"),
        output.err());
  }

  /**
   * Serves a swarm in lockstep, types the commands at it one after the other, and presses ctrl-C.
   */
  private TestTerminal.CommandResult served(Path session, String[]... commands) throws IOException {
    return served(List.of("--lockstep", "--record", session.toString()), commands);
  }

  /** Returns whether the swarm accepts requests, which it does only after replaying its journal. */
  private static boolean isServed(int control) {
    try (var address = new Socket(InetAddress.getLoopbackAddress(), control)) {
      return address.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  private TestTerminal.CommandResult served(List<String> options, String[]... commands)
      throws IOException {
    int control = LoopbackPorts.free();
    var next = new AtomicInteger();
    var shell =
        new TestTerminal(new WorldSimulator())
            .interruptedWhen(() -> {
              if (!isServed(control)) {
                return false;
              }
              int number = next.getAndIncrement();
              if (number >= commands.length) {
                return true;
              }
              var words = new ArrayList<>(List.of(commands[number]));
              words.addAll(1, List.of("--control", "127.0.0.1:" + control));
              var client = new TestTerminal(new WorldSimulator()).typing(input);
              if (interruptsWaiting) {
                client.interruptedAfterError("the cluster is paused");
              }
              results.add(client.type(words.toArray(String[]::new)));
              return false;
            });
    var words = new ArrayList<>(List.of("serve", "--port", "0", "--control-port", "" + control));
    words.addAll(options);
    return shell.type(words.toArray(String[]::new));
  }
}
