package io.coffer.metaserver.cut;

import io.coffer.common.backup.log.LogCut;
import io.coffer.common.backup.log.LogEnd;
import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The logs of this server's groups. Thread-safe. */
public record LocalLogs(RaftNode raft) implements LogSource {
    /** A leader with a lease confirms at once. */
    private static final Duration CONFIRMING = Duration.ofSeconds(1);

    @Override
    public Ends ends(OptionalLong untilNanos, Progress progress) throws IOException {
        long now = System.nanoTime();
        Map<GroupId, Long> positions = new HashMap<>();
        Map<GroupId, CompletableFuture<Boolean>> confirmed = new HashMap<>();
        for (ConsensusGroup member : raft.groups()) {
            if (member.leads()) {
                member.log().lastAt(untilNanos.orElse(now)).ifPresent(index -> {
                    positions.put(member.id(), index);
                    confirmed.put(member.id(), confirm(member));
                });
            }
            Optional.ofNullable(progress.saved().indexes().get(member.id())).ifPresent(member.log()::noteSaved);
            Optional.ofNullable(progress.needed().indexes().get(member.id())).ifPresent(member.log()::noteNeededAfter);
        }
        confirmed.forEach((group, answer) -> {
            if (!answer.join()) {
                positions.remove(group);
            }
        });
        Optional<ConsensusGroup> system = raft.group(GroupId.SYSTEM).filter(one -> positions.containsKey(one.id()));
        return system.isPresent()
                ? new Ends(
                        now,
                        LogPositions.of(positions),
                        listedBy(system.get()),
                        system.get().version())
                : new Ends(now, LogPositions.of(positions), Set.of(), 0);
    }

    /** A leader that was replaced without knowing it would name an outdated position. A follower can read too, so it must still lead afterwards. */
    private static CompletableFuture<Boolean> confirm(ConsensusGroup member) {
        return member.readable()
                .handle((_, failure) -> failure == null && member.leads())
                .completeOnTimeout(false, CONFIRMING.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Set<GroupId> listedBy(ConsensusGroup system) throws IOException {
        try {
            return Set.copyOf(system.answer(new ClusterQuery.GetClusterMap())
                    .map()
                    .groups()
                    .keySet());
        } catch (RefusedException | MetadataUnavailableException e) {
            throw new IOException("the cluster map cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public List<LogRun> read(List<LogRun> ranges) throws IOException {
        List<LogRun> runs = new ArrayList<>();
        long room = LogRun.BYTES;
        for (LogRun range : ranges) {
            Optional<ConsensusGroup> member =
                    raft.group(range.group()).filter(one -> one.failure().isEmpty());
            if (member.isPresent() && room > 0) {
                LogRun run = member.get().log().read(range.after(), range.through(), room);
                if (run.through() > run.after()) {
                    runs.add(run);
                    room -= run.bytes();
                }
            }
        }
        return runs;
    }

    /** Reads the entries that the data disks may lack, once the groups are closed. Returns the end of this server's stop. */
    public LogEnd readUnsaved(LogRun.Sink sink, long nowMillis, int version) throws IOException {
        Map<GroupId, Long> positions = new HashMap<>();
        Set<GroupId> led = new HashSet<>();
        for (ConsensusGroup member : raft.groups().stream()
                .sorted(Comparator.comparing(ConsensusGroup::id))
                .toList()) {
            if (member.log().applied() > LogPositions.start(member.id())) {
                member.log().readUnsaved(sink);
                positions.put(member.id(), member.log().applied());
                if (member.log().ledLast()) {
                    led.add(member.id());
                }
            }
        }
        return LogEnd.ofStop(new LogCut(nowMillis, version, LogPositions.of(positions)), led);
    }
}
