/**
 * What an image is: an {@link Image} has an {@link ImageConfig}, {@link Layer}s and a history.
 *
 * <p>These are immutable values. Their JSON is in {@code json}, well-known images are in {@code
 * catalog}, and which node has an image is in {@code container}.
 */
package dev.swarmsim.simulator.engine.image;
