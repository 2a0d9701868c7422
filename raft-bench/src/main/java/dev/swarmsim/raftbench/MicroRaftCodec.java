package dev.swarmsim.raftbench;

import dev.swarmsim.raftbench.MicroRaftMember.Endpoint;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStoreSerializer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;

/**
 * Encodes MicroRaft's messages and stored objects: entries and their acknowledgements as plain
 * numbers, and the rare others with Java's serialization. It reads only what the members of its
 * trial wrote.
 */
final class MicroRaftCodec implements RaftStoreSerializer {
  static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

  private static final int OTHER = 0;
  private static final int APPEND = 1;
  private static final int APPENDED = 2;

  private interface Writer<T> {
    void write(T value, DataOutputStream out) throws IOException;
  }

  private interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  static void write(RaftMessage message, DataOutputStream out) throws IOException {
    if (message instanceof AppendEntriesRequest request) {
      writeHead(APPEND, message, out);
      out.writeInt(request.getPreviousLogTerm());
      out.writeLong(request.getPreviousLogIndex());
      out.writeLong(request.getCommitIndex());
      out.writeLong(request.getQuerySequenceNumber());
      out.writeLong(request.getFlowControlSequenceNumber());
      out.writeInt(request.getLogEntries().size());
      for (LogEntry entry : request.getLogEntries()) {
        writeEntry(entry, out);
      }
    } else if (message instanceof AppendEntriesSuccessResponse response) {
      writeHead(APPENDED, message, out);
      out.writeLong(response.getLastLogIndex());
      out.writeLong(response.getQuerySequenceNumber());
      out.writeLong(response.getFlowControlSequenceNumber());
    } else {
      writeHead(OTHER, message, out);
      writeObject(message, out);
    }
  }

  static RaftMessage read(DataInputStream in) throws IOException {
    int kind = in.readByte();
    var sender = new Endpoint(in.readByte());
    int term = in.readInt();
    if (kind == OTHER) {
      return readObject(RaftMessage.class, in);
    }
    if (kind == APPENDED) {
      return MODELS
          .createAppendEntriesSuccessResponseBuilder()
          .setGroupId(MicroRaftMember.GROUP)
          .setSender(sender)
          .setTerm(term)
          .setLastLogIndex(in.readLong())
          .setQuerySequenceNumber(in.readLong())
          .setFlowControlSequenceNumber(in.readLong())
          .build();
    }
    var request =
        MODELS
            .createAppendEntriesRequestBuilder()
            .setGroupId(MicroRaftMember.GROUP)
            .setSender(sender)
            .setTerm(term)
            .setPreviousLogTerm(in.readInt())
            .setPreviousLogIndex(in.readLong())
            .setCommitIndex(in.readLong())
            .setQuerySequenceNumber(in.readLong())
            .setFlowControlSequenceNumber(in.readLong());
    int count = in.readInt();
    var entries = new ArrayList<LogEntry>(count);
    for (int i = 0; i < count; i++) {
      entries.add(readEntry(in));
    }
    return request.setLogEntries(entries).build();
  }

  @Override
  public Serializer<LogEntry> logEntrySerializer() {
    return new Bytes<>(MicroRaftCodec::writeEntry, MicroRaftCodec::readEntry);
  }

  @Override
  public Serializer<RaftGroupMembersView> raftGroupMembersViewSerializer() {
    return serialized(RaftGroupMembersView.class);
  }

  @Override
  public Serializer<RaftEndpoint> raftEndpointSerializer() {
    return serialized(RaftEndpoint.class);
  }

  @Override
  public Serializer<SnapshotChunk> snapshotChunkSerializer() {
    return serialized(SnapshotChunk.class);
  }

  @Override
  public Serializer<RaftEndpointPersistentState> raftEndpointPersistentStateSerializer() {
    return serialized(RaftEndpointPersistentState.class);
  }

  @Override
  public Serializer<RaftTermPersistentState> raftTermPersistentState() {
    return serialized(RaftTermPersistentState.class);
  }

  private static void writeHead(int kind, RaftMessage message, DataOutputStream out)
      throws IOException {
    out.writeByte(kind);
    out.writeByte(((Endpoint) message.getSender()).index());
    out.writeInt(message.getTerm());
  }

  private static void writeEntry(LogEntry entry, DataOutputStream out) throws IOException {
    byte[] command = (byte[]) entry.getOperation();
    out.writeInt(command.length);
    out.write(command);
    out.writeLong(entry.getIndex());
    out.writeInt(entry.getTerm());
  }

  private static LogEntry readEntry(DataInputStream in) throws IOException {
    byte[] command = new byte[in.readInt()];
    in.readFully(command);
    return MODELS
        .createLogEntryBuilder()
        .setOperation(command)
        .setIndex(in.readLong())
        .setTerm(in.readInt())
        .build();
  }

  private static void writeObject(Object value, DataOutputStream out) throws IOException {
    var objects = new ObjectOutputStream(out);
    objects.writeObject(value);
    objects.flush();
  }

  private static <T> T readObject(Class<T> type, DataInputStream in) throws IOException {
    try {
      return type.cast(new ObjectInputStream(in).readObject());
    } catch (ClassNotFoundException e) {
      throw new IOException(e);
    }
  }

  private static <T> Serializer<T> serialized(Class<T> type) {
    return new Bytes<>(MicroRaftCodec::writeObject, in -> readObject(type, in));
  }

  private record Bytes<T>(Writer<T> writer, Reader<T> reader) implements Serializer<T> {
    @Override
    public byte[] serialize(T value) {
      var bytes = new ByteArrayOutputStream(128);
      try {
        writer.write(value, new DataOutputStream(bytes));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return bytes.toByteArray();
    }

    @Override
    public T deserialize(byte[] bytes) {
      try {
        return reader.read(new DataInputStream(new ByteArrayInputStream(bytes)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
