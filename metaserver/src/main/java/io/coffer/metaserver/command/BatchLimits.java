package io.coffer.metaserver.command;

import java.time.Duration;

/**
 * The bounds of one group's batcher. The defaults are measured; see {@code docs/internals/decisions} under "Raft settings".
 *
 * @param commandBytes the largest encoded command; a larger one is refused
 * @param batchBytes the most bytes in one proposal
 * @param batchCommands the most commands in one proposal
 * @param inFlight the most proposals that are not applied yet
 * @param eagerCommands the fewest waiting commands that start a further proposal, if they are also half as many as
 *     those in flight. Fewer wait for a proposal to return, because a proposal costs far more than a command in it
 * @param eagerBytes the same, in bytes
 * @param waitingCommands the most commands that wait for a proposal; more are refused
 * @param waitingBytes the same, in bytes
 * @param deadline the time after which a command fails, whether it waits or is in flight
 */
public record BatchLimits(
        int commandBytes,
        int batchBytes,
        int batchCommands,
        int inFlight,
        int eagerCommands,
        int eagerBytes,
        int waitingCommands,
        long waitingBytes,
        Duration deadline) {
    public static final BatchLimits DEFAULTS =
            new BatchLimits(3 << 20, 1 << 20, 1024, 4, 32, 64 << 10, 16_384, 32L << 20, Duration.ofSeconds(10));
}
