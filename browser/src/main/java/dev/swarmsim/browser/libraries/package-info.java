/**
 * Adapts the simulator's libraries to TeaVM.
 *
 * <p>{@link ProtobufPatches}, {@link PicocliPatches}, {@link CompressPatches} and {@link
 * FilePatches} remove what a browser lacks, and {@link AccessorGenerator} replaces protobuf's
 * reflection. {@link ReflectedMembers}, {@link EmbeddedResources} and {@link OmittedServices}
 * select what is compiled in. {@link PortableMath} makes random delays equal in all browsers.
 */
package dev.swarmsim.browser.libraries;
