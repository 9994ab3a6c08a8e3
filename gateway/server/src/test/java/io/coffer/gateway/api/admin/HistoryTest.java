package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.trace.Timing;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.history.MetricHistory;
import io.coffer.gateway.feature.history.Sample;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MetadataCall;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The history as several processes write it and the admin API shows it. */
final class HistoryTest extends AdminFixture {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final NodeId NODE = new NodeId(new UUID(0, 1));
    private static final DiskId DISK = new DiskId(new UUID(0, 2));

    @BeforeEach
    void beginADay() {
        now += DAY - now % DAY;
        group.given().node(new Node(NODE, "s/r/h", ""));
        group.given().disk(new Disk(DISK, NODE, "/a", Disk.State.HEALTHY, 10_000, 9_000));
    }

    private MetricHistory gateway() {
        return new MetricHistory(
                metadata, new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY), clock, new SecureRandom());
    }

    private static void serve(MetricHistory gateway, int requests, int status, long millis) {
        for (int i = 0; i < requests; i++) {
            gateway.observer()
                    .answered(new RequestObserver.Answered(
                            "",
                            "GetObject",
                            "GET",
                            "/",
                            Identity.ANONYMOUS,
                            new InetSocketAddress(0),
                            status,
                            null,
                            "",
                            2,
                            3,
                            millis * 1_000_000,
                            true,
                            "",
                            null,
                            Timing.NONE));
        }
    }

    /** Serves requests in the open minute, and ends it after some time. */
    private void work(MetricHistory gateway, int requests, long millis) throws Exception {
        serve(gateway, requests, 200, 1);
        now += millis;
        gateway.record(7);
    }

    private JsonNode points(String query) {
        return ok("GET", "/v1/history?" + query, "").get("points");
    }

    private List<Long> requests(String query) {
        return points(query)
                .valueStream()
                .map(point -> point.get("requests").asLong())
                .toList();
    }

    @Test
    void gatewaysAddUpAndTheirPercentilesAreThoseOfAllRequests() throws Exception {
        MetricHistory one = gateway();
        MetricHistory other = gateway();
        serve(one, 97, 200, 10);
        serve(other, 1, 404, 1000);
        serve(other, 2, 503, 1000);
        now += MINUTE;
        one.record(7);
        other.record(Sample.Levels.UNKNOWN);

        JsonNode point = points("").get(0);
        assertThat(Stream.of(
                                "seconds",
                                "requests",
                                "clientErrors",
                                "serverErrors",
                                "receivedBytes",
                                "sentBytes",
                                "usedBytes",
                                "totalBytes",
                                "objects")
                        .map(name -> point.get(name).asLong()))
                .containsExactly(60L, 100L, 1L, 2L, 200L, 300L, 1000L, 10_000L, 7L);
        assertThat(point.get("p50Millis").asDouble()).isBetween(8.7, 11.3);
        assertThat(point.get("p99Millis").asDouble()).isBetween(870.0, 1130.0);
    }

    @Test
    void theObjectsAreShownAtOnceAlthoughTheGatewayThatCountsThemIsIdle() throws Exception {
        MetricHistory counting = gateway();
        MetricHistory serving = gateway();
        List<Long> counts = List.of(0L, 0L, 5L, 5L, 5L, 2L, 2L);
        for (int minute = 0; minute < counts.size(); minute++) {
            serve(serving, 1, 200, 1);
            now += MINUTE;
            serving.record(Sample.Levels.UNKNOWN);
            counting.record(counts.get(minute));
            assertThat(points("").findValues("objects"))
                    .map(count -> count.isNull() ? Sample.Levels.UNKNOWN : count.asLong())
                    .isEqualTo(counts.subList(0, minute + 1));
        }
    }

    @Test
    void aRestartKeepsTheLastRequestsAndLeavesAGap() throws Exception {
        MetricHistory before = gateway();
        work(before, 1, MINUTE);
        serve(before, 2, 200, 1);
        before.finish();
        now += 10 * MINUTE;
        work(gateway(), 4, MINUTE);

        assertThat(requests("")).containsExactly(1L, 2L, 4L);
        assertThat(points("").get(2).get("time").asString()).endsWith("00:11:00Z");
        assertThat(points("step=1h").get(0).get("seconds").asLong()).isEqualTo(180);
    }

    @Test
    void aWriteWhoseAnswerWasLostCountsOnce() throws Exception {
        MetricHistory gateway = gateway();
        group.intercept(Interceptor.losingAnswers().when(MetadataCall::isCommand));
        assertThatThrownBy(() -> work(gateway, 5, MINUTE)).isInstanceOf(RequestException.class);
        group.intercept(Interceptor.NONE);
        assertThat(requests("")).containsExactly(5L);
        assertThat(gateway.since(gateway.minute() - 1, 1).getFirst().traffic().requests())
                .isEqualTo(5);

        work(gateway, 1, MINUTE);
        assertThat(requests("")).containsExactly(5L, 1L);
    }

    @Test
    void anIdleStoreWritesFourTimesAnHourAndHasNoGaps() throws Exception {
        now += HOUR - MINUTE;
        MetricHistory gateway = gateway();
        // The first count of objects is stored at once.
        work(gateway, 0, MINUTE);
        group.forgetCalls();
        for (int minute = 0; minute < 70; minute++) {
            work(gateway, 0, MINUTE);
        }
        assertThat(group.commands()).hasSize(4);
        assertThat(gateway.since(gateway.minute() - 70, 1)).hasSize(70);
    }

    @Test
    void thirteenMonthsAreKeptInABoundedSpace() throws Exception {
        MetricHistory gateway = gateway();
        for (int day = 0; day < 500; day++) {
            work(gateway, 1, DAY);
        }
        assertThat(requests("last=397d")).hasSize(397).containsOnly(1L);
        assertThat(gateway.since(0, MetricHistory.HOUR)).hasSizeBetween(397, 64 * 7 + 25);
        assertThat(requests("last=1d")).containsExactly(1L);
    }

    @Test
    void aWrongClockErasesNothing() throws Exception {
        MetricHistory gateway = gateway();
        for (int hour = 0; hour < 48; hour++) {
            work(gateway, 5, HOUR);
        }
        long right = now;
        for (long wrong : new long[] {right + 64 * 7 * DAY, right - 48 * HOUR}) {
            now = wrong;
            gateway = gateway();
            for (int hour = 0; hour < 20; hour++) {
                work(gateway, 1, HOUR);
            }
        }
        now = right;
        assertThat(requests("last=7d")).hasSize(48).containsOnly(5L);
    }

    @Test
    void steadyGrowthGivesTheDayOnWhichTheStoreIsFull() throws Exception {
        MetricHistory gateway = gateway();
        assertThat(ok("GET", "/v1/health", "").at("/capacity/dailyGrowthBytes").isNull())
                .isTrue();
        for (int hour = 1; hour <= 48; hour++) {
            long spike = hour == 40 ? 3000 : 0;
            group.execute(new NodeCommand.ReportDisk(DISK, Disk.State.HEALTHY, 10_000, 5_280 - 10L * hour - spike, 0));
            work(gateway, 1, HOUR);
        }
        JsonNode health = ok("GET", "/v1/health", "");
        assertThat(health.at("/capacity/dailyGrowthBytes").asLong()).isEqualTo(240);
        assertThat(Instant.parse(health.at("/capacity/expectedFull").asString()))
                .isEqualTo(Instant.ofEpochMilli(now + 20 * DAY));
        assertThat(health.get("alarms").findValuesAsString("kind")).contains("STORE_FULL_SOON");
    }

    @Test
    void impossibleRangesAreRefused() {
        Stream.of("last=398d", "last=soon", "last=0s", "step=90s", "last=2d&step=5min")
                .forEach(query -> refused(run("GET", "/v1/history?" + query, ""), 400, "InvalidArgument"));
    }
}
