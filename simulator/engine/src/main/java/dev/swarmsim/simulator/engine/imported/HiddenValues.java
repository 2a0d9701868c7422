package dev.swarmsim.simulator.engine.imported;

import com.google.protobuf.ByteString;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.base.text.SecretRules;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Replaces private values with placeholders such as {@code hidden:1a2b3c4d}: 32 bits of an
 * HMAC-SHA256 of the value, its name and its object's id.
 *
 * <p>With the key, a guess can be tested. That is how an unchanged value is recognized, and it is
 * also how a weak password can be found.
 *
 * @param key the HMAC key; empty if nothing is hidden or the key was discarded
 */
public record HiddenValues(String key) {
  /** No key. */
  public static final HiddenValues NONE = new HiddenValues("");

  /**
   * The swarm label in which a simulated copy shows the key, so that it can be imported in turn.
   */
  public static final String KEY_LABEL = "swarmsim.hash-key";

  /** The end of the note that counts the hidden values. */
  public static final String NOTE_ENDING = " (--with-values keeps them)";

  /** Colons occur in the names of .NET settings; "==" is more likely the end of Base64. */
  private static final Pattern NAMED_VARIABLE =
      Pattern.compile("[\\w.\\[\\]-]*+(?:=|\\z|:[\\w.:-]++=[^=])");

  static final Pattern PLACEHOLDER = Pattern.compile("hidden:[0-9a-f]{8}");
  private static final String ALGORITHM = "HmacSHA256";

  /** Returns a placeholder that has a number in place of the hash. */
  public static String numbered(int number) {
    return "hidden:%08d".formatted(number);
  }

  /** Returns whether a text is a placeholder. */
  public static boolean isHidden(String text) {
    return PLACEHOLDER.matcher(text).matches();
  }

  /**
   * Returns whether an environment entry is {@code NAME} or {@code NAME=VALUE}. Docker also accepts
   * a mistyped {@code NAME: VALUE}, which is private as a whole.
   */
  public static boolean isNamedVariable(String entry) {
    return NAMED_VARIABLE.matcher(entry).lookingAt();
  }

  /** Returns whether a value can be compared with a placeholder. */
  public boolean canCompare() {
    return !key.isEmpty();
  }

  /** Returns a capture without private values, with this key and a note that counts them. */
  public SwarmCapture hide(SwarmCapture capture) {
    var hidden = new EnumMap<PrivateFields.Kind, Set<String>>(PrivateFields.Kind.class);
    Function<String, PrivateFields> of =
        owner ->
            new PrivateFields((kind, name, value) -> {
              if (isHidden(value.toStringUtf8())) {
                return Optional.empty();
              }
              String placeholder = placeholder(owner, name, value);
              hidden.computeIfAbsent(kind, _ -> new HashSet<>()).add(placeholder);
              return Optional.of(placeholder);
            });
    StoreSnapshot.Builder all = capture.objects().toBuilder();
    all.getClustersBuilder(0).getSpecBuilder().clearExternalCas();
    all.getClustersBuilderList().forEach(cluster -> of.apply(cluster.getId()).replaceIn(cluster));
    all.getNetworksBuilderList().forEach(network -> of.apply(network.getId()).replaceIn(network));
    all.getSecretsBuilderList()
        .forEach(secret -> of.apply(secret.getId()).replaceIn(secret.getSpecBuilder().clearData()));
    all.getConfigsBuilderList().forEach(config -> of.apply(config.getId()).replaceIn(config));
    all.getServicesBuilderList().forEach(service -> of.apply(service.getId()).replaceIn(service));
    var specs = new HashMap<Map.Entry<String, TaskSpec>, TaskSpec>();
    for (Task.Builder task : all.getTasksBuilderList()) {
      task.setSpec(
          specs.computeIfAbsent(
              Map.entry(task.getServiceId(), task.getSpec()),
              first -> {
                TaskSpec.Builder spec = first.getValue().toBuilder();
                of.apply(first.getKey()).replaceIn(spec);
                return spec.build();
              }));
      task.getStatusBuilder().setErr(harmless(task.getStatus().getErr()));
    }
    var notes = new ArrayList<>(capture.notes());
    if (!hidden.isEmpty()) {
      notes.addFirst(
          hidden.entrySet().stream()
              .map(kind ->
                  kind.getValue().size()
                      + " "
                      + kind.getKey().noun
                      + (kind.getValue().size() == 1 ? "" : "s"))
              .collect(Collectors.joining(", ", "left out: ", NOTE_ENDING)));
    }
    return new SwarmCapture(
        all.build(), capture.capturedNanos(), hidden.isEmpty() ? capture.hidden() : this, notes);
  }

  private static String harmless(String error) {
    if (SecretRules.PUBLIC_TASK_ERROR.matcher(error).matches()) {
      return error;
    }
    String start = "starting container failed: ";
    return (error.startsWith(start) ? start : "") + "message left out by swarmsim import";
  }

  /** Returns the placeholder of a text, which is the same wherever its owner and its name are. */
  public String placeholder(String owner, String name, String value) {
    return placeholder(owner, name, ByteString.copyFromUtf8(value));
  }

  String placeholder(String ownerId, String name, ByteString value) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM));
      mac.update((ownerId + "\0" + name + "\0").getBytes(StandardCharsets.UTF_8));
      return "hidden:" + HexFormat.of().formatHex(mac.doFinal(value.toByteArray()), 0, 4);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
