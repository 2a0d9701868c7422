/**
 * Go's {@code text/template} with docker's additional functions, as used by {@code --format}.
 *
 * <p>Start at {@link dev.swarmsim.simulator.base.template.GoTemplate}. {@code Lexer} splits an
 * action into tokens, {@code TemplateParser} builds a tree of {@code TemplateNode} and {@code
 * TemplateOperand} nodes, and {@code TemplateExecution} executes it. Not supported are {@code
 * define}, {@code template} and {@code block}, which one-line formats do not need, and the
 * functions {@code call}, {@code html}, {@code js} and {@code urlquery}.
 */
package dev.swarmsim.simulator.base.template;
