package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.metaserver.memory.Interceptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AdminArchiveTest extends DeliveryFixture {
    private static final String FOLDER = "GET buckets/media/archive?prefix=a/";
    private static final String END_OF_DIRECTORY = "PK\5\6";

    @Test
    void aFolderIsStreamedWhereS3DoesNotGiveItAndIsAudited() throws Exception {
        put("a/sub/про.txt", "two");
        put("a/empty/", "");
        put("a/zero", "");
        put("ab", "outside");
        set("buckets/media", "s3.access-mode", "cdn-origin");
        audited.clear();

        FakeExchange answer = admin(lab, FOLDER, "Range", "bytes=0-1");

        assertThat(unpacked(answer))
                .containsExactly(
                        entry("empty/", ""),
                        entry("one.txt", "0123456789"),
                        entry("sub/про.txt", "two"),
                        entry("zero", ""));
        assertThat(answer.headers().first("Content-Disposition")).isEqualTo("attachment; filename*=UTF-8''a.zip");
        assertThat(audited).singleElement().satisfies(event -> {
            assertThat(event.operation()).isEqualTo("DownloadArchive");
            assertThat(event.toString()).contains("prefix=a/", "objects=4");
        });
    }

    @Test
    void aSelectionHasEachObjectOnceAndNamesTheMissingOnes() throws Exception {
        put("a/sub/two", "2");
        put("a/other", "3");

        assertThat(unpacked(admin(lab, FOLDER + "&name=sub/&name=sub/two&name=one.txt&name=gone")))
                .containsOnlyKeys("sub/two", "one.txt", "SKIPPED.txt")
                .hasEntrySatisfying("SKIPPED.txt", text -> assertThat(text).endsWith("\nNoSuchKey\ta/gone\n"));
    }

    @Test
    void namesStayInsideTheDirectoryAndDiffer() throws Exception {
        List<String> paths = List.of("", "../up", "/root", "C:\\x", "ONE.txt", "SKIPPED.txt", "d", "d-", "d/", "d/e\n");
        paths.forEach(path -> put("a/" + path, "of " + path));

        assertThat(unpacked(admin(lab, FOLDER)))
                .containsOnly(
                        entry("_ (2)", "of "),
                        entry("___/up", "of ../up"),
                        entry("_/root", "of /root"),
                        entry("C__x", "of C:\\x"),
                        entry("ONE.txt", "of ONE.txt"),
                        entry("SKIPPED (3).txt", "of SKIPPED.txt"),
                        entry("d (4)", "of d"),
                        entry("d-", "of d-"),
                        entry("d/_", "of d/"),
                        entry("d/e_", "of d/e\n"),
                        entry("one (5).txt", "0123456789"));
    }

    @Test
    void theFolderAndEachObjectTakeTheirPermissions() throws Exception {
        put("a/secret", "hidden");
        put("a/closed/x", "unlisted");
        Key reader = user("reader", """
                {'Effect':'Allow','Action':'s3:ListBucket','Resource':'*','Condition':{'StringEquals':{'s3:prefix':'a/'}}},
                {'Effect':'Allow','Action':'s3:GetObject','Resource':'arn:aws:s3:::media/a/one*'}""");

        assertThat(unpacked(admin(reader, FOLDER)))
                .containsOnlyKeys("one.txt", "SKIPPED.txt")
                .hasEntrySatisfying("SKIPPED.txt", text -> assertThat(text).contains("AccessDenied\ta/secret\n"));
        says(admin(reader, "GET buckets/media/archive"), 403, "s3:ListBucket");
        says(admin(reader, FOLDER + "&name=closed/"), 403, "s3:ListBucket");

        set("buckets/media", "s3.access-mode", "write-only");
        says(admin(lab, FOLDER), 403, "only a full operator");
        assertThat(unpacked(admin(ROOT, FOLDER))).containsEntry("secret", "hidden");
    }

    @Test
    void aBucketPolicyAdmitsAnotherAccount() throws Exception {
        String id = asRoot("POST accounts {'name':'guest'}").get("accountId").asString();
        Key guest = key("'account':'guest'");
        String one = "GET buckets/media/object?key=a/one.txt";
        says(admin(guest, FOLDER), 403, "AccessDenied");
        says(admin(guest, one), 403, "AccessDenied");

        configure("policy", """
                {"Statement":[{"Effect":"Allow","Principal":{"AWS":"%s"},"Action":["s3:GetObject","s3:ListBucket"],
                "Resource":["arn:aws:s3:::media","arn:aws:s3:::media/*"]}]}""".formatted(id));

        has(admin(guest, one), 200, "0123456789");
        assertThat(unpacked(admin(guest, FOLDER))).containsOnlyKeys("one.txt");
    }

    @Test
    void aFailureMidwayLeavesNoCompleteArchive() {
        put("a/two.txt", "2");
        AtomicInteger reads = new AtomicInteger();
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "broken"))
                .when(call -> call.toString().contains("a/two.txt") && reads.incrementAndGet() > 0));

        FakeExchange answer = admin(lab, FOLDER);

        assertThat(reads).hasPositiveValue();
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.finished()).isFalse();
        assertThat(answer.text()).doesNotContain(END_OF_DIRECTORY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST keys/KEY/disable", "POST keys/KEY/rotate", "POST tenants/campus/disable"})
    void anArchiveEndsWithItsKey(String change) {
        put("a/two.txt", "2");
        AtomicBoolean changed = new AtomicBoolean();
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "never thrown"))
                .when(call -> {
                    if (call.toString().contains("a/one.txt") && !changed.getAndSet(true)) {
                        asRoot(change.replace("KEY", lab.id()));
                        aSecondPasses();
                    }
                    return false;
                }));

        FakeExchange answer = admin(lab, FOLDER);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.finished()).isFalse();
    }

    @Test
    void badRequestsAreRefusedBeforeTheFirstByteAndADryRunSendsNone() {
        says(admin(lab, "GET buckets/media/archive?prefix=a"), 400, "end with a slash");
        says(admin(lab, "GET buckets/media/archive?prefix=b/&dryRun=true"), 404, "no objects");
        has(admin(lab, FOLDER + "&dryRun=true"), 200, "");
    }

    @Test
    void aViewServesDownloadsUnderTheRightsOfItsBucketButNoLinksOrSearches() throws Exception {
        makeView();
        put("a/one.txt", "ruined");
        put("a/later", "x");
        Key reader = user("reader", "{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::media*'}");
        Key byName = user("by-name", "{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::then*'}");

        has(admin(reader, "GET buckets/then/object?key=a/one.txt"), 200, "0123456789");
        assertThat(unpacked(admin(reader, "GET buckets/then/archive")))
                .containsExactly(entry("a/one.txt", "0123456789"));
        says(admin(byName, "GET buckets/then/object?key=a/one.txt"), 403, "s3:GetObject");
        says(admin(byName, "GET buckets/then/archive"), 403, "s3:ListBucket");
        says(admin(lab, "POST buckets/then/delivery/links {'key':'a/one.txt'}"), 403, "view");
        says(admin(lab, "GET buckets/then/search"), 403, "view");
        set("buckets/media", "s3.access-mode", "write-only");
        says(admin(lab, "GET buckets/then/archive"), 403, "only a full operator");
    }

    @Test
    void anArchiveEndsWithItsView() throws Exception {
        put("a/two.txt", "2");
        makeView();
        AtomicBoolean deleted = new AtomicBoolean();
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "never thrown"))
                .when(call -> {
                    if (call.toString().contains("a/one.txt") && !deleted.getAndSet(true)) {
                        asRoot("DELETE views/then");
                    }
                    return false;
                }));

        FakeExchange answer = admin(lab, "GET buckets/then/archive");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.finished()).isFalse();
    }

    private void makeView() throws Exception {
        aSecondPasses();
        call("PUT buckets/media/window {'length':'1d'}");
        aSecondPasses();
        call("POST buckets/media/views {'name':'then','at':'%s'}".formatted(Instant.ofEpochMilli(now)));
        aSecondPasses();
    }

    static Map<String, String> unpacked(FakeExchange answer) throws IOException {
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.finished()).isTrue();
        assertThat(answer.text()).contains(END_OF_DIRECTORY);
        Map<String, String> entries = new LinkedHashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(answer.bytes()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return entries;
    }
}
