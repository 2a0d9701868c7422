/**
 * The utilities of machines and containers, with the options that public runbooks use. Their output
 * is that of GNU's or BusyBox's utilities. Any other option is an error if the real program lacks
 * it too, and otherwise stops as not simulated.
 *
 * <p>{@code Utilities} is the table. A program declares its options to {@code ProgramCall.options},
 * so no option is silently ignored, and builds long output in a {@code ChargedText}. Files have a
 * time, but no owner or mode.
 */
package dev.swarmsim.simulator.container.utility;
