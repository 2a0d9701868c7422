package dev.swarmsim.simulator.engine;

import java.util.Locale;
import java.util.regex.Pattern;

/** Validates image references (distribution/reference). */
public final class ImageNameValidator {
  private static final Pattern NAME =
      Pattern.compile(
          "([a-zA-Z0-9][a-zA-Z0-9.-]*(:[0-9]+)?/)?"
              + "[a-z0-9]+((\\.|_|__|-+)[a-z0-9]+)*(/[a-z0-9]+((\\.|_|__|-+)[a-z0-9]+)*)*"
              + "(:[\\w][\\w.-]{0,127})?(@[A-Za-z0-9+._-]+:[0-9a-fA-F]{32,})?");

  /** Repository, tag and digest together. */
  private static final int MAX_LENGTH = 512;

  private ImageNameValidator() {}

  /** Returns Docker's error message for a reference; empty if it is valid. */
  public static String errorMessage(String image) {
    if (image.length() > MAX_LENGTH) {
      return "repository name must not be more than 255 characters";
    }
    if (NAME.matcher(image).matches()) {
      return "";
    }
    String repository = repository(image);
    return repository.equals(repository.toLowerCase(Locale.ROOT))
        ? "invalid reference format"
        : "invalid reference format: repository name (%s) must be lowercase".formatted(repository);
  }

  /** Returns the repository path, without registry and tag. */
  private static String repository(String image) {
    int slash = image.indexOf('/');
    String first = image.substring(0, Math.max(slash, 0));
    boolean registry = first.matches(".*[.:A-Z].*") || first.equals("localhost");
    String rest = (registry ? image.substring(slash + 1) : image).replaceFirst(":.*", "");
    return registry || slash >= 0 ? rest : "library/" + rest;
  }
}
