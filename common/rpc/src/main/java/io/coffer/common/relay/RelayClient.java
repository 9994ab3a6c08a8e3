package io.coffer.common.relay;

import com.google.protobuf.ByteString;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.remote.Connector;
import io.coffer.proto.rpc.RelayGrpc;
import io.coffer.proto.rpc.RelayMessages.ListenRequest;
import io.coffer.proto.rpc.RelayMessages.RelayAnswer;
import io.coffer.proto.rpc.RelayMessages.RelayQuestion;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens at every metaserver, and asks through the first one at which the other node listens. It has its own connections, so a large answer
 * never delays a metadata call. Thread-safe.
 */
public final class RelayClient implements Relay {
    private static final Logger LOG = LoggerFactory.getLogger(RelayClient.class);

    /** The least time between two attempts to listen at one metaserver. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** A stream is replaced at this age, because an idle one does not notice that its server has gone. */
    private static final Duration RENEWAL = Duration.ofSeconds(20);

    /** The status codes after which another metaserver may still be able to pass the question on. */
    private static final Set<Status.Code> TRY_ANOTHER = Set.of(Status.Code.NOT_FOUND, Status.Code.UNAVAILABLE);

    private final NodeId self;
    private final Connector connector;
    private final Supplier<ClusterMap> maps;
    private final Signal mapChanged;
    private final Signal streamEnded = new Signal();
    private final Map<String, Link> links = new ConcurrentHashMap<>();

    public RelayClient(NodeId self, Connector connector, Supplier<ClusterMap> maps, Signal mapChanged) {
        this.self = self;
        this.connector = connector;
        this.maps = maps;
        this.mapChanged = mapChanged;
    }

    @Override
    public List<Node> others() {
        return maps.get().nodes().values().stream()
                .filter(node -> !node.id().equals(self))
                .toList();
    }

    @Override
    public CompletableFuture<byte[]> ask(NodeId node, String topic, byte[] question) {
        List<ManagedChannel> channels = new ArrayList<>();
        Set<String> up = metaservers(Set.of(Node.State.UP));
        links.forEach((address, link) -> {
            boolean best = up.contains(address) && link.channel.getState(false) == ConnectivityState.READY;
            channels.add(best ? 0 : channels.size(), link.channel);
        });
        RelayQuestion message = RelayQuestion.newBuilder()
                .setTo(IdCodec.encode(node))
                .setTopic(topic)
                .setBody(ByteString.copyFrom(question))
                .build();
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        ask(message, channels, after(DEADLINE), result);
        return result;
    }

    private static void ask(
            RelayQuestion question,
            List<ManagedChannel> channels,
            Deadline deadline,
            CompletableFuture<byte[]> result) {
        if (channels.isEmpty()) {
            result.completeExceptionally(new NotListeningException(IdCodec.node(question.getTo())));
            return;
        }
        Consumer<RelayAnswer> answered = answer -> {
            if (answer.getFailure().isEmpty()) {
                result.complete(answer.getBody().toByteArray());
            } else {
                result.completeExceptionally(new IOException(answer.getFailure()));
            }
        };
        Consumer<Status> ended = status -> {
            if (TRY_ANOTHER.contains(status.getCode())) {
                ask(question, channels.subList(1, channels.size()), deadline, result);
            } else if (!status.isOk()) {
                result.completeExceptionally(status.asException());
            }
        };
        RelayGrpc.newStub(channels.getFirst()).withDeadline(deadline).ask(question, new Observer<>(answered, ended));
    }

    @Override
    public Scheduler.Running listen(Scheduler scheduler, Responder responder) {
        Scheduler.Running job = scheduler.start(Job.every(JobKind.RELAY, this::untilDue, () -> keepListening(responder))
                .firstAfter(Duration.ZERO)
                .wokenBy(mapChanged)
                .wokenBy(streamEnded));
        return () -> {
            job.close();
            links.values().forEach(link -> link.channel.shutdownNow());
        };
    }

    private Duration untilDue() {
        return Duration.ofNanos(links.values().stream()
                .mapToLong(link -> Math.max(0, link.due().timeRemaining(TimeUnit.NANOSECONDS)))
                .min()
                .orElse(RENEWAL.toNanos()));
    }

    private void keepListening(Responder responder) {
        Set<String> addresses = metaservers(Set.of(Node.State.values()));
        links.forEach((address, link) -> {
            if (!addresses.contains(address)) {
                links.remove(address);
                link.channel.shutdownNow();
            }
        });
        for (String address : addresses) {
            try {
                links.computeIfAbsent(address, Link::new).keepListening(responder);
            } catch (IllegalArgumentException e) {
                LOG.debug("a metaserver has the invalid address {}", address, e);
            }
        }
    }

    private Set<String> metaservers(Set<Node.State> states) {
        return maps.get().nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER && states.contains(node.state()))
                .map(Node::address)
                .collect(Collectors.toSet());
    }

    private static Deadline after(Duration time) {
        return Deadline.after(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The connection to one metaserver. Its stream is managed by the job's thread. */
    private final class Link {
        private final ManagedChannel channel;
        private CompletableFuture<Void> streamEnd = CompletableFuture.completedFuture(null);
        private Deadline retry = after(Duration.ZERO);
        private Deadline renewal = retry;

        Link(String address) {
            channel = connector
                    .to(address)
                    .executor(Thread::startVirtualThread)
                    .disableRetry()
                    .build();
        }

        /** Returns the time for the next stream. */
        Deadline due() {
            return streamEnd.isDone() ? retry : renewal;
        }

        void keepListening(Responder responder) {
            if (due().isExpired()) {
                CompletableFuture<Void> end = new CompletableFuture<>();
                streamEnd = end;
                retry = after(RETRY);
                renewal = after(RENEWAL);
                channel.resetConnectBackoff();
                RelayGrpc.newStub(channel)
                        .withDeadline(after(RENEWAL.multipliedBy(2)))
                        .listen(
                                ListenRequest.getDefaultInstance(),
                                new Observer<>(question -> answer(question, responder), _ -> {
                                    end.complete(null);
                                    streamEnded.raise();
                                }));
            }
        }

        private void answer(RelayQuestion question, Responder responder) {
            CompletableFuture<?> _ = responder
                    .answer(question.getTopic(), question.getBody().toByteArray())
                    .whenComplete((body, failure) -> {
                        RelayAnswer.Builder answer = RelayAnswer.newBuilder().setId(question.getId());
                        if (failure == null) {
                            answer.setBody(ByteString.copyFrom(body));
                        } else {
                            answer.setFailure(failure.toString());
                        }
                        RelayGrpc.newStub(channel)
                                .withDeadline(after(DEADLINE))
                                .reply(answer.build(), new Observer<>(_ -> {}, _ -> {}));
                    });
        }
    }

    private record Observer<T>(Consumer<T> messages, Consumer<Status> end) implements StreamObserver<T> {
        @Override
        public void onNext(T message) {
            messages.accept(message);
        }

        @Override
        public void onError(Throwable failure) {
            end.accept(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            end.accept(Status.OK);
        }
    }
}
