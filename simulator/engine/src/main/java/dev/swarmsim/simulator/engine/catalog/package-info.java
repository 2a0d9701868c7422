/**
 * Public images, which exist without a build or push. A {@link PublicImage} is derived from its
 * name: from the facts in {@link CatalogEntry} if it is well known, otherwise from defaults.
 *
 * <p>Nothing is downloaded, and the files of these images are unknown.
 */
package dev.swarmsim.simulator.engine.catalog;
