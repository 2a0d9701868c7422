/**
 * The file model of machines and containers.
 *
 * <p>Start with {@link FileLayer}, a set of files that {@link FileChange}s modify. A machine has
 * one, in {@link HostFiles}, for its volumes and bind sources. A container's files are a stack: its
 * root file system at the bottom, then the parts of the machine's files that its {@link MountTable}
 * selects. The root file system starts as a copy of the image's files.
 *
 * <p>Files are {@link dev.swarmsim.simulator.base.archive.FileContent} in memory, with a time, but
 * without owners or modes. Of a public image, only the names in {@link ImageFiles} are known. No
 * real file is accessed.
 */
package dev.swarmsim.simulator.container.files;
