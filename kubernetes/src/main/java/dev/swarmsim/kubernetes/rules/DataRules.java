package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rules of config maps and secrets. */
record DataRules(ApiKind kind) implements KindRules {
  private static final int MAX_BYTES = 1 << 20;

  @Override
  public Tree defaults(Tree object) {
    if (kind == ApiKind.CONFIG_MAP) {
      return object;
    }
    Tree encoded =
        object
            .tree("stringData")
            .mapValues((_, text) ->
                Base64.getEncoder()
                    .encodeToString(text.toString().getBytes(StandardCharsets.UTF_8)));
    return object
        .withDefault("type", "Opaque")
        .without("stringData")
        .put("data", object.tree("data").putAll(encoded));
  }

  @Override
  public void validate(Part whole, Tree old, Context context) {
    Tree object = whole.tree();
    FieldErrors errors = whole.errors();
    whole.immutable(old, "type");
    Stream.of("immutable", "data", "binaryData")
        .forEach(field ->
            whole
                .at(field)
                .forbiddenIf(
                    old.flag("immutable") && whole.changes(field, old),
                    "field is immutable when `immutable` is set"));
    long bytes = 0;
    for (String field : List.of("data", "binaryData")) {
      Tree data = object.tree(field);
      for (String key : data.keys()) {
        Part entry = whole.at(field).key(key).showing(key);
        entry.matches(NameRules::configKey);
        entry.invalidIf(
            field.equals("data") && object.tree("binaryData").get(key) != null,
            "duplicate of key present in binaryData");
        bytes +=
            data.value(key).length()
                * (kind == ApiKind.CONFIG_MAP && field.equals("data") ? 4L : 3L)
                / 4;
      }
    }
    if (bytes > MAX_BYTES) {
      errors.tooLong(kind == ApiKind.SECRET ? "data" : "[]", MAX_BYTES);
    }
    if (object.text("type").equals("kubernetes.io/service-account-token")) {
      whole.at("metadata.annotations").key("kubernetes.io/service-account.name").required();
    }
    List<String> required =
        switch (object.text("type")) {
          case "kubernetes.io/tls" -> List.of("tls.crt", "tls.key");
          case "kubernetes.io/dockercfg" -> List.of(".dockercfg");
          case "kubernetes.io/dockerconfigjson" -> List.of(".dockerconfigjson");
          case "kubernetes.io/ssh-auth" -> List.of("ssh-privatekey");
          case "kubernetes.io/basic-auth" ->
              object.has("data.username") || object.has("data.password")
                  ? List.of()
                  : List.of("username", "password");
          default -> List.of();
        };
    for (String key : required) {
      if (object.tree("data").get(key) == null) {
        errors.required("data[" + key + "]", "");
      } else if (key.startsWith(".docker") && !hasBraces(decoded(object, key).strip())) {
        errors.invalid("data[" + key + "]", "<secret contents redacted>", "must be a JSON object");
      }
    }
  }

  /** Stands in for parsing a registry login, which Kubernetes requires to be valid JSON. */
  private static boolean hasBraces(String text) {
    return text.startsWith("{") && text.endsWith("}");
  }

  private static String decoded(Tree secret, String key) {
    return new String(
        Base64.getDecoder().decode(secret.tree("data").value(key)), StandardCharsets.ISO_8859_1);
  }

  @Override
  public List<String> advice(Part secret, Tree old) {
    if (!secret.at("type").is("kubernetes.io/tls")) {
      return List.of();
    }
    // Certificates are not parsed. Kubernetes also warns if the key does not match the certificate.
    Predicate<String> hasPem = key -> decoded(secret.tree(), key).contains("-----BEGIN ");
    return !hasPem.test("tls.crt")
        ? List.of("tls: failed to find any PEM data in certificate input")
        : hasPem.test("tls.key")
            ? List.of()
            : List.of("tls: failed to find any PEM data in key input");
  }
}
