package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.usage.BucketSize;
import io.coffer.common.metadata.usage.ListPartitionSizes;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.suite.Suite;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.access.meter.Meter;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.feature.usage.TrafficRecorder;
import io.coffer.metaserver.memory.Interceptor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Usage as gateways record it and the admin API shows it. */
@Tag(Suite.FEATURES)
final class UsageRecordsTest extends UsageFixture {
    private List<String> column(String query, String member) {
        return all("usage/" + query, member);
    }

    private void download(TrafficRecorder gateway, Bucket bucket, long bytes) throws Exception {
        gateway.of(bucket.owner(), bucket).sent(bytes);
        gateway.deliver();
    }

    @Test
    void anUntouchedBucketIsBilledFromTheFirstSampleWithoutFurtherWrites() throws Exception {
        bucket("old", "lab", 10);
        sample();
        group.forgetCalls();
        now += 60 * DAY;
        sample();
        recorder.deliver();
        assertThat(group.commands()).isEmpty();
        assertThat(call("GET usage/report?from=2023-12-01&to=2024-01-01").at("/items/0/byteHours"))
                .hasToString("{\"replica-3\":7440}");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSplitDuringASampleChangesNoSize(int groupsRead) throws Exception {
        Bucket split = bucket("split", "lab", 10);
        group.given().object(split, "a", 200);
        group.given().object(split, "z", 3000);
        group.splits().cut("split", "z");
        sample();
        assertThat(group.calls(UsageCommand.RecordSizes.class)).hasSize(1);
        group.forgetCalls();
        group.intercept(Interceptor.before(_ -> group.splits().cut("split", "k"))
                .onceAfter(groupsRead)
                .when(call -> call.message() instanceof ListPartitionSizes));
        sample();
        assertThat(group.bucket("split").partitions()).hasSize(3);
        assertThat(group.calls(UsageCommand.RecordSizes.class)).isEmpty();
        assertThat(sampler.objects()).hasValue(3);
    }

    @Test
    void eachClassHasItsColumnAndRequestsWithoutABucketCountForTheAccount() throws Exception {
        Meter meter = recorder.of(idOf("lab"), null);
        Map.of(RequestClass.READ, 1, RequestClass.WRITE, 2, RequestClass.LIST, 3, RequestClass.DELETE, 4)
                .forEach((kind, times) -> Collections.nCopies(times, kind).forEach(meter::request));
        meter.received(5);
        meter.sent(6);
        recorder.finish();
        assertThat(call("GET usage/report?by=account").toString().replace("\"", ""))
                .contains("accountId:" + idOf("lab"), "reads:1,writes:2,lists:3,deletes:4,bytesIn:5,bytesOut:6");
        assertThat(column("report?by=bucket", "bucket")).isEmpty();
    }

    @Test
    void newHoldersOfNamesDoNotSeeTheUsageOfDeletedOnes() throws Exception {
        Bucket first = bucket("wares", "shop", 1);
        delete(first);
        call("DELETE accounts/shop");
        call("DELETE tenants/mall");
        now += 1000;
        call("POST tenants {'name':'mall'}");
        call("POST accounts {'name':'shop','tenant':'mall'}");
        download(recorder, first, 7);
        download(recorder, bucket("wares", "shop", 1), 20);
        assertThat(column("report?tenant=mall&account=shop&bucket=wares", "bytesOut"))
                .containsExactly("7", "20");
        assertThat(column("report?account=" + first.owner(), "bytesOut")).containsExactly("7");
        assertThat(column("series?from=1h&bucket=mall:wares", "bytesOut")).containsExactly("27");
        for (Key key : List.of(key("'account':'shop'"), user("shop", "tom", "TENANT_ADMIN"))) {
            use(key);
            for (String query : List.of(
                    "report?by=tenant",
                    "report?account=-",
                    "report?bucket=wares",
                    "report?after=AA",
                    "report?top=5",
                    "series?from=1h")) {
                assertThat(column(query, "bytesOut")).as(query).containsExactly("20");
            }
            assertThat(column("report?after=____", "bytesOut")).isEmpty();
        }
    }

    @Test
    @Tag(Suite.CI)
    void callersSeeOnlyTheirOwnPartAndThePastStaysWithTheOldTenant() throws Exception {
        Bucket moving = bucket("lab-data", "lab", 1);
        download(recorder, moving, 1);
        download(recorder, bucket("wares", "shop", 1), 2);
        call("PUT accounts/lab/tenant {'tenant':'mall'}");
        download(recorder, moving, 3);
        Map.of(
                        user("office", "tom", "TENANT_ADMIN"),
                        List.of("1"),
                        user("shop", "sue", "TENANT_ADMIN"),
                        List.of("3", "2"),
                        key("'account':'lab'"),
                        List.of("3"))
                .forEach((key, bytes) -> {
                    use(key);
                    assertThat(column("report?limit=1", "bytesOut")).isEqualTo(bytes);
                });
    }

    @Test
    void wrongNamesAreRefusedButUnusedAndDeletedSubjectsAreNot() throws Exception {
        bucket("unused", "lab", 1);
        for (String route : List.of("report", "series", "report.csv", "series.csv")) {
            String get = "GET usage/" + route;
            refused(send(get + "?tenant=campos"), 404, "NoSuchEntity");
            refused(send(get + "?account=lap"), 404, "NoSuchAccount");
            refused(send(get + "?tenant=mall&account=lab"), 404, "NoSuchAccount");
            refused(send(get + "?bucket=unusd"), 404, "NoSuchBucket");
            refused(send(get + "?account=shop&bucket=unused"), 404, "NoSuchBucket");
        }
        assertThat(column("report?tenant=campus&account=lab&bucket=unused", "bucket"))
                .isEmpty();
        Bucket gone = bucket("wares", "shop", 1);
        download(recorder, gone, 7);
        delete(gone);
        call("DELETE accounts/shop");
        call("DELETE tenants/mall");
        for (String name : List.of("tenant=mall", "account=shop", "bucket=wares")) {
            assertThat(column("report?" + name, "bytesOut")).containsExactly("7");
            assertThat(column("report?to=2023-11-02&" + name, "bytesOut")).isEmpty();
        }
    }

    @Test
    void namesOutsideTheCallersReachLookUnknown() throws Exception {
        download(recorder, bucket("wares", "shop", 1), 7);
        for (Key key : List.of(key("'account':'lab'"), user("office", "tom", "TENANT_ADMIN"))) {
            use(key);
            Map.of("tenant", "mall", "account", "shop", "bucket", "wares").forEach((level, name) -> {
                String get = "GET usage/report?" + level + "=";
                assertThat(message(send(get + name)))
                        .isNotEmpty()
                        .isEqualTo(message(send(get + "unknown")).replace("unknown", name));
            });
        }
    }

    private static String message(FakeExchange answer) {
        return JsonMapper.shared().readTree(answer.text()).at("/error/message").asString("");
    }

    @Test
    void samplesReportsAndRankingsCoverEveryPage() throws Exception {
        AccountId lab = idOf("lab");
        group.given().bucket("never-used", lab);
        for (int i = 1; i <= 1002; i++) {
            Bucket bucket = group.given().bucket("b" + (1000 + i), lab);
            group.given().object(bucket, "k", i);
            recorder.of(lab, bucket).sent(2000 - i);
        }
        recorder.of(lab, group.bucket("b1500")).request(RequestClass.LIST);
        recorder.deliver();
        sample();
        group.forgetCalls();
        sample();
        assertThat(group.commands()).isEmpty();
        assertThat(sampler.objects()).hasValue(1002);
        assertThat(column("report?by=bucket", "bytesOut"))
                .hasSize(1002)
                .doesNotHaveDuplicates()
                .doesNotContain("0");
        assertThat(column("report?top=3", "storedBytes")).containsExactly("1002", "1001", "1000");
        assertThat(column("report?top=1&order=traffic", "bucket")).containsExactly("b1001");
        assertThat(column("report?top=1&order=requests", "bucket")).containsExactly("b1500");
        sampler.sample(() -> _ -> false);
        assertThat(sampler.objects()).isEmpty();
    }

    @Test
    void byteHoursMayExceedALong() throws Exception {
        group.execute(new UsageCommand.RecordSizes(
                now,
                "p",
                List.of(new BucketSize(bucket("huge", "lab", 1).id(), new Quantity(1_000_000_000_000_000_000L, 1)))));
        now += 2 * DAY;
        assertThat(call("GET usage/report?from=1d").at("/items/0/byteHours/p")).hasToString("24000000000000000000");
    }

    @Test
    void oneWrongClockMovesNoTrafficAndDeletesNothing() throws Exception {
        Bucket bucket = bucket("lab-data", "lab", 1);
        for (long error : List.of(-90 * DAY, -HOUR, HOUR, 900 * DAY)) {
            download(recorder(InstantSource.offset(clock, Duration.ofMillis(error))), bucket, 1);
        }
        group.changeLeader(GroupId.SYSTEM);
        now += 900 * DAY;
        expire();
        now -= 900 * DAY - HOUR;
        download(recorder, bucket, 10);
        assertThat(column("series?from=3h&step=hour", "bytesOut")).containsExactly("0", "4", "10");
    }

    @Test
    void aLongOutageLosesNothingInBoundedMemory() throws Exception {
        AccountId lab = idOf("lab");
        Meter meter = recorder.of(lab, null);
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE)));
        for (int hour = 0; hour < 120_000; hour++) {
            meter.sent(1);
            now += HOUR;
            if (hour % 1000 == 0) {
                assertThatThrownBy(recorder::deliver).isInstanceOf(RefusedException.class);
            }
        }
        // The backlog is noticed at the next delivery.
        assertThat(recorder.metrics().value("coffer.usage.pending.entries"))
                .isEqualTo(Math.ceilDiv(HeapShare.TRAFFIC_COUNTS.entries(250) - 1, 1000) * 1000 + 2);
        group.intercept(Interceptor.NONE);
        recorder.deliver();
        assertThat(column("report?by=tenant", "bytesOut")).containsExactly("120000");
        assertThat(recorder.metrics().value("coffer.usage.pending.entries")).isZero();
    }

    @Test
    void countsDuringDeliveriesAreExact() throws Exception {
        Meter meter = recorder.of(idOf("lab"), null);
        List<Thread> threads = Stream.generate(() -> Thread.ofPlatform()
                        .start(() -> IntStream.range(0, 200_000).forEach(_ -> meter.sent(1))))
                .limit(4)
                .toList();
        while (threads.stream().anyMatch(Thread::isAlive)) {
            recorder.deliver();
        }
        recorder.deliver();
        assertThat(column("report?by=tenant", "bytesOut")).containsExactly("800000");
    }

    @Test
    void badParametersAreNamed() throws Exception {
        Map.of(
                        "report?from=2022-09-30",
                        "before 2022-10-01T00:00:00Z",
                        "report?from=2023-11-01T10:30:00Z",
                        "whole hour",
                        "series?from=1d&to=2d",
                        "before 'to'",
                        "report?to=soon",
                        "'to'",
                        "report?by=user",
                        "tenant, account, bucket",
                        "series?step=week",
                        "hour, day",
                        "report?top=0",
                        "'top'",
                        "report?order=stored",
                        "needs 'top'",
                        "report?after=a.b",
                        "'after'",
                        "report?tenant=mall&bucket=campus:data",
                        "different tenants")
                .forEach((query, message) -> {
                    FakeExchange answer = send("GET usage/" + query);
                    refused(answer, 400, "InvalidArgument");
                    assertThat(answer.text()).contains(message);
                });
        assertThat(column("series?from=2022-10-01&to=9999-01-01", "start")).hasSize(410);
        assertThat(column("series?from=2030-01-01&to=2031-01-01", "start")).isEmpty();
    }
}
