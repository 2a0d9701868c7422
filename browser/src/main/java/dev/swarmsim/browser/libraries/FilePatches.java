package dev.swarmsim.browser.libraries;

import dev.swarmsim.browser.compile.Cut;

/**
 * Removes the reading of files. A scenario that is parsed from a text has no directory, so it never
 * reads one.
 */
@Cut(
    type = "java.nio.file.Files",
    methods = {"readString", "readAllBytes", "newInputStream", "walk"},
    reason = "put the file under \"files:\" in the scenario")
final class FilePatches {
  private FilePatches() {}
}
