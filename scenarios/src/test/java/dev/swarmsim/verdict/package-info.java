/**
 * Generated tests of verdicts: a pass must have tested something, and a shrunk failure must keep
 * its cause.
 */
package dev.swarmsim.verdict;
