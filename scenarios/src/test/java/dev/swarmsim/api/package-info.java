/**
 * Tests of the Java API's promise, which {@code api/README.md} describes. {@link
 * dev.swarmsim.api.ReleaseSignatures} writes the signatures of a release, {@link
 * dev.swarmsim.api.SignatureReader} reads those of compiled classes, and {@link
 * dev.swarmsim.api.Compatibility} compares them.
 */
package dev.swarmsim.api;
