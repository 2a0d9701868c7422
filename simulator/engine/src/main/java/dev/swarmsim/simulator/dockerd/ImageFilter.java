package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.LocalImage;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Selects images (moby, daemon/images/images.go). */
public record ImageFilter(Filters filters) {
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
        .filter(
            image ->
                since < image.info().createdAtNanos() && image.info().createdAtNanos() < before)
        .filter(image -> filters.matchesBoolean("dangling", image.info().tags().isEmpty()))
        .filter(
            image ->
                filters.matchesLabels("label", image.image().config().process().getLabelsMap()))
        .map(
            image ->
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

  private static boolean matchesGlob(String tag, String glob) {
    String expression = Pattern.quote(glob).replace("*", "\\E[^/]*\\Q").replace("?", "\\E[^/]\\Q");
    return tag.matches(expression) || ImageName.of(tag).repository().matches(expression);
  }
}
