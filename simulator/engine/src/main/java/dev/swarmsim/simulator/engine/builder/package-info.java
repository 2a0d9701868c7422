/**
 * Docker's classic builder: from a Dockerfile and a context to an image (moby, builder/dockerfile).
 *
 * <p>{@link Dockerfile} splits the text into stages of {@link Instruction}s. {@link ImageBuild}
 * runs them in virtual time, each on a {@link BuildStage}, which looks in the cache and stores the
 * result. {@link ConfigInstructions} and {@link CopyInstruction} compute the changes, with
 * variables from {@link WordExpander} and files selected by {@link PathPattern} and {@link
 * DockerIgnore}.
 *
 * <p>RUN is left to the node's simulated shell. {@link RunInstruction} prepares it. Of BuildKit,
 * the builder has the syntax: {@link Heredoc}, {@link RunMount} and {@link Platforms}.
 */
package dev.swarmsim.simulator.engine.builder;
