/**
 * The condition language of {@code that:} and {@code when:}, as in {@code running(web) == 6 and
 * leader == none}.
 *
 * <p>Start at {@link dev.swarmsim.simulator.scenario.expression.ExpressionParser}, which builds a
 * typed {@link dev.swarmsim.simulator.scenario.expression.Expression}. A {@link
 * dev.swarmsim.simulator.scenario.expression.Condition} evaluates it against {@link
 * dev.swarmsim.simulator.scenario.expression.Facts} and explains the result. There are no variables
 * or loops, and a condition sees only the current state.
 */
package dev.swarmsim.simulator.scenario.expression;
