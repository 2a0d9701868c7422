package dev.swarmsim.cli.testing.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.swarmsim.sweep.Program;
import dev.swarmsim.sweep.SweepException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs shell scripts as trials, in the repository {@code shop} with a remote beside it. */
class WorkingDirectoryTest {
  private static final String COMMIT = "echo $$ >>version; git commit -qam next; ";
  private static final String LISTING =
      "find . -type f -exec cksum {} + | sort; find . -perm -100 | sort; find . -type l | sort";

  @TempDir private Path home;
  @TempDir private Path out;
  private final Map<String, String> variables = new HashMap<>();
  private List<String> command = List.of();
  private WorkingDirectory working;
  private List<String> notes;

  @BeforeEach
  void createRepository() throws Exception {
    home = home.toRealPath();
    variables.putAll(Map.of("PATH", System.getenv("PATH"), "HOME", home.toString()));
    asUser(
        """
        printf '[user]\\nname=t\\nemail=t@t\\n[init]\\ndefaultBranch=main\\n' >.gitconfig
        git config --global protocol.file.allow always
        git init -q --bare remote.git; git clone -q remote.git shop; cd shop
        mkdir src; echo a >src/a; echo 1 >version; touch -t 200001010000 src/a version
        git add -A; git commit -qm first; git push -q origin main
        """);
  }

  @Test
  void relativePathsAndLinksToTheUsersKubeconfigLeadToTheRuns() throws Exception {
    asUser(
        """
        mkdir .kube; echo production >.kube/config; ln -s "$HOME/.kube/config" shop/linked
        echo production >shop/own.yaml
        """);
    variables.put("KUBECONFIG", home.resolve("shop/own.yaml").toString());
    command = List.of("deploy", "../.kube/config");
    open("shop");
    String compare = "for f in linked own.yaml ../.kube/config; do cmp $f $KUBECONFIG; done";

    // The second trial gets the copy of the first.
    assertEquals("", trial(compare));
    assertEquals("", trial(compare));
    assertEquals("production", asUser("cat shop/linked"));
  }

  private String asUser(String script) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("sh", "-ec", script).directory(home.toFile());
    builder.environment().clear();
    builder.environment().putAll(variables);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.strip();
  }

  private void open(String directory, String... options) throws IOException {
    working =
        CommandLine.populateCommand(new CopyOptions(), options)
            .open(home.resolve(directory), command, variables, out, 1);
  }

  /** Returns the output of a script, which must succeed. */
  private String trial(String script) throws IOException, InterruptedException {
    var program =
        new ExternalProgram(
            List.of("sh", "-ec", script), new ProgramEnvironment(variables, List.of()), working);
    Path run = Files.createTempDirectory(out, "swarmsim-trial-");
    var address =
        new Program.Address(
            Optional.empty(), Optional.empty(), Files.createDirectory(run.resolve("tmp")));
    var output = new StringWriter();
    program.beforeRun(run, () -> false);
    Program.Running running = program.start(address, output::write);
    while (running.exitCode().isEmpty()) {
      // The subject is a real process.
      LockSupport.parkNanos(2_000_000);
    }
    running.kill(() -> {});
    try {
      program.afterRun(run);
    } catch (WorkingDirectory.IncompleteCopyException incomplete) {
      working.addMissed();
      return trial(script);
    }
    notes = program.notes();
    assertEquals(OptionalInt.of(0), running.exitCode(), output.toString());
    return output.toString().strip();
  }

  /** Runs a script in two trials, the second of which reuses the copy. */
  private void assertHarmless(String script) throws IOException, InterruptedException {
    String before = asUser(LISTING);
    trial(script);
    trial(script);
    assertEquals(before, asUser(LISTING));
  }

  private void assertNote(String text) {
    assertTrue(notes.toString().contains(text), notes.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm -rf src .git",
        "cp -p src/a version",
        "mv src other; mv version src; mkdir -p version/new",
        "chmod +x version; mkdir -p new/a; chmod 0 new src",
        "rm -r src; ln -s $HOME/shop/src src",
        "cd ..; rm -rf shop remote.git",
        COMMIT + "git gc -q"
      })
  void nextTrialSeesNoChange(String script) throws Exception {
    open("shop");
    String fresh = trial(LISTING);

    assertHarmless(script);

    assertEquals(fresh, trial("git diff-index --quiet HEAD; " + LISTING));
  }

  @Test
  void copyIsReusedUnlessAnotherRunHasIt() throws Exception {
    open("shop");
    String inode = trial("ls -i version");
    assertEquals(inode, trial("ls -i version"));

    working.acquire(Files.createDirectory(out.resolve("other")).toRealPath(), () -> false);

    assertNotEquals(inode, trial("ls -i version"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ln -s $HOME/shop/version shop/link",
        "ln -s $HOME/shop/missing shop/link",
        "ln -s $HOME/shop alias; ln -s ../alias/version shop/link",
        "mkdir other; ln -s ../shop/version other/back; ln -s ../other/back shop/link",
        "ln -s $HOME shop/up; ln -s up/shop/version shop/link; ln -s loop shop/loop"
      })
  void linkIntoTheProjectLeadsIntoTheCopy(String links) throws Exception {
    asUser(links);
    open("shop");
    assertHarmless("echo changed >link; grep -qs changed version missing");
  }

  @Test
  void linkFromASharedDirectoryLeadsIntoTheCopy() throws Exception {
    asUser("mkdir -p shop/modules/@shop; ln -s ../../src shop/modules/@shop/lib");
    open("shop", "--share", "modules");
    assertHarmless("rm modules/@shop/lib/a; test ! -e src/a");
  }

  @Test
  void absolutePathInAnArgumentOrVariableLeadsIntoTheCopy() throws Exception {
    asUser("ln -s shop alias");
    variables.putAll(Map.of("PWD", home + "/alias/src", "WORKSPACE", home + "/alias"));
    open("shop/src");
    assertHarmless("rm $WORKSPACE/version " + home + "/shop/src/a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "tree", "shop/lib", "apart"})
  void worktreesAndSubmodulesBelongToTheCopy(String directory) throws Exception {
    asUser(
        """
        git clone -q --separate-git-dir store remote.git apart; git -C apart config core.worktree $HOME/apart
        cd shop; git worktree add -q ../tree; git submodule -q add $HOME/remote.git lib
        """);
    open(directory);
    assertHarmless(
        COMMIT + "git tag once; git push -q origin HEAD; git rm -qr src; git worktree repair");
  }

  @ParameterizedTest
  @ValueSource(strings = {"../shop", "../shop/.git"})
  void sharedRepositoryGetsNoCommit(String shared) throws Exception {
    asUser("git -C shop worktree add -q ../tree");
    open("tree", "--share", shared);
    assertHarmless(COMMIT + "git tag once; git gc -q --prune=now; git show -s HEAD^");
  }

  @Test
  void repositoryAroundTheProjectOrTheTrialIsNotFound() throws Exception {
    out = home.resolve("shop");
    open("shop/src", "--project", ".");
    assertEquals("none", trial("git tag a 2>/dev/null || echo none"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "git push -q",
        "git -C . push -q --no-verify file://$HOME/remote.git HEAD",
        "git remote set-url --push origin $HOME/remote.git; git push -q",
        "git subtree push -q --prefix src origin part; git push -q",
        "cd $TMPDIR; git clone -q $HOME/remote.git; cd remote; " + COMMIT + "git push -q"
      })
  void pushIsSeenOnlyByItsOwnTrial(String push) throws Exception {
    open("shop");
    assertHarmless(COMMIT + push + "; git ls-remote origin | grep $(git rev-parse HEAD)");
    assertNote("stand-in");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "! env -i $(git --exec-path)/git push -q",
        "git remote set-url --push origin $HOME/remote.git; $(git --exec-path)/git push 2>&1 | grep"
            + " 'the sweep has blocked'"
      })
  void pushThatCannotBeDivertedFails(String push) throws Exception {
    open("shop");
    assertHarmless(COMMIT + push);
  }

  @Test
  void standInBeginsAsTheServerIs() throws Exception {
    asUser(
        """
        git -C remote.git branch unfetched main; cd shop; git tag unpushed
        git config --global protocol.ext.allow always
        git remote set-url origin "ext::git %s $HOME/remote.git"
        """);
    open("shop");

    assertEquals(
        "refs/heads/main refs/heads/new refs/heads/unfetched",
        trial("git push -q origin HEAD:new; git ls-remote --refs origin | cut -f2 | xargs"));
  }

  @Test
  void unreadableRemoteAcceptsAPushButNoFetch() throws Exception {
    asUser("git -C shop remote set-url origin unknown://shop");
    open("shop");
    assertHarmless(COMMIT + "git push -q; ! git fetch -q");
  }

  @Test
  void sharedDirectoryStaysIgnored() throws Exception {
    asUser("cd shop; mkdir modules; echo modules/ >>.git/info/exclude");
    open("shop", "--share", "modules");
    assertEquals("", trial("git status --porcelain"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cd ../ops; git tag once; " + COMMIT + "git push -q",
        "test ! -s ../state; echo done >../state",
        "rm ../ops/src/a ../state",
        "mv ../ops here; rm here/version",
        "rm link/a"
      })
  void neighbourThatTheProgramUsesIsCopied(String script) throws Exception {
    assumeTrue(Placeholders.workIn(out), "the file system records no access");
    asUser("git clone -q remote.git ops; touch state; ln -s ../ops/src shop/link");
    open("shop");
    assertHarmless(script);
  }

  @ParameterizedTest
  @ValueSource(strings = {"../ops", "../*", ".. -maxdepth 1"})
  void searchBesideTheProjectSucceedsByTheLastRunWithoutFaults(String start) throws Exception {
    assumeTrue(Placeholders.workIn(out), "the file system records no access");
    asUser("mkdir ops; echo found | tee hook >ops/hook");
    open("shop");
    // This bypasses the wrapper, as the walk of a library does.
    String search = "command -p find " + start + " -type f -name hook -exec cat {} +";

    trial(search);
    trial(search);

    assertEquals(asUser("cd shop; " + search), trial(search));
  }

  @ParameterizedTest
  @ValueSource(strings = {"../ops", "src", "link"})
  void findEntersTheSameStartingPointsAsInTheOriginal(String start) throws Exception {
    asUser("mkdir ops; touch ops/a; ln -s src shop/link");
    open("shop", "--share", "src");
    String search = "find " + start + " -type f";
    assertEquals(asUser("cd shop; " + search), trial(search));
  }

  @Test
  void listingShowsNeighboursWithTheirTrueType() throws Exception {
    assumeTrue(Placeholders.workIn(out), "the file system records no access");
    open("shop");
    assertEquals("../remote.git", trial("find .. -maxdepth 1 -type d -name 'remote*'"));
  }

  @Test
  void searchInAllParentsCopiesNothingAndGetsANote() throws Exception {
    open("shop");
    String search = "cd ..; ls; ".repeat(home.getNameCount() + 1);

    assertHarmless(search);
    assertHarmless(search);

    assertEquals("Copied for each trial: " + home + "/shop", notes.getFirst());
    assertNote("give a --project");
  }

  @Test
  void sharedParentLinksTheNeighboursButNotTheProject() throws Exception {
    open("shop", "--share", "..");
    assertHarmless("ls ..; test -L ../remote.git -a -f ../remote.git/HEAD; rm ../shop/version");
  }

  @Test
  void unusedNeighbourIsNotCopied() throws Exception {
    asUser("mkdir ops src; ln -s ../ops shop/link; echo 'ls ../src # not ../../ops' >shop/src/a");
    command = List.of("src/a");
    open("shop");

    assertHarmless("git status");
    assertHarmless("find .");

    assertEquals(List.of("Copied for each trial: " + home + "/shop"), notes.subList(0, 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"find ../ops", "cd $(dirname $0)/../../ops", "cat $HERE/../../ops/hook"})
  void neighbourThatAScriptNamesIsCopiedFromTheStart(String script) throws Exception {
    asUser("mkdir ops; touch ops/hook");
    Files.writeString(home.resolve("shop/src/deploy"), script);
    command = List.of("sh", "src/deploy");
    open("shop");

    assertEquals("../ops/hook", trial("command -p find ../ops -type f"));
  }

  @Test
  void changedFileOutsideTheCopyIsNamed() throws Exception {
    asUser("mkdir ops var; echo touch $HOME/done '$MARKS/a' >shop/deploy");
    variables.put("MARKS", home + "/var");
    command = List.of("./deploy", "--state=" + home + "/state");
    open("shop", "--share", "../ops");

    trial("sh deploy; touch $MARKS/../state ../ops/new");

    assertNote("failure: %1$s/done, %1$s/ops/new, %1$s/state, %1$s/var/a".formatted(home));
  }

  @Test
  void commitByAnAbsolutePathBesideTheProjectIsNamed() throws Exception {
    asUser("git clone -q remote.git ops");
    open("shop");
    trial("cd $HOME/ops; " + COMMIT);
    assertNote("reads or writes them: " + home + "/ops/.git/refs/heads/main");
  }

  @Test
  void changeThatTheProgramMayNeverSeeIsNoWarning() throws Exception {
    asUser("mkdir -p work/app");
    open("work/app");
    asUser("touch work/editor.log");

    trial("true");

    assertNote("only if your program reads or writes them: " + home + "/work/editor.log");
    assertFalse(notes.toString().contains("failure"), notes.toString());
  }

  @Test
  void editOfTheSweptScriptIsAWarning() throws Exception {
    command = List.of("sh", "src/a");
    open("shop");
    asUser("echo true >shop/src/a");

    trial("true");

    assertNote("failure: " + home + "/shop/src/a");
  }

  @Test
  void sharedPathsAndTheirChangesAreNamed() throws Exception {
    asUser("touch state; ln -s $HOME/state shop/link");
    open("shop", "--share", "src");

    trial("echo changed >link; mv src/a src/b");

    assertNote("%1$s/shop/src, %1$s/state,".formatted(home));
    assertNote("failure: %1$s/shop/src/a, %1$s/shop/src/b, %1$s/state".formatted(home));
  }

  @Test
  void changeInPlaceIsNamed() throws Exception {
    open("shop", "--in-place");
    trial("rm version");
    assertNote("failure: " + home + "/shop/version");
  }

  @Test
  void projectPastTheLimitIsRefusedWithItsLargestPart() throws Exception {
    try (var sparse = new RandomAccessFile(home.resolve("shop/src/large").toFile(), "rw")) {
      sparse.setLength(ProjectFiles.MAX_BYTES);
    }

    String message = assertThrows(SweepException.class, () -> open("shop")).getMessage();

    assertTrue(message.contains("--share " + home + "/shop/src,"), message);
    open("shop", "--share", "src");
    assertEquals("a", trial("cat src/a"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--share=missing",
        "--share=.",
        "--share=.git/refs",
        "--project=src",
        "--project=/"
      })
  void optionThatCannotWorkIsRefused(String option) {
    assertThrows(SweepException.class, () -> open("shop", option));
  }
}
