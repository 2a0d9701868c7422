package dev.swarmsim.kubernetes.schema;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads a request body in Kubernetes' protobuf encoding, which kubectl sends for typed requests.
 */
public final class ProtobufDecoder {
  private static final byte[] MAGIC = {'k', '8', 's', 0};
  private static final int MAX_DEPTH = 32;

  /** One field on the wire; a number has no bytes. */
  private record Wire(int number, long value, ByteBuffer bytes) {
    String text() {
      return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
  }

  private final Function<String, Object> json;

  private ProtobufDecoder(Function<String, Object> json) {
    this.json = json;
  }

  /**
   * Returns the same tree as the JSON form of the body.
   *
   * @param json parses the JSON that some fields contain
   * @throws IllegalArgumentException if the body is malformed
   */
  public static Tree decode(byte[] body, Function<String, Object> json) {
    if (body.length < MAGIC.length
        || !Arrays.equals(body, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      throw new IllegalArgumentException(
          "provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]");
    }
    List<Wire> envelope = fields(ByteBuffer.wrap(body, MAGIC.length, body.length - MAGIC.length));
    List<Wire> typeMeta = fields(last(envelope, 1).bytes());
    String kind = last(typeMeta, 2).text();
    if (kind.equals(ApiKind.DEFINITION.kind())) {
      throw new IllegalArgumentException(
          "swarmsim reads a CustomResourceDefinition only as JSON or YAML");
    }
    SchemaType type = SchemaTable.type(last(typeMeta, 1).text(), kind);
    Tree object =
        type == null
            ? Tree.EMPTY
            : new ProtobufDecoder(json).message(type, last(envelope, 2).bytes(), 0);
    return object.put("apiVersion", last(typeMeta, 1).text()).put("kind", kind);
  }

  private Tree message(SchemaType type, ByteBuffer bytes, int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException("proto: exceeded max depth");
    }
    var values = new TreeMap<String, Object>();
    var items = new LinkedHashMap<SchemaField, List<Wire>>();
    collect(type, "", bytes, items);
    items.forEach((field, found) -> values.put(field.name(), value(field, found, depth)));
    return Tree.from(values);
  }

  private static void collect(
      SchemaType type, String prefix, ByteBuffer bytes, Map<SchemaField, List<Wire>> items) {
    for (Wire wire : fields(bytes)) {
      String number = prefix + wire.number();
      SchemaField field = type.numbered(number);
      if (field != null) {
        items.computeIfAbsent(field, _ -> new ArrayList<>()).add(wire);
      } else if (type.embeds(number)) {
        collect(type, number + ".", wire.bytes(), items);
      }
    }
  }

  private Object value(SchemaField field, List<Wire> found, int depth) {
    return switch (field.arity()) {
      case ONE -> element(field, found.getLast(), depth);
      case LIST -> found.stream().map(wire -> element(field, wire, depth)).toList();
      case MAP -> {
        var map = new TreeMap<String, Object>();
        for (Wire wire : found) {
          List<Wire> entry = fields(wire.bytes());
          map.put(last(entry, 1).text(), element(field, last(entry, 2), depth));
        }
        yield Tree.from(map);
      }
    };
  }

  private Object element(SchemaField field, Wire wire, int depth) {
    return switch (field.element()) {
      case "string" -> wire.text();
      case "bool" -> wire.value() != 0;
      case "int32", "int64" -> wire.value();
      case "bytes" ->
          StandardCharsets.US_ASCII
              .decode(Base64.getEncoder().encode(wire.bytes().duplicate()))
              .toString();
      default ->
          field.type() == null
              ? wrapped(field.element(), fields(wire.bytes()))
              : message(field.type(), wire.bytes(), depth + 1);
    };
  }

  /** Reads a value that is a message in protobuf and a scalar in JSON. */
  private Object wrapped(String type, List<Wire> parts) {
    if (parts.isEmpty()) {
      return Tree.Null.NULL;
    }
    Wire first = last(parts, 1);
    return switch (type) {
      case "Quantity" -> first.text();
      case "IntOrString" ->
          first.value() == 0 ? (Object) last(parts, 2).value() : last(parts, 3).text();
      case "Time", "MicroTime" ->
          Times.formatMicros(
              Instant.ofEpochSecond(
                  Math.clamp(first.value(), 0, 1L << 37),
                  Math.clamp(last(parts, 2).value(), 0, 999_999_999)));
      default -> Tree.fromJson(json.apply(first.text()));
    };
  }

  private static Wire last(List<Wire> fields, int number) {
    return fields.reversed().stream()
        .filter(wire -> wire.number() == number)
        .findFirst()
        .orElseGet(() -> new Wire(number, 0, ByteBuffer.allocate(0)));
  }

  private static List<Wire> fields(ByteBuffer message) {
    ByteBuffer in = message.duplicate();
    var fields = new ArrayList<Wire>();
    while (in.hasRemaining()) {
      long tag = varint(in);
      if ((tag & 7) != 0 && (tag & 7) != 2) {
        throw new IllegalArgumentException("proto: illegal wireType " + (tag & 7));
      }
      long value = varint(in);
      long length = (tag & 7) == 2 ? value : 0;
      if (length < 0 || length > in.remaining()) {
        throw new IllegalArgumentException("unexpected EOF");
      }
      fields.add(new Wire((int) (tag >>> 3), value, in.slice(in.position(), (int) length)));
      in.position(in.position() + (int) length);
    }
    return fields;
  }

  private static long varint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
      byte next = in.get();
      value |= (long) (next & 127) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IllegalArgumentException("unexpected EOF");
  }
}
