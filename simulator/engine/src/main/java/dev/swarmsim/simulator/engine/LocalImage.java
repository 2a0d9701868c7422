package dev.swarmsim.simulator.engine;

import dev.swarmsim.simulator.engine.image.Image;

/**
 * An image on a node, with its content.
 *
 * @param parentId the image from which this node built it; empty if it came from elsewhere
 * @param intermediate whether it has no name and is the parent of another image
 */
public record LocalImage(ImageInfo info, Image image, String parentId, boolean intermediate) {}
