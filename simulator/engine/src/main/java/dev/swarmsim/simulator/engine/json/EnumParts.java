package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.Locale;
import java.util.Optional;

/** Enum fields of a {@link Shape}. */
final class EnumParts {
  private EnumParts() {}

  /** How input is matched. */
  private enum Matching {
    /** Other spellings and unknown values are rejected. */
    EXACT,
    /** Case is ignored; unknown values are rejected. */
    ANY_CASE,
    /** Case is ignored; unknown values are read as unset. */
    LENIENT
  }

  /**
   * Maps {@code STOP_FIRST} to {@code stop-first}. Always written; an empty string is read as
   * unset.
   *
   * @param refusal the error message for an unknown value, which replaces {@code %s}
   */
  static Part word(String name, String field, String refusal) {
    return new Word(name, field, '-', refusal, Matching.EXACT, false);
  }

  /** Like {@link #anyWord}, with underscores: {@code rollback_started}. */
  static Part snakeCaseWord(String name, String field) {
    return new Word(name, field, '_', "", Matching.LENIENT, false);
  }

  /** Like {@link #word}, but ignores case. */
  static Part anyCaseWord(String name, String field, String refusal) {
    return new Word(name, field, '-', refusal, Matching.ANY_CASE, false);
  }

  /** Like {@link #anyCaseWord}, but reads unknown values as unset. */
  static Part anyWord(String name, String field) {
    return new Word(name, field, '-', "", Matching.LENIENT, false);
  }

  /** Like {@link #word}, but omitted if unset. */
  static Part wordIfSet(String name, String field, String refusal) {
    return new Word(name, field, '-', refusal, Matching.EXACT, true);
  }

  private record Word(
      String name, String field, char separator, String refusal, Matching matching, boolean ifSet)
      implements Part {
    @Override
    public void write(Message from, JsonObject to) {
      var known = ScalarParts.field(from, field);
      if (!ifSet || from.hasField(known)) {
        to.put(name, spelled((EnumValueDescriptor) from.getField(known)));
      }
    }

    @Override
    public void read(JsonFields from, Message.Builder to) {
      Optional<String> given = from.text(name).filter(text -> !text.isEmpty());
      if (given.isEmpty()) {
        return;
      }
      var known = ScalarParts.field(to, field);
      String word = matching == Matching.EXACT ? given.get() : given.get().toLowerCase(Locale.ROOT);
      Optional<EnumValueDescriptor> value =
          known.getEnumType().getValues().stream()
              .filter(candidate -> spelled(candidate).equals(word))
              .findFirst();
      if (value.isEmpty() && matching != Matching.LENIENT) {
        throw new JsonException(refusal.replace("%s", given.get()));
      }
      value.ifPresent(found -> to.setField(known, found));
    }

    private String spelled(EnumValueDescriptor value) {
      // SwarmKit's state READY has another name in the model.
      return value.getName().equals("PREPARED")
          ? "ready"
          : value.getName().toLowerCase(Locale.ROOT).replace('_', separator);
    }
  }
}
