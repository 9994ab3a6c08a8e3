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

            ## Differences in responses

            - If CopyObject or UploadPartCopy takes longer than ten seconds, its response begins before the result is known. It then has the version ids and the encryption headers,
              but no `x-amz-expiration`. A CompleteMultipartUpload does so only while it verifies a backup target's file against the hash in its name, and then lacks `x-amz-version-id` too.
            - CompleteMultipartUpload with `If-None-Match: *` is refused with 409 if the object was deleted during the upload. In an unversioned bucket
              it succeeds if that object was also created during the upload, or if the upload began before cluster version 2.
              GetObjectLegalHold then also returns `OFF` for an object that never had a legal hold, and GetObject and HeadObject report only an active hold.
            - ListMultipartUploads accepts any upload id as `upload-id-marker`, even that of an upload which was aborted since the last page. Amazon refuses
              ids that do not belong to the key.
            - An empty header counts as absent, as at Amazon, except where that could store unintended data: in the conditions, digests, checksums,
              source or offset of a write.
            - `aws-chunked` is never stored as the `Content-Encoding` of an object, even if its body came without that framing.
            """;

    private static final OperationCatalog CATALOG = CatalogFixture.CATALOG;

    @Test
    void thePageSaysWhatTheCatalogueSays() throws IOException {
        GeneratedPage.assertCurrent("reference/compatibility.md", render());
    }

    @Test
    void everyOperationIsListedOnce() {
        assertThat(offeredAndNot()).doesNotHaveDuplicates();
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
        UnofferedOperation.all().forEach(operation -> names.add(operation.name()));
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
        for (UnofferedOperation unoffered : UnofferedOperation.all()) {
            rows.put(unoffered.name(), "| %s | | no | %s |%n".formatted(unoffered.name(), unoffered.reason()));
        }
        long complete = CATALOG.offered().stream()
                .filter(offered -> offered.limits().isEmpty())
                .count();
        return """
                # Compatibility with Amazon S3

                Coffer offers %2$d of the %1$d operations of Amazon's S3 API, %3$d of them without any limit. The others get 501 `NotImplemented`, and are never
                mistaken for another operation. Every header, parameter and element of an offered operation takes effect or is refused, except for those
                [without an effect](#options-without-an-effect). [Requests for missing features of other stores](dialects.md#other-apis) are refused too.

                Unknown elements are refused. Unknown headers and parameters are ignored, as at Amazon, except for a parameter without a value in a PUT or DELETE.
                On a bucket it gets 501 if it may name a newer operation, as in `DELETE /bucket?feature`, and on an object only if it names an operation of Amazon or MinIO.

                A presigned URL may carry metadata, tags, ACLs, locks, the storage class and conditions as query parameters. They have the same effect as the
                headers, and need the same permissions. Checksums, the source of a copy and encryption must be headers, as at Amazon, and so must the
                `Content-MD5` or checksum of an upload under Object Lock.

                `CompatibilityPageTest` generates this page from `OperationCatalog`, `UnofferedOperation` and `SdkDecisions`.

                | Operation | Request | Offered | Limits or reason |
                | --- | --- | --- | --- |
                """.formatted(rows.size(), CATALOG.offered().size(), complete)
                + String.join("", rows.values())
                + ignored()
                + DIFFERENCES
                + extensions();
    }

    private static String ignored() {
        return """

                ## Options without an effect

                | Header or parameter | Operations | Reason |
                | --- | --- | --- |
                """
                + SdkDecisions.IGNORED.stream()
                        .map(one -> "| `%s` | %s | %s |%n"
                                .formatted(
                                        one.name(),
                                        one.operations().isEmpty() ? "all" : String.join(", ", one.operations()),
                                        one.reason()))
                        .collect(Collectors.joining());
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

                ## Extensions

                These operations come from other dialects of S3. Signatures of version 2 cover their names and values.

                | Operation | Request | Origin and effect |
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
