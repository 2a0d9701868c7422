/**
 * Reads and validates scenario files, and reports all their errors together.
 *
 * <p>Start at {@code ScenarioReader}. Its {@code Dialects} supply the orchestrators, with their
 * checks and commands. It calls one reader for each section:
 *
 * <ul>
 *   <li>{@code cluster:} {@code ClusterReader}, with {@code HostSetupReader}, and for an imported
 *       swarm {@code SwarmFileReader} and {@code EmbeddedSwarm}
 *   <li>{@code steps:} {@code StepsReader}, then {@code StepActionReader}, {@code FaultReader} and
 *       {@code TargetReader}. {@code ScenarioCatalogue} lists the actions and their keys.
 *   <li>{@code random:} and {@code liveness:} {@code RandomSectionReader}, with {@code
 *       TemplateReader} and the named templates of {@code RandomCatalogue}. {@code Variation} reads
 *       what a seed draws for {@code vary:}.
 *   <li>{@code expect:} {@code ExpectReader}, with {@code ConditionReader} and {@code
 *       HistoryReader}
 *   <li>the others: {@code SettingsReader}, {@code ClockReader}, {@code BehaviourReader} and {@code
 *       WorkloadReader}
 * </ul>
 *
 * <p>{@code CapabilityKeys} reports the keys that the orchestrator does not support. {@code
 * ScenarioDocument} and {@code DocumentValue} offer the same readers to formats that embed
 * scenarios, such as lessons.
 */
package dev.swarmsim.simulator.scenario.read;
