package io.coffer.common.metadata.remote;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.wire.RpcCodec;
import io.coffer.common.time.ManualTime;
import io.coffer.proto.rpc.MetadataMessages.Answer;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the result of a call when the first server does not know the outcome of the command. */
final class RemoteCallTest {
    private static final GroupId GROUP = new GroupId(1);

    private final ManualTime time = new ManualTime(0);

    /** Two servers, to which nothing is sent: channels connect with their first call. */
    private final List<ServerSocket> servers = List.of(socket(), socket());

    private final Endpoints endpoints = new Endpoints(
            address -> NettyChannelBuilder.forTarget(address).usePlaintext(),
            servers.stream().map(server -> "127.0.0.1:" + server.getLocalPort()).toList(),
            time,
            new GroupTime());

    private static ServerSocket socket() {
        try {
            return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterEach
    void close() throws IOException {
        endpoints.close();
        for (ServerSocket server : servers) {
            server.close();
        }
    }

    /** Calls with servers that answer so, one after the other. */
    private CompletableFuture<Reply> call(Answer... answers) {
        Deque<Answer> left = new ArrayDeque<>(List.of(answers));
        CompletableFuture<Reply> result = new CompletableFuture<>();
        new RemoteCall<>(
                        endpoints,
                        time,
                        GROUP,
                        null,
                        "a command",
                        (connection, timeoutNanos, answer) -> {
                            answer.onNext(left.remove());
                            answer.onCompleted();
                        },
                        result,
                        Duration.ofSeconds(10))
                .start();
        return result;
    }

    private static Answer refused(Refusal refusal) {
        return RpcCodec.answer(new RefusedException(refusal));
    }

    private static Answer inDoubt() {
        return RpcCodec.answer(new MetadataUnavailableException("the leader has stepped down", null));
    }

    /** These say nothing of an earlier attempt: the rules never saw the second, or have forgotten the first. */
    @ParameterizedTest
    @EnumSource(names = {"NO_SPACE", "REQUEST_TOO_OLD"})
    void aRefusalThatDoesNotKnowOfAnEarlierAttemptLeavesItInDoubt(Refusal refusal) {
        assertThatThrownBy(() -> call(inDoubt(), refused(refusal)).get(30, TimeUnit.SECONDS))
                .hasCauseInstanceOf(MetadataUnavailableException.class);
        assertThatThrownBy(() -> call(refused(refusal)).get(30, TimeUnit.SECONDS))
                .hasCauseInstanceOf(RefusedException.class);
    }

    @ParameterizedTest
    @EnumSource(names = "NO_SUCH_KEY")
    void anyOtherRefusalIsTheAnswerToBoth(Refusal refusal) {
        assertThatThrownBy(() -> call(inDoubt(), refused(refusal)).get(30, TimeUnit.SECONDS))
                .hasCauseInstanceOf(RefusedException.class);
    }
}
