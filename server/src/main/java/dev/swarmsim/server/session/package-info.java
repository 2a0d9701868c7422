/**
 * Records the input of a served swarm and replays it.
 *
 * <p>A served swarm has no saved state but its journal: the simulation is deterministic, so the
 * same requests at the same virtual times rebuild the same world. The package {@code saved}
 * converts a session to a scenario.
 *
 * <p>Start at {@link dev.swarmsim.server.session.RecordingHandler}, which wraps the handler of
 * every Engine API, of the control port and of every published port. It gives each request a
 * virtual time and first writes it to the {@link dev.swarmsim.server.session.Journal}; {@link
 * dev.swarmsim.server.session.SessionLine} describes the format.
 *
 * <p>{@code JournalReplayer} replays a journal into a paused world. {@link
 * dev.swarmsim.server.session.SessionReplay} uses it to compare every event and response, {@link
 * dev.swarmsim.server.session.SessionWorld} to resume a swarm.
 *
 * <p>On another build, the world may diverge from the recording. Every acknowledged write must
 * still take effect, but the journal has only the status and a hash of each response. So from the
 * first difference on, the replay guesses. These are all the rules. Add no more: store what a
 * replay needs in the journal instead, as {@code LineOutcome} does.
 *
 * <ol>
 *   <li>On Swarm, an id, join token, unlock key or version is replaced by the current one of the
 *       object with the same name ({@code ObjectNames}, {@code RequestTranslator}). For a journal
 *       of format 1, the name is inferred from an earlier look-up ({@code RecordedNames}), or from
 *       the hash of the response that created the object.
 *   <li>A fault hits the machines that it hit in the recording ({@code RequestTranslator}).
 *   <li>A write to a swarm that succeeded and now fails is retried for a minute, unless a later
 *       update supersedes it ({@code JournalReplayer}).
 *   <li>On Kubernetes, a rejected write is not sent, an acknowledged one is forced, and one with an
 *       unknown outcome is sent as it was ({@code KubeReplay}, {@code KubeOutcomes}).
 *   <li>A command of the built-in kubectl was acknowledged if a forced dry run has the recorded
 *       hash of its output. Known errors are recognized by their hashes too ({@code KubeOutcomes}).
 *       For a line of the terminal, the journal has the outcome ({@code LineOutcome}).
 *   <li>A generated name means any object with a name of the same form that no other recorded name
 *       means yet ({@code GeneratedNames} and {@code KubeTranslator}, in the package {@code kube}).
 *   <li>A drain that emptied its node also evicts the pods that only this build has placed there
 *       ({@code FinishedDrains}).
 *   <li>Slow and stalled disks work normally from the first write to the last, and the members of
 *       etcd catch up before the next fault ({@code ReplayDisks}).
 *   <li>A session from before roles, Pod Security or the terminal runs without what came with them
 *       ({@code Replayed}, in the module {@code kubectl}).
 *   <li>An acknowledged move of a learner waits until the lesson accepts it, and a rejected one
 *       stays rejected ({@code LessonReplay}).
 * </ol>
 *
 * <p>{@link dev.swarmsim.server.session.Branches} replays the input that {@code InputLog} keeps in
 * memory into further worlds, for the page.
 *
 * <p>A browser runs this package too, so it uses no thread or file. The package {@code journal}
 * writes and reads the files.
 */
package dev.swarmsim.server.session;
