/**
 * The file model of machines and containers.
 *
 * <p>Start with {@link FileLayer}, a set of files that {@link FileChange}s modify. A machine has
 * one, in {@link HostFiles}, for its volumes and bind sources. A container's files are a stack: its
 * root file system at the bottom, then the parts of the machine's files that its {@link MountTable}
 * selects. Image layers would go below the root file system.
 *
 * <p>Files are text in memory, without owners, modes, times or links. No real file is accessed.
 */
package dev.swarmsim.simulator.container.files;
