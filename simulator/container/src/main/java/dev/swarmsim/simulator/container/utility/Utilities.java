package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.files.ImageFiles;
import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.container.shell.SystemView;
import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.Map;
import java.util.function.ToIntFunction;

/** The table of the programs that both machines and containers have. */
public final class Utilities {
  /** The programs by name. */
  public static final Map<String, MachineProgram> ALL =
      Map.ofEntries(
          instant("awk", Awk::run),
          instant("base64", Printing::base64),
          instant("basename", Printing::basename),
          instant("cat", FileUtilities::cat),
          instant("chmod", FileUtilities::changeAttributes),
          instant("chown", FileUtilities::changeAttributes),
          instant("clear", Printing::clear),
          instant("cp", call -> Copy.run(call, false)),
          instant("cut", TextFilters::cut),
          instant("date", Dates::date),
          instant("dirname", Printing::dirname),
          instant("echo", Printing::echo),
          instant("egrep", Launchers::egrep),
          instant("env", Launchers::env),
          instant("envsubst", Printing::envsubst),
          instant("find", Find::run),
          instant("grep", Grep::run),
          instant("head", call -> TextFilters.end(call, true)),
          instant("hostname", SystemUtilities::hostname),
          instant("id", SystemUtilities::id),
          instant("ip", SystemUtilities::ip),
          instant("less", FileUtilities::cat),
          instant("ls", Listing::run),
          instant("mkdir", FileUtilities::mkdir),
          instant("mktemp", FileUtilities::mktemp),
          instant("more", FileUtilities::cat),
          instant("mount", SystemUtilities::mount),
          instant("mv", call -> Copy.run(call, true)),
          instant("printenv", Printing::printenv),
          instant("printf", PrintfUtility::run),
          instant("ps", SystemUtilities::ps),
          instant("pwd", SystemUtilities::pwd),
          instant("rm", FileUtilities::remove),
          instant("sed", Sed::run),
          instant("seq", Printing::seq),
          instant("sort", Sort::run),
          instant("tail", call -> TextFilters.end(call, false)),
          instant("tar", TarUtility::run),
          instant("tee", FileUtilities::tee),
          instant("timeout", Launchers::timeout),
          instant("touch", FileUtilities::touch),
          instant("tr", Tr::run),
          instant("uniq", TextFilters::uniq),
          instant("wc", TextFilters::wc),
          instant("whoami", SystemUtilities::whoami),
          instant("xargs", Launchers::xargs),
          Map.entry("watch", Launchers::watch));

  /** What {@code clear} prints, as for any terminal. */
  public static final String CLEAR = "\033[H\033[2J";

  /** A system of which only these programs and the usual directories are known. */
  public static final SystemView ANY_IMAGE =
      new SystemView() {
        @Override
        public Map<String, MachineProgram> programs() {
          return ALL;
        }

        @Override
        public Toolset toolset() {
          return Toolset.UNKNOWN;
        }

        @Override
        public ImageFiles imageFiles() {
          return ImageFiles.of("", false);
        }
      };

  private Utilities() {}

  /** Returns whether a name or path is a simulated executable, which can run without a shell. */
  public static boolean isProgram(String word) {
    return Shell.isProgram(word, ALL);
  }

  private static Map.Entry<String, MachineProgram> instant(
      String name, ToIntFunction<ProgramCall> run) {
    return Map.entry(name, MachineProgram.instant(run));
  }
}
