/**
 * The model of a scenario, and the table of faults. {@code docs/reference/scenario.md} is the
 * user's reference.
 *
 * <p>Start at {@link dev.swarmsim.simulator.scenario.ScenarioSpec}, which {@code
 * read.ScenarioReader} reads from a file. Its parts are:
 *
 * <ul>
 *   <li>the machines: {@code ClusterLayout}, {@code NodeGroup}, {@code NodePlan} and {@code
 *       HostSetup}
 *   <li>their orchestrator: {@code OrchestratorProfile}, which declares each {@code Capability}
 *   <li>timing and containers: {@code Settings}, {@code NetworkModel}, {@code DiskModel}, {@code
 *       ClockModel} and {@code ContainerBehaviours}
 *   <li>the steps: a {@code Step} applies an {@code Action}, such as a {@code Fault}, to a {@code
 *       Target}
 *   <li>what a seed draws: {@code SwarmPlan}, {@code Template} and {@code Range}
 *   <li>what must hold: {@code Expectations}, {@code LivenessPlan} and {@code ExpectedVerdict}
 * </ul>
 *
 * <p>Each fault has a {@code FaultKind} beside its record, whose {@code FaultKey}s have a {@code
 * ValueFormat}. To add one, see {@link dev.swarmsim.simulator.scenario.FaultCatalogue}.
 *
 * <p>This package parses no YAML and runs nothing. The sub-packages {@code read} and {@code write}
 * convert between files and the model, with the help of {@code yaml.input} and {@code yaml.output}.
 * For a run, {@code targets} resolves targets, {@code expression} evaluates conditions, and {@code
 * commandline} splits commands into words.
 */
package dev.swarmsim.simulator.scenario;
