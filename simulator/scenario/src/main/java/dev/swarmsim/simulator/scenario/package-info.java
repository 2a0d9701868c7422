/**
 * The scenario format: model, parser and writer. {@code docs/reference/scenario.md} is the user's
 * reference.
 *
 * <p>Start at {@link dev.swarmsim.simulator.scenario.ScenarioParser}, which parses a YAML file into
 * a {@link dev.swarmsim.simulator.scenario.ScenarioSpec} with one reader per section; {@code
 * ScenarioWriter} is its inverse. A step applies an {@code Action} to a {@code Target}. To add a
 * fault, see {@link dev.swarmsim.simulator.scenario.FaultCatalogue}.
 *
 * <p>This package runs nothing. The runner executes the steps, calls {@code TargetResolver} for
 * each, and evaluates the conditions of {@link dev.swarmsim.simulator.scenario.expression}.
 *
 * <p>Supported API: {@code Action}, {@code Behaviour}, {@code Behaviours}, {@code Capability},
 * {@code ClockFault}, {@code ClockModel}, {@code ClusterLayout}, {@code ClusterPlan}, {@code
 * ContainerBehaviours}, {@code ContainerFault}, {@code CpuPlatform}, {@code DiskFault}, {@code
 * DiskModel}, {@code Distribution}, {@code Fault}, {@code KubeProgram}, {@code LinkFault}, {@code
 * NetworkModel}, {@code NodeFault}, {@code NodeGroup}, {@code Orchestrator}, {@code
 * OrchestratorProfile}, {@code Scenario}, {@code ScenarioBuilder}, {@code ScenarioException},
 * {@code ScenarioReader}, {@code ScenarioSpec}, {@code Settings}, {@code SiteFault}, {@code Step},
 * {@code Target}. The other types are internal.
 */
package dev.swarmsim.simulator.scenario;
