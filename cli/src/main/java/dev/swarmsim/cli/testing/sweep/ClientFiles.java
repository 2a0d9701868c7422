package dev.swarmsim.cli.testing.sweep;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user's files with which kubectl, Helm and docker find a real cluster, and the place of each
 * in a {@link TrialHome}.
 */
final class ClientFiles {
  static final String KUBE = ".kube";
  static final String DOCKER = ".docker";

  private static final String SEPARATORS = "\\s\"'`=,:;<>|&(){}";

  /** As the user spells them, and as they really are. An entry comes before its directory. */
  private final SortedMap<Path, Path> places = new TreeMap<>(Comparator.reverseOrder());

  /** A word with a slash. Only the name of the user's home may have a separator. */
  private final Pattern pathInText;

  /** Finds the files by the user's variables. */
  ClientFiles(Map<String, String> user) {
    Path home = TrialHome.ofUser(user);
    pathInText =
        Pattern.compile(
            "(?<![^%1$s])(?:%2$s|[^%1$s/]*+)/(?!/)[^%1$s]*+"
                .formatted(SEPARATORS, Pattern.quote(home.toString())));

    Path kubeconfig = Path.of(KUBE, "config");
    add(home.resolve(KUBE), Path.of(KUBE));
    add(home.resolve(kubeconfig), kubeconfig);
    add(home.resolve(DOCKER), Path.of(DOCKER));
    for (String file : user.getOrDefault("KUBECONFIG", "").split(File.pathSeparator, -1)) {
      if (Files.isRegularFile(Path.of(file))) {
        add(Path.of(file).toAbsolutePath(), kubeconfig);
      }
    }
  }

  private void add(Path original, Path place) {
    places.put(original, place);
    places.put(FileSnapshot.realPath(original), place);
  }

  /** Returns the place, relative to a home directory, that stands for a real path. */
  Optional<Path> placeOf(Path real) {
    for (Map.Entry<Path, Path> place : places.entrySet()) {
      if (real.startsWith(place.getKey())) {
        return Optional.of(place.getValue().resolve(place.getKey().relativize(real)));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns an argument or a variable in which these files are those in a run's home. The user's
   * shell has expanded {@code ~/.kube/config} and {@code $KUBECONFIG} before the sweep.
   *
   * @param directory where a relative path begins
   */
  String redirect(String text, Path directory, Path home) {
    String redirected = text;
    for (Map.Entry<Path, Path> place : places.entrySet()) {
      redirected =
          redirected.replaceAll(
              "(?<![\\w.-])" + Pattern.quote(place.getKey().toString()) + "(?![\\w.-])",
              Matcher.quoteReplacement(home.resolve(place.getValue()).toString()));
    }

    // Any other path may reach them through a link.
    return pathInText
        .matcher(redirected)
        .replaceAll(found -> {
          Optional<Path> place = placeOfWord(directory, found.group());
          return Matcher.quoteReplacement(
              place.isPresent() ? home.resolve(place.get()).toString() : found.group());
        });
  }

  private Optional<Path> placeOfWord(Path directory, String word) {
    try {
      Path path = directory.resolve(word);
      return Files.exists(path) ? placeOf(FileSnapshot.realPath(path)) : Optional.empty();
    } catch (InvalidPathException noPath) {
      return Optional.empty();
    }
  }
}
