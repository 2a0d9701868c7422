package dev.swarmsim.raft.transport;

import com.google.protobuf.CodedOutputStream;
import dev.swarmsim.raft.Message;
import java.io.IOException;
import java.util.Optional;

/**
 * Body of a frequent message, encoded as its {@code WireMessage} field without protobuf objects.
 */
sealed interface WireBody permits AppendBody, EncodedAppend, NumbersBody {
  /** Returns the field number in {@code WireMessage}. */
  int field();

  /** Returns how many bytes {@link #write} will write. */
  int size();

  void write(CodedOutputStream out) throws IOException;

  /** Returns the body, or empty for a rare message that uses the generated classes. */
  static Optional<WireBody> of(Message message) {
    return message instanceof Message.AppendRequest request
        ? Optional.of(new AppendBody(request))
        : NumbersBody.of(message);
  }
}
