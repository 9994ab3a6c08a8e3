package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.metaserver.memory.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The version ids in responses that take so long that white space is due. */
final class SlowResponseTest {
    private static final String ID = "x-amz-version-id";
    private static final String SOURCE_ID = "x-amz-copy-source-version-id";
    private static final Duration INTERVAL = Duration.ofMillis(2);

    @AutoClose
    private MemoryGateways store;

    private MemoryGateways.Client owner;
    private String source;

    private void start(int clusterVersion) {
        store = new MemoryGateways(clusterVersion);
        S3Settings usual = S3Settings.DEFAULT;
        store.s3 = new S3Settings(List.of(), usual.maxInFlight(), usual.maxConnections(), INTERVAL, List.of());
        store.gateway = store.newGateway();
        owner = store.newAccount("owner");
        owner.ok("PUT", "/files", "");
        owner.ok(
                "PUT",
                "/files?versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        // Bytes in several runs take a query of their own.
        owner.ok("PUT", "/files/piece", "abc");
        owner.ok(
                "PUT",
                "/files/source?compose",
                "<ComposeRequest>" + "<Component><Name>piece</Name></Component>".repeat(2) + "</ComposeRequest>");
        source = idOf(owner.ok("HEAD", "/files/source", ""));
    }

    private FakeExchange complete(String upload, String etag) {
        return owner.ok(
                "POST",
                upload,
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
                        .formatted(etag));
    }

    private static String idOf(FakeExchange exchange) {
        return Objects.requireNonNull(exchange.headers().first(ID), ID);
    }

    /** A new checksum makes the copy read the bytes. */
    private FakeExchange copyTo(String target) {
        return owner.signed(
                "PUT", target, "", "x-amz-copy-source", "files/source", "x-amz-checksum-algorithm", "SHA256");
    }

    /** Delays the reads of the copy's own thread until the response has begun. */
    private void sendWithEarlyHead(FakeExchange exchange) {
        Thread request = Thread.currentThread();
        store.metadata.intercept(Interceptor.before(
                        _ -> await().pollInterval(INTERVAL).until(() -> exchange.flushes() > 0))
                .when(call -> call.message() instanceof ObjectQuery<?>
                        && !Thread.currentThread().equals(request)));
        store.gateway.s3().handle(exchange);
        store.metadata.intercept(Interceptor.NONE);
        assertThat(exchange.flushes()).isPositive();
        assertThat(exchange.text()).contains("<ETag>");
        assertThat(exchange.headers().first(SOURCE_ID)).isEqualTo(source);
    }

    private void delay(Class<?> command) {
        store.metadata.intercept(Interceptor.before(_ -> LockSupport.parkNanos(20 * INTERVAL.toNanos()))
                .when(call -> command.isInstance(call.message())));
    }

    @Test
    void aCopyKeepsTheIdThatItsEarlyHeadNames() {
        start(KnownVersions.OWN.newest());
        FakeExchange copy = copyTo("/files/copy");
        sendWithEarlyHead(copy);
        String id = idOf(copy);

        assertThat(idOf(owner.ok("HEAD", "/files/copy", ""))).isEqualTo(id);
        owner.ok("PUT", "/files/copy", "later");
        assertThat(owner.ok("GET", "/files?versions", "").text()).contains(id);
        assertThat(owner.ok("GET", "/files/copy?versionId=" + id, "").text()).isEqualTo("abcabc");
        owner.ok("DELETE", "/files/copy?versionId=" + id, "");
        assertThat(owner.send("GET", "/files/copy?versionId=" + id, "").status())
                .isEqualTo(404);
    }

    @Test
    void aListingContinuesAfterADeletedVersionWithSuchAnId() {
        start(KnownVersions.OWN.newest());
        String older = idOf(owner.ok("PUT", "/files/copy", "older"));
        FakeExchange copy = copyTo("/files/copy");
        sendWithEarlyHead(copy);
        String newer = idOf(owner.ok("PUT", "/files/copy", "newer"));

        String listing = "/files?versions&prefix=copy&max-keys=2";
        String first = owner.ok("GET", listing, "").text();
        assertThat(first).contains(newer, idOf(copy));
        owner.ok("DELETE", "/files/copy?versionId=" + idOf(copy), "");

        String marker = first.replaceAll("(?s).*<NextVersionIdMarker>(.*)</NextVersionIdMarker>.*", "$1");
        assertThat(owner.ok("GET", listing + "&key-marker=copy&version-id-marker=" + marker, "")
                        .text())
                .contains(older)
                .doesNotContain(newer);
    }

    @Test
    void anUnfinishedUpgradeNamesNoIdEarly() {
        start(KnownVersions.RELEASE_0_6 - 1);
        FakeExchange copy = copyTo("/files/copy");
        sendWithEarlyHead(copy);

        assertThat(copy.headers().first(ID)).isNull();
        assertThat(owner.ok("GET", "/files/copy", "").text()).isEqualTo("abcabc");
    }

    @Test
    void aCopyWhoseCommitIsSlowNamesItsVersion() {
        start(KnownVersions.OWN.newest());
        delay(ObjectCommand.PutObject.class);
        FakeExchange copy = copyTo("/files/copy");
        store.gateway.s3().handle(copy);

        assertThat(idOf(copy)).isEqualTo(idOf(owner.ok("HEAD", "/files/copy", "")));
    }

    @Test
    void aSlowUploadByCopiesNamesItsSourceAndItsVersion() {
        start(KnownVersions.OWN.newest());
        String upload = "/files/copy?uploadId="
                + owner.ok("POST", "/files/copy?uploads", "").element("UploadId");
        FakeExchange part = owner.signed(
                "PUT",
                upload + "&partNumber=1",
                "",
                "x-amz-copy-source",
                "files/source",
                "x-amz-copy-source-range",
                "bytes=1-3");
        sendWithEarlyHead(part);
        assertThat(part.headers().first("x-amz-server-side-encryption")).isEqualTo("AES256");

        delay(UploadCommand.CompleteUpload.class);
        FakeExchange completion = complete(upload, part.element("ETag"));
        assertThat(idOf(completion)).isEqualTo(idOf(owner.ok("HEAD", "/files/copy", "")));
    }
}
