/**
 * The utilities of machines and containers, with the options that public runbooks use. They print
 * what GNU's or BusyBox's print. Any other option is an error if the real program lacks it too, and
 * otherwise stops as not simulated.
 *
 * <p>{@code Utilities} is the table. A program declares its options to {@code ProgramCall.options},
 * so it cannot ignore one, and builds long output in a {@code ChargedText}. Files have a time, but
 * no owner or mode. Internal: not a supported API.
 */
package dev.swarmsim.simulator.container.utility;
