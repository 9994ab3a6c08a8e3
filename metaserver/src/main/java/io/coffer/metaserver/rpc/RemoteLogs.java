package io.coffer.metaserver.rpc;

import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import io.coffer.metaserver.cut.LogSource;
import io.coffer.proto.rpc.LogsGrpc;
import io.coffer.proto.rpc.MetadataMessages.EndsReply;
import io.coffer.proto.rpc.MetadataMessages.EndsRequest;
import io.coffer.proto.rpc.MetadataMessages.ReadLogsRequest;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The logs of another metaserver's groups.
 *
 * @param label the server's name in messages
 */
public record RemoteLogs(Supplier<Optional<Channel>> channel, String label) implements LogSource {
    /** A silent leader is replaced within this time. */
    private static final Duration ASKING = Duration.ofSeconds(2);

    private static final Duration READING = Duration.ofSeconds(5);

    @Override
    public Ends ends(OptionalLong untilNanos, Progress progress) throws IOException {
        EndsRequest.Builder request = EndsRequest.newBuilder()
                .addAllSaved(progress.saved().toMessages())
                .addAllNeeded(progress.needed().toMessages());
        untilNanos.ifPresent(request::setUntilNanos);
        EndsReply reply = call(ASKING, stub -> stub.ends(request.build()));
        return new Ends(
                reply.getNowNanos(),
                LogPositions.fromMessages(reply.getEndsList()),
                reply.getListedList().stream().map(GroupId::new).collect(Collectors.toSet()),
                reply.getClusterVersion());
    }

    @Override
    public List<LogRun> read(List<LogRun> ranges) throws IOException {
        ReadLogsRequest request = ReadLogsRequest.newBuilder()
                .addAllRanges(ranges.stream().map(LogRun::toMessage).toList())
                .build();
        return call(READING, stub -> stub.read(request)).getRunsList().stream()
                .map(LogRun::fromMessage)
                .toList();
    }

    private <A> A call(Duration atMost, Function<LogsGrpc.LogsBlockingStub, A> call) throws IOException {
        Channel connected =
                channel.get().orElseThrow(() -> new IOException("metaserver " + label + " can't be reached"));
        try {
            return call.apply(LogsGrpc.newBlockingStub(connected).withDeadlineAfter(atMost));
        } catch (StatusRuntimeException e) {
            throw new IOException("metaserver " + label + ": " + e.getMessage(), e);
        }
    }
}
