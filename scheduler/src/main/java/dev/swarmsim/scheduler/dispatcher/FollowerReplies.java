package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.model.SwarmMessage.HeartbeatReply;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionReply;
import dev.swarmsim.scheduler.model.SwarmMessage.TaskStatusReply;
import java.util.Optional;

/**
 * Replies to agents from a manager that is not the leader. SwarmKit's followers proxy an agent's
 * calls to the leader; here they redirect the agent instead.
 */
public final class FollowerReplies {
  private static final ControlError ERROR =
      ControlError.newBuilder()
          .setCode(ControlError.Code.UNAVAILABLE)
          .setMessage("dispatcher is stopped: this manager is not the leader")
          .build();

  private FollowerReplies() {}

  /**
   * Returns the error reply to an agent's message.
   *
   * @param leaderAddress the leader's address, if known
   * @return empty if the message needs no reply from a dispatcher
   */
  public static Optional<SwarmMessage> response(
      SwarmMessage message, Optional<String> leaderAddress) {
    var response = SwarmMessage.newBuilder();
    return switch (message.getBodyCase()) {
      case SESSION_REQUEST -> {
        var reply = SessionReply.newBuilder().setError(ERROR);
        leaderAddress.ifPresent(reply::setLeaderAddress);
        yield Optional.of(response.setSessionReply(reply).build());
      }
      case HEARTBEAT_REQUEST -> {
        var sessionId = message.getHeartbeatRequest().getSessionId();
        var reply = HeartbeatReply.newBuilder().setError(ERROR).setSessionId(sessionId);
        yield Optional.of(response.setHeartbeatReply(reply).build());
      }
      case TASK_STATUS_REQUEST -> {
        var request = message.getTaskStatusRequest();
        var reply =
            TaskStatusReply.newBuilder()
                .setError(ERROR)
                .setSessionId(request.getSessionId())
                .setBatch(request.getBatch());
        yield Optional.of(response.setTaskStatusReply(reply).build());
      }
      default -> Optional.empty();
    };
  }
}
