package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.CatalogFixture;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.OperationCatalog;
import io.coffer.gateway.SdkDecisions;
import io.coffer.gateway.UnofferedOperation;
import io.coffer.gateway.api.s3.SdkOperation.Option;
import io.coffer.gateway.core.header.HttpDate;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Compares the requests that the AWS SDK knows with the catalogue, with {@link SdkDecisions} and with the answers of a gateway. After an update
 * of the SDK it fails until each addition is decided; see {@code docs/internals/extending.md}.
 */
final class SdkModelTest {
    /** Operations that other SDKs have already. Delete an entry when this one has it too. */
    private static final List<SdkOperation> NEWER = List.of(
            newer("GetBucketDefaultStorageClass", "GET", "/{Bucket}?default-storage-class"),
            newer(
                    "PutBucketDefaultStorageClass",
                    "PUT",
                    "/{Bucket}?default-storage-class",
                    "DefaultStorageClassConfiguration",
                    "DefaultStorageClassConfiguration/DefaultStorageClass"),
            newer("GetPart", "GET", "/{Bucket}/{Key+}?part&partNumber=1&uploadId=$UPLOAD"));

    private static final String NONSENSE = "nonsense";

    /** The values of options that the SDK requires, where not any will do. */
    private static final Map<String, String> REQUIRED = Map.of(
            "id", "one",
            "partNumber", "1",
            "uploadId", "$UPLOAD",
            "x-amz-copy-source", "$BUCKET/source",
            "x-amz-object-attributes", "ETag,ObjectParts",
            "x-amz-rename-source", "source");

    /** Further options that are always sent, because they select the operation or give other options their effect. */
    private static final Map<String, String> ALWAYS = Map.of(
            "key-marker", "a",
            "max-directory-buckets", "1",
            "x-amz-metadata-directive", "REPLACE",
            "x-amz-tagging-directive", "REPLACE");

    /** Their effects need a connection or an event target, so other tests show them. */
    private static final Set<String> NOT_TRIED = Set.of("Content-Length", "x-amz-skip-destination-validation");

    private static final String POLICY = """
            {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::$BUCKET/a"}}""";

    private static final Set<String> OFFERED = CatalogFixture.CATALOG.offered().stream()
            .map(OperationCatalog.Offered::name)
            .collect(Collectors.toSet());

    private static final Pattern TAG = Pattern.compile("<\\w+");

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");
    private final List<String> faults = new ArrayList<>();

    /** By whether their buckets have Object Lock. A scene is replaced after a request has changed it. */
    private final Map<Boolean, Scene> scenes = new HashMap<>();

    private int buckets;

    private static SdkOperation newer(String name, String method, String uri, String... elements) {
        return new SdkOperation(name, method, uri, List.of(), Set.of(elements));
    }

    private static List<SdkOperation> all() {
        return Stream.concat(SdkOperation.ALL.stream(), NEWER.stream()).toList();
    }

    private static List<SdkOperation> offered() {
        return all().stream().filter(one -> OFFERED.contains(one.name())).toList();
    }

    @Test
    void theCatalogueHasTheOperationsOfTheSdk() {
        List<String> listed = new ArrayList<>(OFFERED);
        UnofferedOperation.all().forEach(one -> listed.add(one.name()));
        listed.remove("PostObject"); // Only browsers send it.
        assertThat(all()).extracting(SdkOperation::name).containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void eachOperationReachesItselfOrIsRefused() {
        RouteTable routes = new RouteTable(CatalogFixture.CATALOG.operations());
        for (SdkOperation operation : all()) {
            if (OFFERED.contains(operation.name())) {
                Call call = scene(false).call(operation, null, "");
                RouteTable.Match match = routes.match(
                        PipelineFixture.toSign(operation.method(), call.target(), Headers.of(call.headers())));
                String reached = match instanceof RouteTable.Match.Found found
                        ? found.operation().spec().name()
                        : match.toString();
                expect(reached.equals(operation.name()), "%s is taken for %s", operation.name(), reached);
            } else {
                FakeExchange answer = scene(false).send(operation, null, "", "");
                expect(answer.status() == 501, "%s gets %d %s", operation.name(), answer.status(), answer.text());
            }
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void eachHeaderAndParameterHasAnEffectUnlessItMayBeIgnored() {
        Map<String, String> values = Stream.of(SdkDecisions.OFFERED.strip().split("\\s+"))
                .map(word -> word.split("=", 2))
                .collect(Collectors.toMap(word -> word[0], word -> word.length == 1 ? NONSENSE : word[1]));
        Set<String> unused = new TreeSet<>(values.keySet());
        SdkDecisions.IGNORED.forEach(one -> unused.add(one.name()));
        for (SdkOperation operation : offered()) {
            Map<Boolean, String> usual = new HashMap<>();
            for (Option option : operation.options()) {
                String name = option.name();
                String value = values.get(name);
                unused.remove(name);
                if (SdkDecisions.IGNORED.stream().anyMatch(one -> one.covers(operation.name(), name))) {
                    continue;
                }
                if (value == null) {
                    expect(false, "%s of %s is not decided", name, operation.name());
                } else if (!option.required() && !NOT_TRIED.contains(name)) {
                    expect(hasEffect(operation, option, value, usual), "%s drops %s", operation.name(), name);
                }
            }
        }
        assertThat(faults).isEmpty();
        assertThat(unused).as("decisions about options that the SDK lacks").isEmpty();
    }

    /** @param usual the results without the option, as far as they are known */
    private boolean hasEffect(SdkOperation operation, Option option, String value, Map<Boolean, String> usual) {
        return Stream.of(false, true).anyMatch(locked -> {
            String without = usual.computeIfAbsent(locked, _ -> usualResult(operation, locked));
            return !scene(locked).result(operation, option, value).equals(without);
        });
    }

    private String usualResult(SdkOperation operation, boolean locked) {
        String result = scene(locked).result(operation, null, "");
        assertThat(scene(locked).result(operation, new Option("x-amz-unknown", false, false), NONSENSE))
                .as("%s with a header that has no effect", operation.name())
                .isEqualTo(result);
        return result;
    }

    @Test
    void eachElementIsReadOrRefused() {
        for (SdkOperation operation : offered()) {
            Set<String> undecided = new TreeSet<>(operation.elements());
            for (SampleElement document : documents(operation)) {
                Map<String, SampleElement> elements = document.byPath();
                boolean refused = elements.values().stream().anyMatch(SampleElement::isRefused);
                FakeExchange answer = scene(true).send(operation, null, "", document.toXml(null));
                boolean asDecided = refused ? answer.status() == 501 : answer.status() < 500 && !isMalformed(answer);
                expect(asDecided, "%s gets %d %s", document.toXml(null), answer.status(), answer.text());
                elements.forEach((path, element) -> {
                    expect(operation.elements().contains(path), "the SDK has no %s in %s", path, operation.name());
                    if (element.isRefused()) {
                        undecided.removeIf(other -> (other + "/").startsWith(path + "/"));
                    } else if (!refused
                            && undecided.remove(path)
                            && element.mark().isEmpty()) {
                        // Only the reader of an element notices an unknown child.
                        FakeExchange spoilt = scene(true).send(operation, null, "", document.toXml(element));
                        expect(isMalformed(spoilt), "%s drops the content of %s", operation.name(), path);
                    }
                });
            }
            expect(undecided.isEmpty(), "%s of %s are not decided", undecided, operation.name());
        }
        assertThat(faults).isEmpty();
        assertThat(SdkDecisions.DOCUMENTS.keySet()).isSubsetOf(OFFERED);
    }

    private static boolean isMalformed(FakeExchange answer) {
        return answer.text().contains("<Code>Malformed");
    }

    private static List<SampleElement> documents(SdkOperation operation) {
        return SampleElement.parseAll(SdkDecisions.DOCUMENTS.getOrDefault(operation.name(), ""));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void expect(boolean holds, String fault, Object... details) {
        if (!holds) {
            faults.add(fault.formatted(details));
        }
    }

    private Scene scene(boolean locked) {
        return scenes.computeIfAbsent(locked, Scene::new);
    }

    private static String element(FakeExchange answer, String name) {
        return Pattern.compile("<" + name + ">([^<]*)")
                .matcher(answer.text())
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Call(String target, String[] headers) {}

    /** A bucket with the objects {@code key} and {@code source}, and with an upload of {@code key} that has one part. */
    private final class Scene {
        private final boolean locked;
        private final String bucket = "bucket-" + ++buckets;
        private final String upload;
        private final String etag;

        Scene(boolean locked) {
            this.locked = locked;
            owner.ok(
                    "PUT",
                    "/" + bucket,
                    "",
                    "x-amz-bucket-object-lock-enabled",
                    Boolean.toString(locked),
                    "x-amz-object-ownership",
                    "ObjectWriter");
            owner.ok("PUT", "/" + bucket + "/source", "content");
            String[] retention = {
                "x-amz-object-lock-mode", "GOVERNANCE", "x-amz-object-lock-retain-until-date", "2029-01-01T00:00:00Z"
            };
            owner.ok("PUT", "/" + bucket + "/key", "content", locked ? retention : new String[0]);
            upload = element(owner.ok("POST", "/" + bucket + "/key?uploads", ""), "UploadId");
            etag = uploadPart(upload);
        }

        private String uploadPart(String id) {
            return String.valueOf(owner.ok("PUT", "/" + bucket + "/key?partNumber=1&uploadId=" + id, "part")
                    .headers()
                    .first("ETag"));
        }

        private String fill(String text) {
            return text.replace("$BUCKET", bucket)
                    .replace("$UPLOAD", upload)
                    .replace("$ETAG", etag)
                    .replace("$OWNER", owner.account.canonicalId())
                    .replace("$ACCOUNT", owner.account.id().value())
                    .replace("$NOW", HttpDate.format(store.now() / 1000))
                    .replace("$PAST", HttpDate.format(1_000_000_000))
                    .replace("$LONG", "a".repeat(100));
        }

        /** The operation's request with its usual options, and with one more unless that is null. */
        Call call(SdkOperation operation, @Nullable Option added, String value) {
            String name = operation.name().equals("CreateBucket") ? bucket + "-new" : bucket;
            StringBuilder target = new StringBuilder(
                    fill(operation.uri()).replace("{Bucket}", name).replace("{Key+}", "key"));
            List<String> headers = new ArrayList<>();
            Map<Option, String> options = new HashMap<>();
            for (Option option : operation.options()) {
                String usual =
                        option.required() ? REQUIRED.getOrDefault(option.name(), "a") : ALWAYS.get(option.name());
                if (usual != null) {
                    options.put(option, usual);
                }
            }
            if (added != null) {
                options.put(added, value);
            }
            options.forEach((option, text) -> {
                if (option.inQuery()) {
                    target.append(target.indexOf("?") < 0 ? '?' : '&').append(option.name());
                    target.append('=').append(URLEncoder.encode(fill(text), StandardCharsets.UTF_8));
                } else {
                    // A name that ends with a hyphen is the prefix of many headers.
                    headers.addAll(List.of(option.name().replaceAll("-$", "-a"), fill(text)));
                }
            });
            return new Call(target.toString(), headers.toArray(String[]::new));
        }

        FakeExchange send(SdkOperation operation, @Nullable Option added, String value, String body) {
            Call call = call(operation, added, value);
            FakeExchange answer = owner.send(operation.method(), call.target(), fill(body), call.headers());
            if (answer.status() < 300 && !Set.of("GET", "HEAD").contains(operation.method())) {
                scenes.remove(locked);
            }
            return answer;
        }

        /** The outline of the answer, and of the object afterwards if the request has written one. */
        String result(SdkOperation operation, @Nullable Option added, String value) {
            String body = switch (operation.name()) {
                case "PutObject", "UploadPart" -> "content";
                case "PutBucketPolicy" -> POLICY;
                default ->
                    documents(operation).stream()
                            .findFirst()
                            .map(one -> one.toXml(null))
                            .orElse("");
            };
            FakeExchange answer = send(operation, added, value, body);
            if (scenes.containsKey(locked)) {
                return outline(answer);
            }
            if (operation.name().equals("CreateMultipartUpload")) {
                String id = element(answer, "UploadId");
                String part = "<Part><PartNumber>1</PartNumber><ETag>" + uploadPart(id) + "</ETag></Part>";
                owner.ok(
                        "POST",
                        "/" + bucket + "/key?uploadId=" + id,
                        "<CompleteMultipartUpload>" + part + "</CompleteMultipartUpload>");
            }
            return outline(answer) + outline(owner.send("HEAD", "/" + bucket + "/key", ""));
        }

        /** An answer without the ids, names and times in which any two differ. */
        private String outline(FakeExchange answer) {
            List<String> headers = new ArrayList<>();
            for (Header line : answer.headers()) {
                headers.add(line.value().contains(NONSENSE) ? line.toString() : line.name());
            }
            return answer.status()
                    + element(answer, "Message").replace(bucket, "")
                    + headers
                    + TAG.matcher(answer.text())
                            .results()
                            .map(MatchResult::group)
                            .toList()
                    + answer.text().contains(NONSENSE);
        }
    }
}
