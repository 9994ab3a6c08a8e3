package io.coffer.common.backup.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.DamagedException;
import io.coffer.common.id.GroupId;
import io.coffer.common.suite.ProcessorTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LogChainTest {
    private static final GroupId SYSTEM = GroupId.SYSTEM;
    private static final GroupId BUCKETS = GroupId.ONLY_BUCKETS;
    private static final LogPositions IMAGES = at(2, 2);

    private final TestLogs disk = new TestLogs();
    private final TestLogs other = new TestLogs();
    private int entryBytes = 1;

    LogChainTest() throws IOException {}

    private static LogPositions at(long system, long buckets) {
        return LogPositions.of(Map.of(SYSTEM, system, BUCKETS, buckets));
    }

    private void addRuns(LogWriter writer, LogPositions from, LogPositions to) throws IOException {
        for (LogRun range : from.rangesTo(to)) {
            for (long index = range.after() + 1; index <= range.through(); index++) {
                writer.add(new LogRun(
                        range.group(),
                        index - 1,
                        index,
                        List.of(new LogRun.Entry(1, index, ByteBuffer.allocate(entryBytes)))));
            }
        }
    }

    private void cut(LogWriter writer, LogPositions from, LogPositions to) throws IOException {
        addRuns(writer, from, to);
        writer.finish(LogEnd.ofCut(new LogCut(to.sum(), 9, to), IMAGES.sum()));
    }

    private void stop(TestLogs place, LogPositions from, LogPositions to, GroupId... led) throws IOException {
        LogWriter writer = place.writer(BackupLog.STOPS);
        addRuns(writer, from, to);
        writer.finish(LogEnd.ofStop(new LogCut(100 + to.sum(), 9, to), Set.of(led)));
    }

    private LogChain chain() throws IOException {
        return LogChain.find(TestLogs.imagesAt(IMAGES), disk.log, List.of(disk.log, other.log));
    }

    private List<Long> replayed(GroupId wanted) throws IOException {
        List<Long> indexes = new ArrayList<>();
        chain().replay((group, entry) -> {
            if (group.equals(wanted)) {
                indexes.add(entry.index());
            }
        });
        return indexes;
    }

    @Test
    void overlappingWritersGiveEachEntryOnceAndAnUnfinishedCutGivesNone() throws IOException {
        LogWriter first = disk.writer(BackupLog.LOG);
        cut(first, at(0, 0), at(1, 1));
        cut(first, at(1, 1), at(3, 5));
        LogWriter second = disk.writer(BackupLog.LOG);
        cut(second, at(2, 3), at(3, 4));
        cut(second, at(3, 4), at(4, 6));
        entryBytes = LogRun.BYTES;
        addRuns(second, at(4, 6), at(4, 9));

        assertThat(chain().end().positions()).isEqualTo(at(4, 6));
        assertThat(replayed(BUCKETS)).containsExactly(3L, 4L, 5L, 6L);
    }

    @Test
    void aChainEndsBeforeAGapAndBeforeEachDamagedByte() throws IOException {
        LogWriter writer = disk.writer(BackupLog.LOG);
        cut(writer, IMAGES, at(2, 3));
        long firstBytes = writer.writtenBytes();
        cut(writer, at(2, 3), at(3, 4));
        cut(disk.writer(BackupLog.LOG), at(3, 5), at(3, 6));
        LogChain intact = chain();
        assertThat(intact.end().positions()).isEqualTo(at(3, 4));

        String segment = disk.log.segments(BackupLog.LOG).getFirst();
        byte[] bytes = Arrays.copyOf(disk.log.target().get(segment), 1000);
        for (int at = 0; at < writer.writtenBytes(); at++) {
            bytes[at] ^= 0x10;
            disk.log.target().put(segment, bytes);
            assertThat(chain().end().positions()).isEqualTo(at < firstBytes ? IMAGES : at(2, 3));
            assertThatThrownBy(() -> intact.replay((_, _) -> {})).isInstanceOf(DamagedException.class);
            bytes[at] ^= 0x10;
        }
    }

    @Test
    void aLongCutSpansSegments() throws IOException {
        entryBytes = 3 << 20;
        cut(disk.writer(BackupLog.LOG), IMAGES, at(2, 15));

        assertThat(disk.log.segments(BackupLog.LOG)).hasSize(2);
        assertThat(replayed(BUCKETS))
                .isEqualTo(LongStream.rangeClosed(3, 15).boxed().toList());
    }

    @Test
    void stopsCountOnceTheLastLeaderOfEachGroupHasLeftOne() throws IOException {
        stop(disk, at(1, 1), at(2, 2), SYSTEM, BUCKETS);
        cut(disk.writer(BackupLog.LOG), IMAGES, at(3, 3));
        stop(disk, at(3, 3), at(4, 5), SYSTEM);
        assertThat(chain().end().positions())
                .as("the leader of the buckets may have acknowledged more")
                .isEqualTo(at(3, 3));

        stop(other, at(2, 2), at(3, 7), BUCKETS);
        assertThat(chain().end()).isEqualTo(new LogCut(100 + at(3, 7).sum(), 9, at(4, 7)));
        assertThat(replayed(BUCKETS)).containsExactly(3L, 4L, 5L, 6L, 7L);
    }

    @Test
    void aLaterStopOfOneFollowerVoidsNoCompleteOnes() throws IOException {
        cut(disk.writer(BackupLog.LOG), IMAGES, at(3, 3));
        stop(disk, at(3, 3), at(4, 50), SYSTEM, BUCKETS);
        assertThat(chain().leavesStopsOut()).isFalse();

        stop(disk, at(4, 50), at(5, 50));
        assertThat(chain().end().positions()).isEqualTo(at(4, 50));
        assertThat(chain().leavesStopsOut()).isTrue();
    }

    @Test
    void theChildOfAnUndoneSplitVoidsNoStopAndKeepsNone() throws IOException {
        GroupId child = new GroupId(GroupId.FIRST_FORKED);
        LogWriter follower = disk.writer(BackupLog.STOPS);
        follower.add(new LogRun(child, 1, 2, List.of()));
        follower.finish(LogEnd.ofStop(new LogCut(1, 9, IMAGES.latest(LogPositions.of(Map.of(child, 2L)))), Set.of()));
        stop(disk, IMAGES, at(4, 5), SYSTEM, BUCKETS);
        assertThat(chain().end().positions()).isEqualTo(at(4, 5));

        disk.log.expire(0, at(9, 9));
        assertThat(disk.log.segments(BackupLog.STOPS)).isEmpty();
    }

    @Test
    void aFailingDiskHidesNeitherTheLogNorTheStopsOfAnother() throws IOException {
        cut(disk.writer(BackupLog.LOG), IMAGES, at(3, 3));
        stop(disk, at(3, 3), at(4, 5), SYSTEM, BUCKETS);
        stop(other, at(3, 3), at(4, 5), SYSTEM, BUCKETS);
        LogChain found = chain();

        other.files.powerOff();
        assertThat(chain().end()).isEqualTo(found.end());
        List<Long> indexes = new ArrayList<>();
        found.replay((_, entry) -> indexes.add(entry.index()));
        assertThat(indexes).containsExactly(3L, 3L, 4L, 4L, 5L);
    }

    @Test
    void stopsThatDoNotReachBackToTheLogCountForNothing() throws IOException {
        cut(disk.writer(BackupLog.LOG), IMAGES, at(3, 3));
        stop(other, at(3, 4), at(5, 6), SYSTEM, BUCKETS);

        assertThat(chain().end().positions()).isEqualTo(at(3, 3));
        assertThat(replayed(SYSTEM)).containsExactly(3L);
    }

    @Test
    void imagesReplaceOnlyTheSegmentsBeforeThem() throws IOException {
        stop(disk, at(0, 0), at(1, 1), SYSTEM);
        cut(disk.writer(BackupLog.LOG), at(0, 0), IMAGES);
        cut(disk.writer(BackupLog.LOG), IMAGES, at(3, 3));
        stop(disk, at(3, 3), at(3, 4), SYSTEM, BUCKETS);

        disk.log.expire(2, IMAGES);

        assertThat(disk.log.segments(BackupLog.LOG)).hasSize(1);
        assertThat(disk.log.segments(BackupLog.STOPS)).hasSize(1);
        assertThat(chain().end().positions()).isEqualTo(at(3, 4));
    }

    @Test
    void nothingIsAppendedBehindAFailedWrite() {
        LogWriter writer = new LogWriter(
                (_, _, _, _) -> {
                    throw new IOException("the disk is full");
                },
                disk.log.key(),
                () -> "log/0000000000000000-00000000");
        assertThatThrownBy(() -> cut(writer, IMAGES, at(3, 3))).hasMessage("the disk is full");

        assertThatThrownBy(() -> cut(writer, at(3, 3), at(4, 4)))
                .hasMessage("an earlier write to this segment has failed");
    }

    @Test
    void aStopCostsAboutTheSameInALargeCluster() throws Exception {
        long large = costOfStops(1000, 1);
        assertThat(large).isLessThan(10 * costOfStops(10, 100));
    }

    /** Each metaserver leads one group. */
    private static long costOfStops(int servers, int searches) throws Exception {
        List<GroupId> groups =
                IntStream.range(0, servers).mapToObj(GroupId::new).toList();
        Map<GroupId, Long> positions = groups.stream().collect(Collectors.toMap(group -> group, _ -> 2L));
        LogCut cut = new LogCut(1, 9, LogPositions.of(positions));
        return ProcessorTime.of(5, _ -> {
            for (int search = 0; search < searches; search++) {
                Stops stops = new Stops(cut);
                for (GroupId group : groups) {
                    assertThat(stops.unionIfComplete()).isEmpty();
                    stops.note(LogEnd.ofStop(new LogCut(2, 9, LogPositions.of(Map.of(group, 3L))), Set.of(group)));
                }
                assertThat(stops.unionIfComplete()).isPresent();
            }
        });
    }
}
