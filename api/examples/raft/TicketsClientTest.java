import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.*;
import dev.swarmsim.raft.client.*;
import dev.swarmsim.raft.host.*;
import dev.swarmsim.raft.session.SessionMachine;
import java.util.List;
import org.junit.jupiter.api.Test;

class TicketsClientTest {
  @Test
  void clientSubmitsAndQueries() {
    var self = new Member(new MemberId(1), "127.0.0.1:7111", "127.0.0.1:7211");
    var options = RaftServerOptions.founder(self.id(), "tickets", Configuration.of(List.of(self)), new Storage.Memory()).build();
    var tickets = new Tickets();
    try (var server = RaftServer.start(options, new SessionMachine(tickets));
        var service = RaftService.open(server, self.name(), query -> tickets.snapshot());
        var client = RaftClient.builder("tickets", List.of("127.0.0.1:7211")).build()) {
      assertEquals("Ada has number 1", client.submit(ByteString.copyFromUtf8("Ada")).join().toStringUtf8());
      assertEquals("1", client.query(ByteString.EMPTY).join().toStringUtf8());
    }
  }
}
