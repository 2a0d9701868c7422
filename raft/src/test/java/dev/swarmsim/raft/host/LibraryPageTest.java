package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.RealTime;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What docs/guides/raft-library.md tells a reader to write compiles, runs, and does what the page
 * says.
 */
class LibraryPageTest {
  private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  @TempDir private Path directory;

  @Test
  @Timeout(RealTime.TIMEOUT_SECONDS)
  void exampleMembersReturnIncreasingNumbers() throws Exception {
    String example = examples().getFirst().replace("/var/lib/tickets", directory.toString());
    for (int id = 1; id <= 3; id++) {
      example = example.replace("10.0.0.%d:7101".formatted(id), LoopbackPorts.freeAddress());
    }
    compile("Tickets", example);

    List<RaftServer> members = new ArrayList<>();
    try (var classes = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      var start = classes.loadClass("Tickets").getMethod("start", int.class);
      for (int id = 1; id <= 3; id++) {
        members.add((RaftServer) start.invoke(null, id));
      }
      assertFirstNumber(members);
    } finally {
      members.forEach(RaftServer::close);
    }
  }

  @Test
  void exampleWithCertificatesCompiles() throws Exception {
    compile(
        "Secured",
        """
        import dev.swarmsim.raft.host.*;
        import dev.swarmsim.raft.transport.*;
        import java.nio.file.Path;
        class Secured {
          void start(RaftServerOptions options, StateMachine machine, Path chain, Path key, Path authorities) {
            %s
          }
        }
        """
            .formatted(examples().getLast()));
  }

  /**
   * With the example's election timeout, a stall changes the leader. Each proposal with an unknown
   * outcome may then have taken a number.
   */
  private static void assertFirstNumber(List<RaftServer> members) throws InterruptedException {
    List<String> possible = new ArrayList<>(List.of("Ada has number 1"));
    while (true) {
      try {
        String result =
            awaitLeader(members).propose(ByteString.copyFromUtf8("Ada")).get().toStringUtf8();
        assertTrue(possible.contains(result), result);
        return;
      } catch (ExecutionException e) {
        if (e.getCause() instanceof RaftException.OutcomeUnknown) {
          possible.add("Ada has number " + (possible.size() + 1));
        } else {
          assertInstanceOf(RaftException.NotLeader.class, e.getCause());
        }
      }
    }
  }

  private static List<String> examples() throws IOException {
    return JAVA.matcher(Files.readString(Path.of("../docs/guides/raft-library.md")))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private void compile(String name, String source) throws IOException {
    Path file = Files.writeString(directory.resolve(name + ".java"), source);
    var compiler = ToolProvider.getSystemJavaCompiler();
    var complaints = new StringWriter();
    try (var files = compiler.getStandardFileManager(null, null, null)) {
      List<String> options =
          List.of(
              "-proc:none",
              "-d",
              directory.toString(),
              "-cp",
              System.getProperty("java.class.path"));
      var task =
          compiler.getTask(complaints, files, null, options, null, files.getJavaFileObjects(file));
      assertTrue(task.call(), complaints::toString);
    }
  }

  private static RaftServer awaitLeader(List<RaftServer> members) throws InterruptedException {
    while (true) {
      Optional<RaftServer> leader =
          members.stream().filter(member -> member.status().leads()).findFirst();
      if (leader.isPresent()) {
        return leader.get();
      }
      TimeUnit.MILLISECONDS.sleep(2);
    }
  }
}
