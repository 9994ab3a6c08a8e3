package io.coffer.common.relay;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Carries questions from the gateways and metaservers of a cluster to any node. A question may arrive twice, so a repetition must change nothing. Thread-safe. */
public interface Relay {
    /** The time after which a question fails. */
    Duration DEADLINE = Duration.ofSeconds(5);

    /** The relay of a single-node deployment. */
    Relay NONE = new Relay() {
        @Override
        public List<Node> others() {
            return List.of();
        }

        @Override
        public CompletableFuture<byte[]> ask(NodeId node, String topic, byte[] question) {
            return CompletableFuture.failedFuture(new NotListeningException(node));
        }

        @Override
        public Scheduler.Running listen(Scheduler scheduler, Responder responder) {
            return () -> {};
        }
    };

    /** Answers the questions of other nodes. */
    @FunctionalInterface
    interface Responder {
        CompletableFuture<byte[]> answer(String topic, byte[] question);
    }

    /** The nodes on the cluster map, except this one. */
    List<Node> others();

    /** Fails with {@link NotListeningException} if no metaserver can pass the question on. */
    CompletableFuture<byte[]> ask(NodeId node, String topic, byte[] question);

    /** Receives questions until the result is closed, which also ends this node's own questions. Call it once. */
    Scheduler.Running listen(Scheduler scheduler, Responder responder);
}
