/**
 * What an orchestrator needs to draw its objects. It implements {@code ObjectDrawing}, and writes
 * {@code DiagramRows}. The recorder of machines, members and faults is in the module {@code
 * report}.
 */
package dev.swarmsim.simulator.run.diagram;
