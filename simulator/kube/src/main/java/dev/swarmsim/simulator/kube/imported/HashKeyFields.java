package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.engine.imported.HashKeys;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fields of a cluster file that name a hash key: the id of a stored one, or else the key. */
final class HashKeyFields {
  private static final String KEY = "hashKey";
  private static final String ID = "hashKeyId";
  private static final Pattern FIRST_ID = Pattern.compile("\n\"" + ID + "\": \"(\\w+)\"");

  /** The key is among the first fields. */
  private static final int MAX_HEAD_CHARACTERS = 1024;

  private HashKeyFields() {}

  static Tree of(HiddenValues key) {
    String id = HashKeys.idOf(key);
    return id.isEmpty() ? Tree.of(KEY, key.key()) : Tree.of(KEY, "", ID, id);
  }

  /** Returns {@link HiddenValues#NONE} if this machine lacks the key. */
  static HiddenValues read(Tree fields) {
    return fields.has(ID) ? HashKeys.find(fields.text(ID)) : new HiddenValues(fields.text(KEY));
  }

  /** Returns the id of the key of a file's private values; may be empty. */
  static String idIn(String text) {
    Matcher id = FIRST_ID.matcher(text).region(0, Math.min(text.length(), MAX_HEAD_CHARACTERS));
    return id.find() ? id.group(1) : "";
  }

  /** Returns whether a file has a key itself. */
  static boolean isIn(String text, HiddenValues key) {
    return key.canCompare() && text.contains("\"" + key.key() + "\"");
  }
}
