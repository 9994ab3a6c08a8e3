package io.coffer.gateway.feature.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.gateway.core.audit.AuditFiles;
import io.coffer.gateway.core.audit.AuditFilter;
import io.coffer.gateway.core.audit.AuditMirror;
import io.coffer.gateway.core.audit.AuditRecord;
import io.coffer.gateway.core.audit.FileSink;
import io.coffer.gateway.core.audit.Series;
import io.coffer.gateway.store.peer.Omission;
import io.coffer.gateway.store.peer.Omission.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages through the files of two gateways, each of which scans about five records at a time. */
class AuditSearchTest {
    private static final int SCAN_BYTES = 500;
    private static final AuditFilter ALL = filter(0, "");

    private final Nodes nodes = new Nodes();
    private final List<CrashableFileSystem> disks = List.of(new CrashableFileSystem(), new CrashableFileSystem());
    private final List<AuditSearch> gateways = List.of(start(0), start(1));
    private final List<Omission> omissions = new ArrayList<>();
    private int keep = 1000;
    private long fileBytes = 1000;
    private int written;
    private int pages;

    private AuditSearch start(int node) {
        return nodes.start("gw-" + node, Optional.of(new AuditFiles(disks.get(node), SCAN_BYTES)))
                .audit();
    }

    private static AuditFilter filter(long since, String account) {
        return new AuditFilter("", since, Long.MAX_VALUE, account, "", "", "", "", "", "");
    }

    private static long millisOf(int record) {
        return 1_767_261_600_001L + record * 10_000L;
    }

    /** Returns the record's request id. */
    private String write(int node, Series series, String account) throws IOException {
        return write(disks.get(node), series, account);
    }

    private String write(CrashableFileSystem disk, Series series, String account) throws IOException {
        String id = "r" + written;
        append(
                disk,
                series,
                "{\"time\":\"%s\",\"request\":\"%s\",\"account\":\"%s\",\"target\":\"/b/größe\"}\n"
                        .formatted(Instant.ofEpochMilli(millisOf(written++)), id, account));
        return id;
    }

    private void append(CrashableFileSystem disk, Series series, String text) throws IOException {
        new FileSink(disk, fileBytes, keep).write(series, List.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    private List<String> writeChanges(int count, String account) throws IOException {
        List<String> newestFirst = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            newestFirst.addFirst(write(1, Series.CHANGES, account));
        }
        return newestFirst;
    }

    /** The gateways take turns, as they do behind a load balancer. */
    private AuditSearch.Result page(AuditFilter filter, String after, int limit) throws GeneralSecurityException {
        AuditSearch.Result page = gateways.get(pages++ % 2).search(filter, EnumSet.allOf(Series.class), after, limit);
        assertThat(page.records()).hasSizeLessThanOrEqualTo(limit);
        omissions.addAll(page.omissions());
        return page;
    }

    private List<String> from(String cursor, AuditFilter filter, int limit) throws GeneralSecurityException {
        List<String> ids = new ArrayList<>();
        String after = cursor;
        do {
            AuditSearch.Result page = page(filter, after, limit);
            page.records().forEach(found -> ids.add(found.request()));
            after = page.next();
        } while (!after.isEmpty());
        return ids;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1000})
    void everyRecordComesOnceAndNewestFirst(int limit) throws Exception {
        Random random = new Random(limit);
        List<String> all = new ArrayList<>();
        List<String> rare = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            boolean isRare = random.nextInt(15) == 0;
            all.addFirst(write(random.nextInt(4) / 3, Series.values()[random.nextInt(4)], isRare ? "rare" : "usual"));
            if (isRare) {
                rare.addFirst(all.getFirst());
            }
        }
        assertThat(from("", ALL, limit)).isEqualTo(all);
        assertThat(from("", filter(0, "RARE"), limit)).isNotEmpty().isEqualTo(rare);
        assertThat(omissions).isEmpty();
    }

    /** The first gateway stands for a single node, which uses one directory after the other. */
    @Test
    void aDirectoryFindsTheRecordsOfAllThatWereInUseBefore() throws Exception {
        List<CrashableFileSystem> all = List.of(new CrashableFileSystem(), new CrashableFileSystem(), disks.getFirst());
        List<String> newestFirst = new ArrayList<>();
        for (int inUse : new int[] {0, 1, 0, 2}) {
            for (int i = 0; i < 25; i++) {
                newestFirst.addFirst(write(all.get(inUse), Series.values()[i % 2], "usual"));
                AuditMirror.exchange(all.get(inUse), all.get((inUse + 1 + i % 2) % 3));
            }
            AuditMirror.exchange(all.get(inUse), all.get((inUse + 2) % 3));
        }
        List<String> found = new ArrayList<>();
        String after = "";
        do {
            AuditSearch.Result page = gateways.getFirst().search(ALL, EnumSet.allOf(Series.class), after, 7);
            page.records().forEach(record -> found.add(record.request()));
            assertThat(page.omissions()).isEmpty();
            after = page.next();
        } while (!after.isEmpty());
        assertThat(found).isEqualTo(newestFirst);
    }

    @Test
    void aPageEndsWithItsBudgetEvenIfItIsEmpty() throws Exception {
        String wanted = write(1, Series.CHANGES, "rare");
        writeChanges(30, "usual");
        AuditSearch.Result first = page(filter(0, "rare"), "", 10);
        assertThat(first.records()).isEmpty();
        assertThat(first.next()).isNotEmpty();
        assertThat(from(first.next(), filter(0, "rare"), 10)).containsExactly(wanted);
    }

    @Test
    void aRotationBetweenTwoPagesLosesAndRepeatsNothing() throws Exception {
        List<String> all = writeChanges(8, "a");
        AuditSearch.Result first = page(ALL, "", 2);
        writeChanges(30, "a");
        assertThat(from(first.next(), ALL, 2)).isEqualTo(all.subList(2, 8));
        assertThat(omissions).isEmpty();
    }

    @Test
    void keptRecordsAreFoundAndARewriteOfThemIsReported() throws Exception {
        keep = 2;
        List<String> quiet = writeChanges(3, "quiet");
        writeChanges(100, "flood");
        assertThat(from("", filter(0, "quiet"), 10)).isEqualTo(quiet);
        assertThat(omissions).isEmpty();

        AuditSearch.Result page = page(filter(0, "quiet"), "", 1);
        while (page.records().isEmpty()) {
            page = page(filter(0, "quiet"), page.next(), 1);
        }
        writeChanges(20, "flood");
        assertThat(from(page.next(), filter(0, "quiet"), 1)).isEmpty();
        assertThat(omissions).containsExactly(new Omission("gw-1", Reason.ROTATED));
    }

    @Test
    void damageHidesNoOtherRecord() throws Exception {
        fileBytes = 1 << 20;
        String first = write(0, Series.REFUSALS, "a");
        append(
                disks.get(0),
                Series.REFUSALS,
                "x".repeat(300_000) + "\n\n[]\n{\"time\":\"2026-01-01T10:00:00.000Z\",\"req");
        String last = write(0, Series.REFUSALS, "a");
        assertThat(from("", ALL, 10)).containsExactly(last, first);
    }

    @Test
    void aSearchForRecentRecordsReadsAcrossBlocksButNotTheWholeLog() throws Exception {
        fileBytes = 1 << 20;
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 4000; i++) {
            ids.addFirst(write(0, Series.REFUSALS, "a"));
        }
        AuditFiles files = new AuditFiles(disks.getFirst(), 1 << 20);
        AuditFiles.Scan scan = files.scan(Series.REFUSALS, AuditFiles.Position.NEWEST, filter(millisOf(3990), ""), 100);
        assertThat(scan.hits()).extracting(hit -> hit.found().request()).isEqualTo(ids.subList(0, 10));
        assertThat(scan.next()).isEqualTo(AuditFiles.Position.DONE);
        assertThat(Instant.parse(scan.reached())).isAfter(Instant.ofEpochMilli(millisOf(500)));

        AuditSearch whole = new Nodes().start("gw", Optional.of(files)).audit();
        List<String> found = new ArrayList<>();
        String after = "";
        do {
            AuditSearch.Result page = whole.search(ALL, EnumSet.of(Series.REFUSALS), after, 1000);
            page.records().stream().map(AuditRecord::request).forEach(found::add);
            after = page.next();
        } while (!after.isEmpty());
        assertThat(found).isEqualTo(ids);
    }

    @Test
    void eachMissingNodeIsNamedOnceWithItsReason() throws Exception {
        List<String> all = writeChanges(4, "a");
        nodes.register("down", Node.State.DOWN);
        nodes.register("old", Node.State.UP);
        nodes.listening.put(
                nodes.register("broken", Node.State.UP), (_, _) -> CompletableFuture.failedFuture(new IOException()));
        nodes.start("silent", Optional.empty());
        nodes.start("unmounted", Optional.of(new AuditFiles(disks.getFirst().subdirectory("gone"), SCAN_BYTES)));
        assertThat(from("", ALL, 1)).isEqualTo(all);
        assertThat(omissions)
                .containsExactlyInAnyOrder(
                        new Omission("down", Reason.DOWN),
                        new Omission("old", Reason.NOT_CONNECTED),
                        new Omission("broken", Reason.NO_ANSWER),
                        new Omission("silent", Reason.FILES_OFF),
                        new Omission("unmounted", Reason.UNREADABLE));

        AuditFilter ofTenant = new AuditFilter("campus", 0, Long.MAX_VALUE, "", "", "", "", "", "", "");
        assertThat(page(ofTenant, "", 1).omissions())
                .hasSize(5)
                .extracting(Omission::node)
                .containsOnly("");
    }
}
