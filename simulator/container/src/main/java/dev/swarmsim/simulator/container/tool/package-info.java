/**
 * The network tools of the small shell, and what all its programs share: options, escapes and
 * regular expressions.
 *
 * <p>{@link NetworkTools} lists the tools. A network tool is a chain of {@link ToolStep}s, each
 * computed from the {@link ContainerNetwork} at its time. Output and exit codes are those of
 * BusyBox, curl 7.88, BIND's dig and glibc's getent, whatever the image.
 */
package dev.swarmsim.simulator.container.tool;
