/** Tests of all commands together with the testkit. They need this package for its table. */
package dev.swarmsim.cli;
