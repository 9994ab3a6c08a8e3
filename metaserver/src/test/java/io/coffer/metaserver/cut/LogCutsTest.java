package io.coffer.metaserver.cut;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.ManualTime;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The rules of a cut that hold whatever the clocks do. {@code LogBackupSim} has those that rest on the clocks. */
final class LogCutsTest {
    private static final GroupId BUCKETS = GroupId.ONLY_BUCKETS;
    private static final GroupId CHILD = new GroupId(GroupId.FIRST_FORKED);

    private final ManualTime time = new ManualTime(0);
    private final Set<GroupId> listed = new HashSet<>(Set.of(GroupId.SYSTEM, BUCKETS));
    private final Server system = new Server(GroupId.SYSTEM);
    private final Server buckets = new Server(BUCKETS);
    private final LogCuts cuts = new LogCuts(this::servers, Runnable::run, time, time);

    /** It ignores the moment, and names its present positions. */
    private final class Server implements LogSource {
        final Map<GroupId, Long> led = new HashMap<>();
        Runnable beforeAnswer = () -> {};
        boolean fails;

        Server(GroupId group) {
            led.put(group, 5L);
        }

        @Override
        public Ends ends(OptionalLong untilNanos, Progress progress) {
            beforeAnswer.run();
            return new Ends(time.nanos(), LogPositions.of(led), this == system ? Set.copyOf(listed) : Set.of(), 9);
        }

        @Override
        public List<LogRun> read(List<LogRun> ranges) throws IOException {
            if (fails) {
                throw new IOException("no answer");
            }
            return List.of();
        }
    }

    private SequencedMap<NodeId, LogSource> servers() {
        SequencedMap<NodeId, LogSource> servers = new LinkedHashMap<>();
        servers.put(new NodeId(new UUID(0, 1)), system);
        servers.put(new NodeId(new UUID(0, 2)), buckets);
        return servers;
    }

    private LogPositions cut() throws IOException {
        return cuts.take(LogSource.Progress.UNKNOWN).positions();
    }

    @Test
    void theSystemGroupHasAllThatALaterAnswerDependsOn() throws IOException {
        buckets.beforeAnswer = () -> buckets.led.put(BUCKETS, system.led.merge(GroupId.SYSTEM, 1L, Long::sum));

        LogPositions cut = cut();

        assertThat(cut.get(GroupId.SYSTEM)).isGreaterThanOrEqualTo(cut.get(BUCKETS));
    }

    @Test
    void aChildCountsOnceItIsListedEvenIfThatHappensDuringTheCut() throws IOException {
        buckets.led.put(CHILD, 2L);
        assertThat(cut().groups()).containsExactly(GroupId.SYSTEM, BUCKETS);

        buckets.beforeAnswer = () -> listed.add(CHILD);
        assertThat(cut().groups()).containsExactly(GroupId.SYSTEM, BUCKETS, CHILD);
    }

    @Test
    void aGroupWithoutALeaderPreventsTheCut() {
        buckets.led.clear();

        assertThatThrownBy(this::cut).hasMessage("metadata group 1 has no leader");
    }

    @Test
    void entriesCountAsPurgedOnlyIfTheLeadersHaveAnswered() throws IOException {
        LogPositions cut = cut();
        assertThatThrownBy(() -> cuts.read(LogPositions.NONE, cut, _ -> {})).isInstanceOf(LogGapException.class);

        buckets.fails = true;
        assertThatThrownBy(() -> cuts.read(LogPositions.NONE, cut, _ -> {})).hasMessage("no answer");
    }
}
