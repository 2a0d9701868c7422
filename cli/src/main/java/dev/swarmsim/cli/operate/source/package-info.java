/** What the command {@code import} shares with the importer of each orchestrator. */
package dev.swarmsim.cli.operate.source;
