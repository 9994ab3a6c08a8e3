package io.coffer.metaserver.rpc;

import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import io.coffer.metaserver.cut.LogSource;
import io.coffer.proto.backup.LogMessages.LogRecord;
import io.coffer.proto.rpc.LogsGrpc;
import io.coffer.proto.rpc.MetadataMessages.EndsReply;
import io.coffer.proto.rpc.MetadataMessages.EndsRequest;
import io.coffer.proto.rpc.MetadataMessages.ReadLogsRequest;
import io.grpc.stub.StreamObserver;
import java.util.OptionalLong;

/** Serves the logs of this server's groups to the metaserver that writes a backup. */
public final class LogsRpc extends LogsGrpc.LogsImplBase {
    private final LogSource logs;

    public LogsRpc(LogSource logs) {
        this.logs = logs;
    }

    @Override
    public void ends(EndsRequest message, StreamObserver<EndsReply> out) {
        ImagesRpc.serve(out, () -> {
            LogSource.Ends ends = logs.ends(
                    message.hasUntilNanos() ? OptionalLong.of(message.getUntilNanos()) : OptionalLong.empty(),
                    new LogSource.Progress(
                            LogPositions.fromMessages(message.getSavedList()),
                            LogPositions.fromMessages(message.getNeededList())));
            return EndsReply.newBuilder()
                    .setNowNanos(ends.nowNanos())
                    .addAllEnds(ends.positions().toMessages())
                    .addAllListed(ends.listed().stream().map(GroupId::value).toList())
                    .setClusterVersion(ends.version())
                    .build();
        });
    }

    @Override
    public void read(ReadLogsRequest message, StreamObserver<LogRecord> out) {
        ImagesRpc.serve(out, () -> {
            LogRecord.Builder reply = LogRecord.newBuilder();
            logs.read(message.getRangesList().stream().map(LogRun::fromMessage).toList())
                    .forEach(run -> reply.addRuns(run.toMessage()));
            return reply.build();
        });
    }
}
