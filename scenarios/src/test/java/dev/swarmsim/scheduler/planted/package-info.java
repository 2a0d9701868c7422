/** Planted violations of the rules for cores, which the architecture tests must detect. */
package dev.swarmsim.scheduler.planted;
