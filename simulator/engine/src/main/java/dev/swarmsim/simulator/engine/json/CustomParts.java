package dev.swarmsim.simulator.engine.json;

import static dev.swarmsim.simulator.engine.json.ScalarParts.field;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Fields of a {@link Shape} that need a custom mapping. */
final class CustomParts {
  private CustomParts() {}

  /** A constant, ignored in input. */
  static Part constant(String name, Object value) {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        to.put(name, value);
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        // The model has no such field.
      }
    };
  }

  /** A version: {@code {"Index": 7}}, or {@code {}} for 0. With {@code ifSet}, omitted if unset. */
  static Part index(String name, String field, boolean ifSet) {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        if (!ifSet || from.hasField(field(from, field))) {
          Object index = from.getField(field(from, field));
          to.put(name, new JsonObject().putIfAny("Index", index).build());
        }
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        from.object(name, "Version")
            .map(version -> version.number("Index", "uint64").orElse(0L))
            .ifPresent(index -> to.setField(field(to, field), index));
      }
    };
  }

  /** The isolation mode, written as {@code default} if unset. */
  static Part isolation() {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        var isolation = (String) from.getField(field(from, "isolation"));
        to.put("Isolation", isolation.isEmpty() ? "default" : isolation);
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        // SwarmKit treats every other value as the default.
        from.text("Isolation")
            .map(word -> word.toLowerCase(Locale.ROOT))
            .filter(word -> word.equals("process") || word.equals("hyperv"))
            .ifPresent(word -> to.setField(field(to, "isolation"), word));
      }
    };
  }

  /** Placement preferences; spread is the only kind. */
  static Part preferences() {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        List<Object> preferences = new ArrayList<>();
        for (Object descriptor : (List<?>) from.getField(field(from, "spread"))) {
          preferences.add(Map.of("Spread", Map.of("SpreadDescriptor", descriptor)));
        }
        to.putIfAny("Preferences", preferences);
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        for (JsonFields preference : from.objects("Preferences", "PlacementPreference")) {
          preference
              .object("Spread", "SpreadOver")
              .map(spread -> spread.text("SpreadDescriptor").orElse(""))
              .ifPresent(text -> to.addRepeatedField(field(to, "spread"), text));
        }
      }
    };
  }

  /** Named and discrete generic resources. */
  static Part genericResources(String field) {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        List<Object> pieces = new ArrayList<>();
        for (Object piece : (List<?>) from.getField(field(from, field))) {
          pieces.add(written((GenericResource) piece));
        }
        to.putIfAny("GenericResources", pieces);
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        for (JsonFields piece : from.objects("GenericResources", "GenericResource")) {
          to.addRepeatedField(field(to, field), readPiece(piece));
        }
      }
    };
  }

  static Map<String, Object> written(GenericResource piece) {
    return piece.getName().isEmpty()
        ? Map.of(
            "DiscreteResourceSpec",
            new JsonObject().put("Kind", piece.getKind()).put("Value", piece.getCount()).build())
        : Map.of(
            "NamedResourceSpec",
            new JsonObject().put("Kind", piece.getKind()).put("Value", piece.getName()).build());
  }

  private static GenericResource readPiece(JsonFields piece) {
    var resource = GenericResource.newBuilder();
    piece
        .object("DiscreteResourceSpec", "DiscreteGenericResource")
        .ifPresent(discrete -> {
          discrete.text("Kind").ifPresent(resource::setKind);
          discrete.number("Value", "int64").ifPresent(resource::setCount);
        });
    piece
        .object("NamedResourceSpec", "NamedGenericResource")
        .ifPresent(named -> {
          named.text("Kind").ifPresent(resource::setKind);
          named.text("Value").ifPresent(resource::setName);
        });
    return resource.build();
  }
}
