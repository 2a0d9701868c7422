/**
 * Tests of the Java API's promise, which {@code api/README.md} describes. {@link
 * dev.swarmsim.api.SignatureReader} reads the signatures of compiled classes, {@link
 * dev.swarmsim.api.NextRelease} chooses those that a release promises, and {@link
 * dev.swarmsim.api.Compatibility} compares a promise with today's classes.
 */
package dev.swarmsim.api;
