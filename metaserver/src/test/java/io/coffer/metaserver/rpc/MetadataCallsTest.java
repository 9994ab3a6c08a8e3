package io.coffer.metaserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.trace.Span;
import io.coffer.common.trace.Work;
import io.coffer.common.unit.HeapPool;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.rpc.MetadataMessages.Answer;
import io.coffer.proto.rpc.MetadataMessages.QueryRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the accounting of the memory that calls take. */
final class MetadataCallsTest {
    private static final int ANSWER_BYTES = 1 << 20;

    private final HeapPool pool = new HeapPool(512L << 20);
    private final MetadataCalls calls = new MetadataCalls(pool);
    private final List<Runnable> leaving = new ArrayList<>();
    private boolean overloaded;

    private static QueryRequest query(QueryMessages.Query.Builder query) {
        return QueryRequest.newBuilder().setGroup(1).setQuery(query).build();
    }

    private void perform(MessageLite message, CompletableFuture<? extends Reply> reply) {
        calls.perform(message, Work.NONE, Span.NONE, () -> reply, new MetadataCalls.Caller() {
            @Override
            public void answer(Answer answer, Runnable answered) {
                overloaded = answer.hasUnavailable();
                leaving.add(answered);
            }

            @Override
            public void reject(String why, Runnable answered) {
                throw new AssertionError(why);
            }
        });
    }

    private int performUntilOverloaded(MessageLite message, CompletableFuture<? extends Reply> reply) {
        for (int admitted = 0; ; admitted++) {
            perform(message, reply);
            if (overloaded) {
                return admitted;
            }
        }
    }

    @Test
    void listingsCountWithWhatTheirAnswersWillTake() {
        MessageLite page = query(QueryMessages.Query.newBuilder()
                .setListObjects(QueryMessages.ListObjects.newBuilder().setLimit(1000)));
        assertThat(performUntilOverloaded(page, new CompletableFuture<>())).isBetween(100, 1000);
    }

    @Test
    void smallQueriesAreBoundedByTheirNumber() {
        MessageLite small =
                query(QueryMessages.Query.newBuilder().setGetUsage(QueryMessages.GetUsage.getDefaultInstance()));
        assertThat(performUntilOverloaded(small, new CompletableFuture<>())).isEqualTo(RpcLimits.CALLS);
    }

    @Test
    void callsKeepTheirReserveWhenRequestsHaveFilledThePool() {
        pool.add(pool.limit(HeapPool.Use.REQUESTS));
        long reserve = pool.left(HeapPool.Use.METADATA_CALLS);
        MessageLite page = query(QueryMessages.Query.newBuilder()
                .setListObjects(QueryMessages.ListObjects.newBuilder().setLimit(1000)));
        CompletableFuture<Reply> reply = new CompletableFuture<>();

        assertThat(performUntilOverloaded(page, reply))
                .isEqualTo(reserve / (page.getSerializedSize() + AnswerSize.estimate(page)));

        reply.complete(new DocumentReply("small", 1, ByteBuffer.allocate(1)));
        leaving.forEach(Runnable::run);
        assertThat(pool.left(HeapPool.Use.METADATA_CALLS)).isEqualTo(reserve);
    }

    @Test
    void anAnswerCountsUntilItHasLeft() {
        MessageLite document =
                query(QueryMessages.Query.newBuilder().setGetDocument(QueryMessages.GetDocument.getDefaultInstance()));
        CompletableFuture<Reply> large =
                CompletableFuture.completedFuture(new DocumentReply("large", 1, ByteBuffer.allocate(ANSWER_BYTES)));
        int most = (int) (RpcLimits.CALL_BYTES / ANSWER_BYTES);
        assertThat(performUntilOverloaded(document, large)).isBetween(most - 1, most + 1);
        leaving.forEach(Runnable::run);
        leaving.clear();
        assertThat(performUntilOverloaded(document, large)).isBetween(most - 1, most + 1);
    }
}
