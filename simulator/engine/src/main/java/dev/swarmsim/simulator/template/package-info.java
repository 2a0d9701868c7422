/**
 * The template language that docker's {@code --format} speaks: Go's {@code text/template} with the
 * functions that docker adds.
 *
 * <p>Start at {@link dev.swarmsim.simulator.template.GoTemplate}. {@code Lexer} cuts an action into
 * tokens, {@code Reader} makes {@code Piece}s and {@code Term}s of them, and {@code Run} fills them
 * in. Absent are {@code define}, {@code template} and {@code block}, for which one line has no use,
 * and the functions {@code call}, {@code html}, {@code js} and {@code urlquery}.
 */
package dev.swarmsim.simulator.template;
