package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.HexFormat;

/** What a check has found. It ends the run. */
final class GroupFinding extends RuntimeException {
  static final String DETERMINISTIC = "deterministic";
  static final String SNAPSHOT_RESTORES = "snapshot-restores";
  static final String REPLICAS_AGREE = "replicas-agree";
  static final String ACKNOWLEDGED_SURVIVES = "acknowledged-survives";
  static final String APPLIED_ONCE = "applied-once";
  static final String LINEARIZABLE = "linearizable";
  static final String NO_EXCEPTION = "no-exception";
  static final String RECOVERS = "recovers";
  static final String RETAINED_BYTES = "retained-bytes";
  static final String CATCHES_UP = "catches-up";
  static final String SESSIONS_END = "sessions-end";
  static final String LOST_MEMBER_STAYS_OUT = "lost-member-stays-out";

  private static final long serialVersionUID = 1L;
  private static final int MAX_SHOWN = 120;

  private final String check;

  GroupFinding(String check, String text) {
    this(check, text, null);
  }

  GroupFinding(String check, String text, Throwable cause) {
    super(text, cause);
    this.check = check;
  }

  String check() {
    return check;
  }

  /** Returns the same finding with one more sentence. */
  GroupFinding withHint(String hint) {
    return new GroupFinding(check, getMessage() + ". " + hint, getCause());
  }

  /** Shows bytes as quoted text, or in hexadecimal if they are no text, and shortens any value. */
  static String show(Object value) {
    String text = value instanceof ByteString bytes ? text(bytes) : String.valueOf(value);
    return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "...";
  }

  /**
   * Shows two values that differ. Long ones are shown from shortly before their first difference.
   */
  static String showBoth(Object one, Object other) {
    String first = one instanceof ByteString bytes ? text(bytes) : String.valueOf(one);
    String second = other instanceof ByteString bytes ? text(bytes) : String.valueOf(other);
    int differs = Arrays.mismatch(first.toCharArray(), second.toCharArray());
    int from = differs < MAX_SHOWN / 2 ? 0 : differs - MAX_SHOWN / 4;
    String cut = from == 0 ? "" : "...";
    return cut + show(first.substring(from)) + " instead of " + cut + show(second.substring(from));
  }

  private static String text(ByteString bytes) {
    String text = bytes.toStringUtf8().replace("\n", "\\n");
    return bytes.isValidUtf8() && text.chars().noneMatch(Character::isISOControl)
        ? '"' + text + '"'
        : "0x" + HexFormat.of().formatHex(bytes.toByteArray());
  }
}
