package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The restores of archived versions in the three listings. */
final class RestoreStatusTest {
    private static final String HEADER = "x-amz-optional-object-attributes";
    private static final ClassMark ARCHIVE = new ClassMark(0x4000_0000_0000_0001L, true);
    private static final String EXPIRY = "2027-03-12T00:00:00.000Z";
    private static final String BEGUN = "<IsRestoreInProgress>true</IsRestoreInProgress>";
    private static final String DONE =
            "<IsRestoreInProgress>false</IsRestoreInProgress><RestoreExpiryDate>" + EXPIRY + "</RestoreExpiryDate>";
    private static final Pattern ENTRY =
            Pattern.compile("<Key>([^<]*)</Key>.*?</StorageClass>(?:<RestoreStatus>(.*?)</RestoreStatus>)?");

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");
    private Partition partition;
    private PartitionRef ref;

    @BeforeEach
    void makeBucket() {
        owner.ok("PUT", "/films", "");
        owner.ok(
                "PUT",
                "/films?versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        Bucket bucket = store.metadata.bucket("films");
        partition = bucket.partitions().getFirst();
        ref = MetadataService.ref(bucket, partition);
    }

    private void archive(String key) {
        FakeExchange put =
                owner.ok("PUT", "/films/" + key, "content", "x-amz-meta-secret", "a", "x-amz-tagging", "b=c");
        VersionId version = ((VersionSelector.Exact) parse(put)).version();
        store.metadata.execute(
                partition.group(),
                new TierCommand.SetClasses(ref, List.of(new ClassChange(key, version, 0, ARCHIVE, "GLACIER"))));
    }

    private static VersionSelector parse(FakeExchange put) {
        try {
            return VersionIds.parse(String.valueOf(put.headers().first(VersionIds.HEADER)));
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
    }

    private void beginRestore(String key) {
        archive(key);
        owner.ok("POST", "/films/" + key + "?restore", "<RestoreRequest><Days>2</Days></RestoreRequest>");
    }

    private void finishRestores() {
        for (VersionRestore pending : store.metadata
                .ask(partition.group(), new TierQuery.ListRestores(null, 1000))
                .restores()) {
            VersionRestore done = pending.until(Instant.parse(EXPIRY).toEpochMilli());
            store.metadata.execute(partition.group(), new TierCommand.FinishRestore(ref, done));
        }
    }

    private List<String> listed(String query) {
        String page =
                owner.ok("GET", "/films" + query, "", HEADER, "RestoreStatus").text();
        return ENTRY.matcher(page)
                .results()
                .map(entry -> entry.group(1) + (entry.group(2) == null ? "" : " " + entry.group(2)))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?list-type=2", "?versions"})
    void aListingShowsRestoresOnRequestAndNothingElseThatIsNew(String query) {
        beginRestore("thawed");
        finishRestores();
        beginRestore("thawing");
        archive("frozen");
        owner.ok("PUT", "/films/warm", "content");

        store.metadata.forgetCalls();
        String plain = owner.ok("GET", "/films" + query, "").text();
        assertThat(store.metadata.calls(TierQuery.GetRestore.class)).isEmpty();
        assertThat(listed(query)).containsExactly("frozen", "thawed " + DONE, "thawing " + BEGUN, "warm");
        assertThat(store.metadata.calls(TierQuery.GetRestore.class)).hasSize(3);
        assertThat(owner.ok("GET", "/films" + query, "", HEADER, "RestoreStatus")
                        .text()
                        .replaceAll("<RestoreStatus>.*?</RestoreStatus>", ""))
                .isEqualTo(plain);

        store.pass(Duration.ofDays(3));
        assertThat(listed(query)).containsExactly("frozen", "thawed", "thawing " + BEGUN, "warm");
    }

    @Test
    void aRestoreBelongsToOneVersion() {
        beginRestore("film");
        archive("film");
        assertThat(listed("?versions")).containsExactly("film", "film " + BEGUN);
        assertThat(listed("?versions&metadata=true")).containsExactly("film", "film " + BEGUN);
        assertThat(listed("?list-type=2")).containsExactly("film");
    }

    @Test
    void aLongPageHasAllItsRestores() {
        IntStream.range(100, 230).forEach(i -> beginRestore("film-" + i));
        assertThat(listed("?list-type=2")).hasSize(130).allMatch(entry -> entry.endsWith(BEGUN));
    }

    @Test
    void anUnknownAttributeIsRefused() {
        assertThat(owner.send("GET", "/films", "", HEADER, "RestoreStatus, Colour")
                        .text())
                .contains("<Code>InvalidArgument</Code>");
    }
}
