package io.coffer.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.GeneratedPage;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.Route;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/compatibility.md} is written from the catalogue: run with {@code -Dcoffer.docs=write} after changing it. */
class CompatibilityPageTest {

    private static final String DIFFERENCES = """

            ## Where answers differ from Amazon's

            - When CompleteMultipartUpload, CopyObject or UploadPartCopy takes longer than ten seconds, its answer begins before the result is known. It
              has the headers that are known by then: those of the encryption, but no `x-amz-version-id` and no `x-amz-expiration`.
            - CompleteMultipartUpload with `If-None-Match: *` is refused with 409 when the object was deleted during the upload. In a bucket without versions
              it is not if that object was also created during the upload, or if the upload began before an upgrade from the first release was finished.
            - SHA-512, MD5 and XXHASH checksums are refused with 501 `NotImplemented` in a cluster whose [upgrade](../operate/upgrade.md) from the first
              release isn't finished.
            - ListMultipartUploads takes any upload's id as `upload-id-marker`, also of one that was aborted since the last page; Amazon refuses ids that don't
              belong to the key.
            - In a cluster whose [upgrade](../operate/upgrade.md) from the first release isn't finished, GetObjectLegalHold answers `OFF` also for an object that
              never had a legal hold, and GetObject and HeadObject tell of a hold only while it is on.
            - A header without a value is taken as absent, as at Amazon, except where that could store something else than was meant: conditions of writes,
              digests and checksums, and the source or offset of a write.
            - `aws-chunked` is never stored as the `Content-Encoding` of an object, even if its body came without that framing.
            """;

    private static final OperationCatalog CATALOG = CatalogFixture.CATALOG;

    @Test
    void thePageSaysWhatTheCatalogueSays() throws IOException {
        GeneratedPage.assertCurrent("reference/compatibility.md", render());
    }

    @Test
    void everyOperationIsListedOnce() {
        assertThat(offeredAndNot()).doesNotHaveDuplicates().hasSize(113);
    }

    @Test
    void noTwoOperationsHaveTheSameRoute() {
        assertThat(CATALOG.operations())
                .extracting(operation -> operation.spec().route())
                .doesNotHaveDuplicates();
    }

    private static List<String> offeredAndNot() {
        List<String> names =
                CATALOG.offered().stream().map(OperationCatalog.Offered::name).collect(Collectors.toList());
        OperationCatalog.unoffered().forEach(operation -> names.add(operation.name()));
        return names;
    }

    private static String render() {
        Map<String, String> rows = new TreeMap<>();
        for (OperationCatalog.Offered offered : CATALOG.offered()) {
            rows.put(
                    offered.name(),
                    "| %s | %s | %s | %s |%n"
                            .formatted(
                                    offered.name(),
                                    request(offered.operation()),
                                    offered.limits().isEmpty() ? "yes" : "partly",
                                    offered.limits()));
        }
        for (OperationCatalog.Unoffered unoffered : OperationCatalog.unoffered()) {
            rows.put(unoffered.name(), "| %s | | no | %s |%n".formatted(unoffered.name(), unoffered.reason()));
        }
        long complete = CATALOG.offered().stream()
                .filter(offered -> offered.limits().isEmpty())
                .count();
        return """
                # Compatibility with Amazon S3

                Of the %d operations of Amazon's S3 API, %d are offered, %d of them without any limit. A request for one that isn't
                is answered with 501 `NotImplemented`; none is ever taken for another operation. Headers that ask for what isn't
                offered (checksums of new algorithms, dual-layer encryption) are refused, other unknown headers are ignored.

                A presigned link may hold what a write asks for as parameters of its query instead of headers: metadata, tags, access control lists, locks,
                the storage class and conditions. They are obeyed and need the same permissions as the headers. Checksums, the source of a copy and encryption
                must be headers, as at Amazon. So must a digest of what will be locked: `Content-MD5` or a checksum.

                This page is written by `CompatibilityPageTest` from the catalogue of operations; don't edit it.

                | Operation | Request | Offered | Limits, or why not |
                | --- | --- | --- | --- |
                """.formatted(rows.size(), CATALOG.offered().size(), complete)
                + String.join("", rows.values())
                + DIFFERENCES
                + extensions();
    }

    private static String extensions() {
        Map<String, String> rows = new TreeMap<>();
        for (OperationCatalog.Extension extension : CATALOG.extensions()) {
            String name = extension.operation().spec().name();
            rows.put(
                    name,
                    "| %s | %s | %s |%n".formatted(name, request(extension.operation()), extension.description()));
        }
        return """

                ## What Amazon S3 hasn't

                Extensions of dialects of S3. Signatures of version 2 cover their names and values.

                | Operation | Request | Whose, and what it does |
                | --- | --- | --- |
                """ + String.join("", rows.values());
    }

    private static String request(Operation operation) {
        Route route = operation.spec().route();
        StringBuilder request = new StringBuilder("`").append(route.method());
        request.append(
                switch (route.kind()) {
                    case SERVICE -> " /";
                    case BUCKET -> " /bucket";
                    case OBJECT -> " /bucket/key";
                    case CONTROL -> " /v20180820/tags/ARN";
                });
        String query = java.util.stream.Stream.concat(
                        route.subresources().stream().sorted(),
                        new TreeMap<>(route.queryValues())
                                .entrySet().stream()
                                        .map(entry -> entry.getKey() + "="
                                                + (entry.getValue().isEmpty() ? "…" : entry.getValue())))
                .collect(Collectors.joining("&"));
        if (!query.isEmpty()) {
            request.append('?').append(query);
        }
        request.append('`');
        route.headers()
                .forEach(header -> request.append(" with `").append(header).append('`'));
        return request.toString();
    }
}
