package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.LocalImage;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Selects images (moby, daemon/images/images.go). */
public record ImageFilter(Filters filters) {
  private static final Pattern GLOB_TOKEN = Pattern.compile("(?s)\\[[^]\\[]++]|\\\\?.");

  public ImageFilter {
    filters.allowKeys("before", "dangling", "label", "reference", "since");
    filters.allowBooleans("dangling");
  }

  /** Returns the matching images, each with its matching tags only. */
  List<LocalImage> select(List<LocalImage> images, Function<String, ImageInfo> find) {
    long before =
        filters.get("before").stream()
            .map(find)
            .mapToLong(ImageInfo::createdAtNanos)
            .min()
            .orElse(Long.MAX_VALUE);
    long since =
        filters.get("since").stream()
            .map(find)
            .mapToLong(ImageInfo::createdAtNanos)
            .max()
            .orElse(Long.MIN_VALUE);
    return images.stream()
        .filter(image ->
            since < image.info().createdAtNanos() && image.info().createdAtNanos() < before)
        .filter(image -> filters.matchesBoolean("dangling", image.info().tags().isEmpty()))
        .filter(image ->
            filters.matchesLabels("label", image.image().config().process().getLabelsMap()))
        .map(image ->
            new LocalImage(
                withMatchingTags(image.info()),
                image.image(),
                image.parentId(),
                image.intermediate()))
        .filter(image -> !filters.has("reference") || !image.info().tags().isEmpty())
        .toList();
  }

  private ImageInfo withMatchingTags(ImageInfo image) {
    List<String> tags =
        image.tags().stream()
            .filter(tag -> filters.matches("reference", glob -> matchesGlob(tag, glob)))
            .toList();
    return new ImageInfo(
        image.id(),
        tags,
        image.digests(),
        image.createdAtNanos(),
        image.sizeBytes(),
        image.containers());
  }

  /** Matches as Go's {@code path.Match} does, with and without the tag. */
  private static boolean matchesGlob(String tag, String glob) {
    String expression =
        GLOB_TOKEN
            .matcher(glob)
            .results()
            .map(token -> translate(token.group()))
            .collect(Collectors.joining("", "^", "$"));
    GoRegexp pattern =
        Filters.compile(expression)
            .orElseThrow(() -> DaemonErrors.unclassified("syntax error in pattern"));
    return pattern.occursIn(tag) || pattern.occursIn(ImageName.of(tag).repository());
  }

  private static String translate(String token) {
    return switch (token) {
      case "*" -> "[^/]*";
      case "?" -> "[^/]";
      case "[", "\\" -> throw DaemonErrors.unclassified("syntax error in pattern");
      default ->
          token.startsWith("[")
              ? token
              : GoRegexp.quote(token.substring(token.startsWith("\\") ? 1 : 0));
    };
  }
}
