package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkException;

/**
 * Receives the result of a commit, once, on the committer's thread. It must be quick and must neither block nor throw. If
 * {@link #durable} throws through a bug, {@link #failed} is called afterwards, so that no caller waits forever.
 */
public interface CommitOutcome {
    void durable();

    void failed(ChunkException why);
}
