/**
 * Renders the result of an operator's question: {@code AdviceText} for a terminal, {@code
 * AdviceMarkdown} for a merge request, and {@code AdvicePage}, with {@code AdvicePictures}, for a
 * browser. Each escapes the names and messages in it, which come from the user's swarm.
 */
package dev.swarmsim.cli.operate.advice;
