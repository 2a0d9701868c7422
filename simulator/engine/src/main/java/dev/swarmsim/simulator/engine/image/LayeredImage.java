package dev.swarmsim.simulator.engine.image;

import dev.swarmsim.simulator.base.archive.FileContent;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An image that was built, committed, loaded or imported. Its id is the digest of its document. */
public final class LayeredImage implements Image {
  private final String id;
  private final String document;
  private final ImageConfig config;
  private final List<Layer> layers;
  private final List<HistoryEntry> history;
  private SortedMap<String, String> files;

  public LayeredImage(
      String document, ImageConfig config, List<Layer> layers, List<HistoryEntry> history) {
    this.id = FileContent.digest(document);
    this.document = document;
    this.config = config;
    this.layers = List.copyOf(layers);
    this.history = List.copyOf(history);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public ImageConfig config() {
    return config;
  }

  @Override
  public List<Layer> layers() {
    return layers;
  }

  @Override
  public List<HistoryEntry> history() {
    return history;
  }

  @Override
  public String document() {
    return document;
  }

  @Override
  public SortedMap<String, String> files() {
    if (files == null) {
      files = Collections.unmodifiableSortedMap(Layer.flatten(layers));
    }
    return files;
  }

  @Override
  public Optional<String> origin() {
    return layers.reversed().stream().flatMap(layer -> layer.origin().stream()).findFirst();
  }

  @Override
  public boolean isPublic() {
    return false;
  }
}
