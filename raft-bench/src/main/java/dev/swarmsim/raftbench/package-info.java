/**
 * Measures the Raft library beside others; {@code scripts/bench-raft} runs it. {@link Comparison}
 * runs a {@link GroupTrial} for each subject and round, which starts a {@link MemberProcess} for
 * each {@link MeasuredMember}. A {@link Load} runs in the leader's process, and {@link Tables}
 * prints the results. Another library is one member class and one row in {@link Subject}.
 */
package dev.swarmsim.raftbench;
