package io.coffer.metaserver.consensus;

import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.metaserver.command.Outcome;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * A batch that is being committed. It accompanies its log entry within the process, so the outcomes reach the proposer as objects:
 * no reply is encoded or kept in Ratis' retry cache.
 */
final class Proposal implements Message {
    private final ByteString content;
    private final CompletableFuture<List<Outcome>> outcomes = new CompletableFuture<>();

    /** @param batch never written again by its owner */
    Proposal(ByteBuffer batch) {
        content = UnsafeByteOperations.unsafeWrap(batch);
    }

    @Override
    public ByteString getContent() {
        return content;
    }

    @Override
    public int size() {
        return content.size();
    }

    CompletableFuture<List<Outcome>> outcomes() {
        return outcomes;
    }

    void applied(List<Outcome> result) {
        outcomes.complete(result);
    }

    /** Has no effect after {@link #applied}. */
    void unavailable(MetadataUnavailableException why) {
        outcomes.completeExceptionally(why);
    }
}
