package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.List;
import java.util.Map;

/**
 * Two-way mapping between a JSON object and a protobuf message.
 *
 * @param struct the Go struct name, for error messages
 * @param prototype the message's default instance
 * @param parts the fields, in output order
 */
record Shape(String struct, Message prototype, List<Part> parts) {
  /** Mapping of one field or a group of fields. */
  interface Part {
    /** Copies from the message to the JSON object. */
    void write(Message from, JsonObject to);

    /** Copies from the JSON object to the message. */
    void read(JsonFields from, Message.Builder to);
  }

  static Shape of(String struct, Message prototype, Part... parts) {
    return new Shape(struct, prototype, List.of(parts));
  }

  Map<String, Object> write(Message from) {
    var object = new JsonObject();
    for (Part part : parts) {
      part.write(from, object);
    }
    return object.build();
  }

  Message.Builder read(JsonFields from) {
    Message.Builder message = prototype.newBuilderForType();
    readInto(from, message);
    return message;
  }

  void readInto(JsonFields from, Message.Builder message) {
    for (Part part : parts) {
      part.read(from, message);
    }
  }

  /** Reads a whole body. */
  Message readRoot(Object tree) {
    return read(JsonFields.root(struct, tree)).build();
  }
}
