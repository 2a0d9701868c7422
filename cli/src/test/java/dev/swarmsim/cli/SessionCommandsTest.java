package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionJournal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A served swarm's session on the command line: acted on, recorded, repeated. */
class SessionCommandsTest {
  @TempDir private Path folder;

  private final List<Shell.Said> answers = new ArrayList<>();
  private String input = "";

  @Test
  void whatWasDoneToAServedSwarmIsRepeatedOffline() throws IOException {
    Path session = folder.resolve("session");

    Shell.Said served =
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
    Shell.Said replayed = new Shell(new WorldSimulator()).type("replay", session.toString());

    assertEquals(130, served.exitCode(), served.err());
    answers.forEach(answer -> assertEquals(0, answer.exitCode(), answer.err()));
    assertEquals("time stands still", answers.get(0).lastLine());
    assertEquals("crash m2", answers.get(1).lastLine());
    assertTrue(answers.get(4).out().contains("starts an election"), answers.get(4).out());
    assertTrue(answers.get(7).out().contains("m2     manager  down"), answers.get(7).out());
    assertTrue(served.out().contains("page:    http://127.0.0.1:"), served.out());
    assertEquals("recorded 6 requests", served.line("recorded"));
    assertEquals("replay:  swarmsim replay " + session, served.lastLine());
    assertEquals(0, replayed.exitCode(), replayed.out() + replayed.err());
    assertTrue(replayed.out().contains("6 requests, 6 responses"), replayed.out());
    assertTrue(replayed.out().contains("all identical"), replayed.out());
    assertFalse(replayed.out().contains("cut off"), replayed.out());
  }

  @Test
  void aServedSwarmThatStoodStillAndWentOnIsRepeatedOffline() throws IOException {
    Path session = folder.resolve("session");

    served(
        List.of("--speed", "3", "--record", session.toString()),
        new String[] {"live", "pause"},
        new String[] {"live", "resume"});
    Shell.Said replayed = new Shell(new WorldSimulator()).type("replay", session.toString());

    assertEquals("3 virtual seconds for each real one", answers.get(1).lastLine());
    assertEquals(0, replayed.exitCode(), replayed.out());
  }

  @Test
  void aSessionGoesOnInItsFolder() throws IOException {
    Path session = folder.resolve("session");
    served(
        session,
        new String[] {"docker", "service", "create", "--detach", "--name", "web", "nginx"},
        new String[] {"live", "pause"},
        new String[] {"fault", "crash", "m2"});

    Shell.Said resumed =
        served(
            List.of("--resume", session.toString()),
            new String[] {"live", "step", "1s"},
            new String[] {"docker", "service", "ls", "--format", "{{.Name}}"},
            new String[] {"live"});
    Shell.Said replayed = new Shell(new WorldSimulator()).type("replay", session.toString());

    assertTrue(resumed.line("resumed:").matches("resumed: at 0:0\\d.*"), resumed.out());
    assertEquals(
        "the swarm is paused; continue with: swarmsim live resume", resumed.line("the swarm is"));
    assertEquals("web\n", answers.get(4).out());
    assertTrue(answers.get(5).out().contains("m2     manager  down"), answers.get(5).out());
    assertEquals("recorded 5 requests", resumed.line("recorded"));
    assertTrue(replayed.out().contains("5 requests, 5 responses"), replayed.out());
    assertEquals(0, replayed.exitCode(), replayed.out());
  }

  @Test
  void aSessionIsLookedAtLikeARun() throws IOException {
    Path session = folder.resolve("session");
    served(
        session,
        new String[] {"docker", "service", "create", "--detach", "--name", "web", "nginx"},
        new String[] {"live", "pause"},
        new String[] {"live", "step", "10s"},
        new String[] {"fault", "crash", "m1"},
        new String[] {"live", "step", "1m"});
    var shell = new Shell(new WorldSimulator());
    Path page = folder.resolve("session.html");

    Shell.Said report = shell.type("report", session.toString(), "-o", page.toString());
    Shell.Said elections = shell.type("explain", session.toString(), "elections");
    Shell.Said before = shell.type("inspect", session.toString(), "--at", "3s", "--node", "m1");
    Shell.Said after = shell.type("inspect", session.toString(), "--node", "m1");
    Shell.Said frame =
        shell.type("report", session.toString(), "--frame", "20s", "-o", folder + "/ring.svg");

    String compared = shell.type("compare", session.toString()).out();
    assertTrue(compared.contains("+373 s  Kubernetes  new pods replace those on m1"), compared);
    assertEquals(0, report.exitCode(), report.err());
    assertTrue(report.out().startsWith(page + ": serve held, seed 42, trace "), report.out());
    String text = Files.readString(page);
    assertTrue(text.contains("<code id=\"repeat\">swarmsim replay " + session));
    assertTrue(text.matches("(?s).*<dt>virtual time</dt><dd>1:1\\d\\.\\d{3}</dd>.*"));
    assertTrue(text.matches("(?s).*<li> +0:1\\d\\.\\d{3} +m1, the leader, loses power</li>.*"));
    assertTrue(elections.out().contains("received no heartbeat from leader m1"), elections.out());
    assertTrue(before.out().startsWith("m1 at 0:03.000: up, manager"), before.out());
    assertTrue(after.out().startsWith("m1 at 1:1"), after.out());
    assertTrue(after.out().lines().findFirst().orElse("").contains("off"), after.out());
    assertTrue(Files.readString(folder.resolve("ring.svg")).contains(">0:20.000</text>"));
    assertEquals("", frame.err());
  }

  @Test
  void whatASessionCannotDoIsSaid() throws IOException {
    Path session = folder.resolve("session");
    served(session, new String[] {"live", "pause"});
    var shell = new Shell(new WorldSimulator());

    Shell.Said stepped = shell.type("step", session.toString());
    Shell.Said late = shell.type("inspect", session.toString(), "--at", "3h");
    Shell.Said other = shell.type("explain", session.toString(), "elections", "--seed", "7");

    assertEquals(3, stepped.exitCode());
    assertTrue(stepped.err().contains("explain or serve --resume"), stepped.err());
    assertTrue(
        late.err().matches("error: the session ends at 0:0.*, before 3:00:00.000\n"), late.err());
    assertEquals(
        "error: --seed cannot be used with a recorded session, which has its own seed\n",
        other.err());
  }

  @Test
  void ctrlCEndsTheRepetitionOfASession() throws IOException {
    Path session = folder.resolve("session");
    served(session, new String[] {"live", "pause"});
    String before = Files.readString(session.resolve("session.jsonl"));
    var impatient = new Shell(new WorldSimulator()).interruptedWhen(() -> true);

    Shell.Said replayed = impatient.type("replay", session.toString());
    Shell.Said resumed = impatient.type("serve", "--resume", session.toString());

    assertEquals(130, replayed.exitCode(), replayed.out());
    assertEquals("error: interrupted; the recording is unchanged\n", replayed.err());
    assertEquals(replayed, resumed);
    assertEquals(before, Files.readString(session.resolve("session.jsonl")));
  }

  @Test
  void aSessionIsNeverWrittenOver() throws IOException {
    Path session = folder.resolve("session");
    served(session, new String[] {"live", "pause"});
    String before = Files.readString(session.resolve("session.jsonl"));

    Shell.Said again = served(session);
    served(List.of("--resume", session.toString(), "--record", folder.resolve("other").toString()));
    served(List.of("--resume", session.toString(), "--at", "0s"));
    served(List.of("--resume", session.toString(), "--no-record"));

    assertEquals(2, again.exitCode());
    assertTrue(
        again.err().contains("it contains a session; continue it with --resume"), again.err());
    assertEquals(before, Files.readString(session.resolve("session.jsonl")));
    assertTrue(Files.exists(folder.resolve("other/session.jsonl")));
  }

  @Test
  void aFolderInWhichAnotherSwarmBeginsIsLeftToIt() throws Exception {
    Path session = folder.resolve("session");
    Path fresh = Files.createDirectory(folder.resolve("fresh"));
    served(session, new String[] {"live", "pause"});
    SessionHeader header = SessionFile.read(session.resolve("session.jsonl")).header();

    for (Path place : List.of(session, fresh)) {
      Path next = place.resolve("session.jsonl.next");
      try (var other = SessionJournal.begin(next, header, Long.MAX_VALUE)) {
        String option = place.equals(fresh) ? "--record" : "--resume";
        Shell.Said refused = served(List.of(option, place.toString()));

        assertEquals(2, refused.exitCode());
        assertTrue(refused.err().contains("a running swarm is recording there"), refused.err());
        assertEquals("", other.stopped());
        assertTrue(Files.exists(next));
      }
    }
  }

  @Test
  void whatCannotBeGoneOnWithIsNamed() throws IOException {
    Path session = folder.resolve("session");
    served(session, new String[] {"live", "pause"});

    assertEquals(
        "error: --resume uses the recorded swarm and speed; omit the options that describe a new"
            + " swarm\n",
        served(List.of("--resume", session.toString(), "--workers", "3")).err());
    assertEquals(
        "error: \"%s\" is not a recorded session; record one with: swarmsim serve --record DIR\n"
            .formatted(folder),
        served(List.of("--resume", folder.toString())).err());
    assertTrue(
        served(List.of("--resume", session.toString(), "--at", "2h"))
            .err()
            .matches("error: the session ends at 0:0.*, before 2:00:00.000\n"));
    assertEquals("error: --at needs --resume DIR\n", served(List.of("--at", "2s")).err());
  }

  @Test
  void aSessionThatLeadsToOtherEventsIsResumedAndTheEarlierRecordingKept() throws IOException {
    Path session = folder.resolve("session");
    served(
        session,
        new String[] {"live", "pause"},
        new String[] {"fault", "pause", "m2", "--for", "3s"},
        new String[] {"live", "step", "30s"});
    Path journal = session.resolve("session.jsonl");
    String changed = unsealed(journal).replace("pause: m2", "pause: m3");
    Files.writeString(journal, changed);

    Shell.Said resumed = served(List.of("--resume", session.toString()));
    Path page = folder.resolve("session.html");
    Shell.Said drawn =
        new Shell(new WorldSimulator())
            .type("report", session.resolve("session.1.jsonl").toString(), "-o", page.toString());

    assertTrue(
        resumed.err().startsWith("replayed 3 requests; the events diverge before 0:"),
        resumed.err());
    assertTrue(resumed.err().contains("the earlier recording is kept: "), resumed.err());
    assertEquals(changed, Files.readString(session.resolve("session.1.jsonl")));
    assertEquals(0, new Shell(new WorldSimulator()).type("replay", session.toString()).exitCode());
    assertEquals(0, drawn.exitCode());
    assertTrue(drawn.err().startsWith("replayed 3 requests;"), drawn.err());
  }

  @Test
  void aChangedLineIsNamedAndWhatIsBeforeItCanBeUsed() throws IOException {
    Path session = folder.resolve("session");
    served(
        session,
        new String[] {"live", "pause"},
        new String[] {"live", "step", "30s"},
        new String[] {"live", "step", "40s"});
    Path journal = session.resolve("session.jsonl");
    Files.writeString(journal, Files.readString(journal).replace("40s", "41s"));
    var shell = new Shell(new WorldSimulator());

    Shell.Said replayed = shell.type("replay", session.toString());
    Shell.Said late = shell.type("inspect", session.toString(), "--node", "m1");
    Shell.Said early = shell.type("inspect", session.toString(), "--node", "m1", "--at", "20s");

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
  void aFaultThatHitsNothingFails() throws IOException {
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
        answers.stream().map(answer -> answer.exitCode() + " " + answer.err()).toList());
  }

  @Test
  void whoHasNoDockerTypesItsCommandsHere() throws IOException {
    served(
        List.of("--no-record"),
        new String[] {"docker", "service", "create", "--detach", "--name", "web", "nginx"},
        new String[] {"docker", "--on", "m2", "service", "ls", "--format", "{{.Name}} \"it's\""},
        new String[] {"docker", "service", "create", "--nme", "web", "nginx"},
        new String[] {"docker", "--on", "m9", "node", "ls"});

    assertEquals(0, answers.get(0).exitCode(), answers.get(0).err());
    assertEquals(new Shell.Said(0, "web \"it's\"\n", ""), answers.get(1));
    assertEquals(125, answers.get(2).exitCode());
    assertTrue(answers.get(2).err().startsWith("unknown flag: --nme\n"), answers.get(2).err());
    assertEquals(
        new Shell.Said(2, "", "error: unknown node \"m9\"; the first node is m1\n"),
        answers.get(3));
  }

  @Test
  void aFileComesToADockerCommandByStandardInput() throws IOException {
    input = "it's\nhere\n";

    served(
        List.of("--no-record"),
        new String[] {"docker", "config", "create", "site", "-"},
        new String[] {"docker", "config", "inspect", "--pretty", "site"},
        new String[] {"docker", "config", "create", "build", "pom.xml"});

    assertTrue(answers.get(1).out().contains("Data:\nit's\nhere\n"), answers.get(1).out());
    assertTrue(
        answers.get(2).err().endsWith("replace pom.xml with - and append < pom.xml\n"),
        answers.get(2).err());
  }

  @Test
  void nobodyWaitsForAnAnswerAfterCtrlC() throws IOException {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var said =
          new Shell(new WorldSimulator())
              .interruptedWhen(() -> true)
              .type("docker", "--control", "127.0.0.1:" + silent.getLocalPort(), "node", "ls");

      assertEquals(130, said.exitCode());
      assertTrue(said.err().contains("the swarm still executes the command"), said.err());
    }
  }

  @Test
  void aScenariosStepsComeAtTheirTimesAndAreRepeated() throws IOException {
    Path session = folder.resolve("session");

    served(
        List.of("../scenarios/leader-crash.yaml", "--steps", "--record", session.toString()),
        new String[] {"live", "pause"},
        new String[] {"live", "step", "3m"},
        new String[] {"live", "explain", "elections"});
    Shell.Said replayed = new Shell(new WorldSimulator()).type("replay", session.toString());

    assertTrue(
        answers.get(2).out().contains("starts an election for term 3"), answers.get(2).out());
    assertEquals(0, replayed.exitCode(), replayed.out());
  }

  @Test
  void theVeryEventThatDiffersIsNamed() throws IOException {
    Path session = folder.resolve("session");
    served(
        session,
        new String[] {"live", "pause"},
        new String[] {"fault", "pause", "m2", "--for", "3s"},
        new String[] {"live", "step", "30s"});
    Path journal = session.resolve("session.jsonl");
    Files.writeString(journal, unsealed(journal).replace("pause: m2", "pause: m3"));

    Shell.Said replayed = new Shell(new WorldSimulator()).type("replay", journal.toString());

    assertEquals(5, replayed.exitCode(), replayed.out());
    assertTrue(replayed.out().startsWith("differs"), replayed.out());
    assertTrue(replayed.out().contains("first difference: event "), replayed.out());
    assertTrue(replayed.out().contains("recorded:"), replayed.out());
    assertTrue(replayed.out().contains("now:"), replayed.out());
  }

  @Test
  void aSessionThatNothingWasToldLeavesNoFolderBehind() throws IOException {
    Shell.Said served = served(List.of());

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
  void aFolderThatHoldsOtherThingsIsNotRecordedIn() throws IOException {
    Files.writeString(folder.resolve("thesis.txt"), "mine");

    var said = new Shell(new WorldSimulator()).type("serve", "--record", folder.toString());

    assertEquals(2, said.exitCode());
    assertTrue(said.err().contains("it contains \"thesis.txt\""), said.err());
  }

  @Test
  void aFileThatIsNoSessionIsNamed() throws IOException {
    Files.writeString(folder.resolve("session.jsonl"), "{}\n");

    var said = new Shell(new WorldSimulator()).type("replay", folder.toString());

    assertEquals(3, said.exitCode());
    assertTrue(said.err().contains("line 1: not a session journal"), said.err());
  }

  @Test
  void aVerbThatLiveDoesNotKnowIsNamed() {
    var said = new Shell(new WorldSimulator()).type("live", "stop");

    assertEquals(2, said.exitCode());
    assertTrue(
        said.err().contains("unknown action \"stop\"; expected one of: nodes, pause, resume"),
        said.err());
  }

  /** Serves a swarm, types the commands at it one after the other, and presses ctrl-C. */
  private Shell.Said served(Path session, String[]... commands) throws IOException {
    return served(List.of("--record", session.toString()), commands);
  }

  /** Whether the swarm can be told something: before that its past is lived again. */
  private static boolean isServed(int control) {
    try (var door = new Socket(InetAddress.getLoopbackAddress(), control)) {
      return door.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  private Shell.Said served(List<String> options, String[]... commands) throws IOException {
    int control = LoopbackPorts.free();
    var next = new AtomicInteger();
    var shell =
        new Shell(new WorldSimulator())
            .interruptedWhen(
                () -> {
                  if (!isServed(control)) {
                    return false;
                  }
                  int number = next.getAndIncrement();
                  if (number >= commands.length) {
                    return true;
                  }
                  var words = new ArrayList<>(List.of(commands[number]));
                  words.addAll(1, List.of("--control", "127.0.0.1:" + control));
                  answers.add(
                      new Shell(new WorldSimulator())
                          .typing(input)
                          .type(words.toArray(String[]::new)));
                  return false;
                });
    var words = new ArrayList<>(List.of("serve", "--port", "0", "--control-port", "" + control));
    words.addAll(options);
    return shell.type(words.toArray(String[]::new));
  }
}
