package dev.swarmsim.cli.raft;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.storage.LogDump;
import dev.swarmsim.raft.storage.ReadingDisk;
import dev.swarmsim.raft.storage.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Parameters;

/** Dumps a Raft member's write-ahead log and checks whether it can be recovered. */
@picocli.CommandLine.Command(
    header = "Dumps and checks a Raft member's write-ahead log.",
    description = {
      "Prints one line per record and snapshot: file, offset, size, integrity and content. The last"
          + " line shows what recovery would do: accept the log, truncate a torn tail, or reject"
          + " the log. The command only reads, so it is safe while the member is running.",
      "",
      "Exit code: 1 if recovery would reject the log."
    },
    footer = {
      "  swarmsim wal /var/lib/member1  the member's data directory",
      "  swarmsim wal /var/lib/member1/raft  or the log directory inside it"
    })
public final class WalCommand extends CliCommand {
  private static final String LOG_DIRECTORY = "raft";

  @Parameters(paramLabel = "DIR", description = "Data directory or log directory of a member.")
  private Path directory;

  private final CliContext context;

  public WalCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (!Files.isDirectory(directory)) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "no such directory \"%s\"; specify the member's data directory".formatted(directory));
    }
    try {
      boolean member = Files.isDirectory(directory.resolve(LOG_DIRECTORY));
      return show(new ReadingDisk(directory), member ? LOG_DIRECTORY : ".");
    } catch (DiskException unreadable) {
      throw new UserErrorException(
          ExitCode.USAGE,
          ("cannot read the log in \"%s\" (%s); check the permissions, or retry if the"
                  + " member is running")
              .formatted(directory, unreadable.getMessage()));
    }
  }

  private int show(ReadingDisk disk, String logPath) {
    Paint paint = paint(context);
    Verdict verdict = Verdict.of(disk, logPath);
    return switch (verdict) {
      case Verdict.Absent absent ->
          throw new UserErrorException(
              ExitCode.USAGE,
              ("no log in \"%s\" (no log-*.wal there or in its subdirectory \"%s\");"
                      + " specify the member's data directory")
                  .formatted(directory, LOG_DIRECTORY));
      case Verdict.Accepted accepted -> {
        printLog(disk, logPath);
        print(paint.good(accepted.text()));
        yield ExitCode.SUCCESS;
      }
      case Verdict.Refused rejected -> {
        printLog(disk, logPath);
        print(paint.bad(rejected.text()));
        yield ExitCode.CHECK_FAILED;
      }
    };
  }

  private void printLog(ReadingDisk disk, String logPath) {
    LogDump.render(disk, logPath).lines().forEach(this::print);
  }
}
