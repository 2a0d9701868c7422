package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.List;

/**
 * The empty base of {@code FROM scratch}. It has its own class because its digest starts the JDK's
 * security providers, which most runs do not need.
 */
public final class Scratch {
  /** The image without layers and configuration. */
  public static final Image IMAGE = ImageDocuments.create(ImageConfig.EMPTY, List.of(), List.of());

  private Scratch() {}
}
