package dev.swarmsim.cli.text;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes I/O errors, because many exception messages contain only the path. */
public final class IoErrorText {
  private IoErrorText() {}

  /** Returns the reason for an I/O error. */
  public static String of(IOException failed) {
    return switch (failed) {
      case AccessDeniedException denied -> "permission denied";
      case NoSuchFileException missing -> "no such file or directory";
      case FileAlreadyExistsException taken -> "a file with that name already exists";
      case FileSystemException other when other.getReason() != null -> other.getReason();
      default -> failed.getMessage();
    };
  }
}
