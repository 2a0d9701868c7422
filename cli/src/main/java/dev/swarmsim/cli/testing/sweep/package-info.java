/**
 * The command {@code sweep}, and the processes of the program that it tests. The search itself is
 * in the module {@code sweep}.
 *
 * <p>Start at {@code ExternalProgram}, which starts a {@code ProcessTree}. {@code
 * ProgramEnvironment} provides its variables, with {@code FreePorts} and a {@code TrialHome}.
 * {@code WorkingDirectory} provides its files. None of this is a sandbox.
 *
 * <p>A sweep cannot know which files a program uses, so it guesses what to copy. These are all the
 * rules. Add no more: a user whom they fail can give {@code --project}.
 *
 * <ol>
 *   <li>The project is the Git repository around the working directory, or else the parent
 *       directory, unless that holds unrelated files, as the home directory does ({@code
 *       CopyOptions}).
 *   <li>The project is copied whole, with the worktrees and submodules that Git's files point to
 *       ({@code ProjectFiles}, {@code GitFiles}). Each job has one {@code DirectoryCopy}, which is
 *       restored between trials.
 *   <li>A <em>neighbour</em>, which is an entry of one of the project's parent directories, is
 *       copied if a word of the command or of its script is a relative path to it ({@code
 *       NamedPaths}).
 *   <li>Any other neighbour gets a placeholder. If a run changes the placeholder's access time, the
 *       sweep copies that neighbour and starts again ({@code Placeholders}). On a file system
 *       without access times, neighbours are links to the originals, and the report says so.
 *   <li>Listing a parent directory uses all its neighbours, unless the program lists every parent
 *       up to the root, as esbuild does ({@code DirectoryCopy}).
 *   <li>System directories, the hidden directories in the home directory, and the paths of {@code
 *       --share} are links to the originals. The wrapper {@code find.sh} lets {@code find} start at
 *       such a link ({@code WrapperScripts}).
 *   <li>Absolute paths into the project are redirected to the copy in arguments, variables and
 *       links, but not inside scripts ({@code WorkingDirectory}).
 *   <li>{@code git push} goes to a clone of the remote, or fails ({@code GitRemotes}).
 *   <li>A {@code FileSnapshot} finds the originals that have changed anyway, for the report.
 * </ol>
 */
package dev.swarmsim.cli.testing.sweep;
