/**
 * Library for testing against a simulated Docker Swarm or Kubernetes.
 *
 * <p>Start at {@link SimulatedSwarm}, which a test drives with docker commands and scenario steps.
 * All invariants are checked after every event, and a violation throws. {@link Timelines} generates
 * faults and commands for jqwik, and {@link SwarmArbitraries} clusters and simpler faults. {@link
 * ScenarioTests} runs scenario files as JUnit tests. {@link SwarmCampaign} runs many seeds and
 * shrinks a failure.
 *
 * <p>{@link SimulatedKubernetes} is the same with kubectl and {@link KubernetesArbitraries}. Both
 * use one thread and no real time, so a seed reproduces a test exactly. Both delegate to {@link
 * SteppedCluster}, which fills a {@link TestRecording}. {@link FailureReport} saves that as a
 * scenario, in a property only after shrinking.
 *
 * <p>{@link TimelineDraw} draws a timeline, {@link FaultPlayer} plays it, and {@link
 * ShrinkableTimeline} makes it smaller. {@link RunningProperty} surrounds each try, and {@link
 * PropertyCoverage} counts the {@link Situations} that it has reached.
 *
 * <p>{@link Served} gives a test a {@link ServedCluster} for its own client, with {@link
 * ClientFaults} in between. {@link ClientSweep} tries each of them at each request.
 */
package dev.swarmsim.testkit;
