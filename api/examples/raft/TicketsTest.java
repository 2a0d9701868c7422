import static org.junit.jupiter.api.Assertions.*;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.*;
import dev.swarmsim.raft.host.*;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.io.TempDir;

class TicketsTest {
  @Test
  @Timeout(60)
  void singleMemberIssuesTickets(@TempDir Path data) throws Exception {
    var id = new MemberId(1);
    var members = Configuration.of(List.of(new Member(id, "127.0.0.1:7101", "")));
    var options = RaftServerOptions.founder(id, "tickets", members, new Storage.Files(data)).build();
    try (var server = RaftServer.start(options, new Tickets())) {
      while (server.status().leader().isEmpty()) {
        Thread.sleep(10);
      }
      assertEquals("Ada has number 1", server.propose(ByteString.copyFromUtf8("Ada")).get().toStringUtf8());
    }
  }
}
