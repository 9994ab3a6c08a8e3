package io.coffer.metaserver.state.object;

import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static io.coffer.metaserver.machine.TestGroup.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.RowInvariants;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Snapshot;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appends, and that what they share is given back exactly when nothing consists of it. */
@NullMarked
class AppendRulesTest {
    private static final Versioning OFF = Versioning.UNVERSIONED;
    private static final Versioning ON = Versioning.ENABLED;

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    private TestGroup group;

    @BeforeEach
    void open() throws RefusedException {
        group = TestGroup.bucket(directory);
    }

    @AfterEach
    void close() throws RefusedException {
        try (Snapshot snapshot = group.snapshot()) {
            RowInvariants.check(snapshot);
        }
        group.close();
    }

    private static ObjectCommand.AppendObject append(
            String key, long size, Payload payload, ObjectAttributes attributes, Versioning versioning, long offset) {
        return new ObjectCommand.AppendObject(
                PARTITION,
                key,
                TestGroup.OWNER,
                TestGroup.ETAG,
                size,
                List.of(),
                false,
                attributes,
                payload,
                WriteCondition.NONE,
                versioning,
                offset);
    }

    private static ObjectCommand.AppendObject append(String key, String text, Versioning versioning) {
        return append(
                key,
                text.length(),
                new Payload.Inline(StandardCharsets.US_ASCII.encode(text)),
                ObjectAttributes.EMPTY,
                versioning,
                -1);
    }

    private ObjectCommand.AppendObject append(String key, ExtentSlice extent, Versioning versioning) {
        return append(
                key, extent.length(), new Payload.Extents(List.of(extent)), ObjectAttributes.EMPTY, versioning, -1);
    }

    private List<ExtentSlice> reclaimed() throws RefusedException {
        group.releaseAll();
        return group.due();
    }

    @Test
    void fromVersion9AnAppendDropsTheMetadataThatDescribeTheFormerBytes() throws RefusedException {
        Map<String, String> given = Map.of("case", "4711", "mtime", "1", "md5chksum", "a", "s3cmd-attrs", "md5:a");
        Payload first = new Payload.Inline(StandardCharsets.US_ASCII.encode("a"));
        group.execute(append("k", 1, first, new ObjectAttributes(Map.of(), given), OFF, -1));
        group.execute(append("k", "b", OFF));
        assertThat(group.get("k").version().attributes().userMetadata()).isEqualTo(given);

        group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_6));
        group.execute(append("k", "c", OFF));
        assertThat(group.get("k").version().attributes().userMetadata()).isEqualTo(Map.of("case", "4711"));
    }

    @Test
    void whatIsReadWhileTheObjectGrowsStaysWhatItWas() throws RefusedException {
        group.execute(put("k", "a"));
        VersionId second = group.execute(append("k", "b", OFF)).version();
        group.execute(append("k", "c", OFF));
        assertThat(group.body("k")).isEqualTo("abc");
        ObjectQuery.ReadRuns read = new ObjectQuery.ReadRuns(PARTITION, "k", second, 0, Long.MAX_VALUE);
        assertThat(TestGroup.text(group.ask(read).runs())).isEqualTo("ab");
        group.releaseAll();
        assertThat(TestGroup.refusal(() -> group.ask(read))).isEqualTo(Refusal.NO_SUCH_KEY);
        assertThat(group.body("k")).isEqualTo("abc");
    }

    @Test
    void theEndOfADeletedVersionIsReclaimedAndItsBeginningWithTheLastThatHasIt() throws RefusedException {
        List<ExtentSlice> extents = List.of(group.extent(10), group.extent(20), group.extent(30));
        List<VersionId> versions = new ArrayList<>();
        versions.add(group.execute(group.putExtents("k", ON, extents.get(0))).version());
        versions.add(group.execute(append("k", extents.get(1), ON)).version());
        versions.add(group.execute(append("k", extents.get(2), ON)).version());
        group.execute(TestGroup.delete("k", new VersionSelector.Exact(versions.get(1)), ON));
        assertThat(reclaimed()).as("a longer version has it").isEmpty();
        group.execute(TestGroup.delete("k", new VersionSelector.Exact(versions.get(2)), ON));
        assertThat(reclaimed()).containsExactlyInAnyOrder(extents.get(1), extents.get(2));
        group.execute(TestGroup.delete("k", new VersionSelector.Exact(versions.get(0)), ON));
        assertThat(reclaimed()).containsExactlyInAnyOrderElementsOf(extents);
    }

    @Test
    void aVersionThatIsNewestAgainGrowsOnItsOwn() throws RefusedException {
        ExtentSlice first = group.extent(10);
        ExtentSlice other = group.extent(20);
        group.execute(group.putExtents("k", ON, first));
        group.execute(append("k", "b", ON));
        VersionId third = group.execute(append("k", other, ON)).version();
        group.execute(TestGroup.delete("k", new VersionSelector.Exact(third), ON));
        group.execute(append("k", "c", ON));
        List<DataRun> runs = group.get("k").runs();
        assertThat(runs.getFirst()).isEqualTo(new DataRun.ExtentRun(first));
        assertThat(TestGroup.text(runs.subList(1, runs.size()))).isEqualTo("bc");
        assertThat(reclaimed()).containsExactly(other);
    }

    @Test
    void aCopyGrowsApartFromItsSource() throws RefusedException {
        group.execute(put("k", "a"));
        CompleteReply source = group.execute(append("k", "b", OFF));
        group.execute(
                put("l", 2, new Payload.Shared(PARTITION, "k", source.version(), 0, 2), WriteCondition.NONE, OFF));
        group.execute(append("k", "c", OFF));
        group.execute(append("l", "d", OFF));
        group.execute(append("k", "e", OFF));
        assertThat(group.body("k")).isEqualTo("abce");
        assertThat(group.body("l")).isEqualTo("abd");
        group.execute(TestGroup.delete("k", null, OFF));
        group.releaseAll();
        assertThat(group.body("l")).isEqualTo("abd");
        group.execute(TestGroup.delete("l", null, OFF));
        group.releaseAll();
        assertThat(group.rows("REQUESTS").stream().filter(row -> row.startsWith("PIECES") || row.startsWith("INLINE")))
                .isEmpty();
    }

    @Test
    void aRepeatedAppendAppendsOnce() throws RefusedException {
        group.execute(put("k", "a"));
        var request = group.request();
        CompleteReply reply = group.execute(request, append("k", "b", OFF));
        assertThat(group.execute(request, append("k", "b", OFF))).isEqualTo(reply);
        assertThat(group.body("k")).isEqualTo("ab");
    }

    @Test
    void anObjectHasTenThousandPartsAtMost() throws RefusedException {
        group.execute(put("k", "a"));
        for (int i = 1; i < StateLimits.MAX_PARTS; i++) {
            group.execute(append("k", "b", OFF));
        }
        assertThat(TestGroup.refusal(() -> group.execute(append("k", "b", OFF))))
                .isEqualTo(Refusal.TOO_MANY_PARTS);
        ObjectReply whole = group.get("k");
        assertThat(whole.runs()).hasSize(StateLimits.MAX_PARTS);
        assertThat(whole.version().size()).isEqualTo(StateLimits.MAX_PARTS);
        group.execute(TestGroup.delete("k", null, OFF));
        group.releaseAll();
    }

    @Test
    void whatIsReadAtOnceIsBounded() throws RefusedException {
        String piece = "x".repeat(StateLimits.MAX_INLINE_BYTES);
        for (int i = 0; i < 5; i++) {
            group.execute(append("k", piece, OFF));
        }
        assertThat(group.get("k").length()).isEqualTo(5L * StateLimits.MAX_INLINE_BYTES);
        assertThat(group.get("k").runs()).hasSize(2);
    }

    @Test
    void aChecksumIsCarriedOnInTheObjectsAlgorithm() throws RefusedException {
        StoredChecksum crc32 = checksum(ChecksumAlgorithm.CRC32, "a");
        group.execute(new ObjectCommand.PutObject(
                PARTITION,
                "k",
                TestGroup.OWNER,
                TestGroup.ETAG,
                1,
                crc32,
                ObjectAttributes.EMPTY,
                new Payload.Inline(StandardCharsets.US_ASCII.encode("a")),
                WriteCondition.NONE,
                OFF));
        List<StoredChecksum> both =
                List.of(checksum(ChecksumAlgorithm.CRC64NVME, "bc"), checksum(ChecksumAlgorithm.CRC32, "bc"));
        assertThat(TestGroup.refusal(() -> group.execute(summed("bc", both, true))))
                .isEqualTo(Refusal.INVALID_APPEND);
        assertThat(group.execute(summed("bc", both, false)).checksum())
                .isEqualTo(checksum(ChecksumAlgorithm.CRC32, "abc"));
        assertThat(group.execute(summed("bc", both.subList(0, 1), false)).checksum())
                .as("nobody knows it")
                .isNull();
    }

    private static ObjectCommand.AppendObject summed(String text, List<StoredChecksum> checksums, boolean strict) {
        return new ObjectCommand.AppendObject(
                PARTITION,
                "k",
                TestGroup.OWNER,
                TestGroup.ETAG,
                text.length(),
                checksums,
                strict,
                ObjectAttributes.EMPTY,
                new Payload.Inline(StandardCharsets.US_ASCII.encode(text)),
                WriteCondition.NONE,
                OFF,
                -1);
    }

    private static StoredChecksum checksum(ChecksumAlgorithm algorithm, String text) {
        var checksummer = algorithm.newChecksummer();
        checksummer.update(StandardCharsets.US_ASCII.encode(text));
        return new StoredChecksum(algorithm, StoredChecksum.Type.FULL_OBJECT, algorithm.encode(checksummer.digest()));
    }

    @Test
    void metadataIsForNewObjects() throws RefusedException {
        ObjectAttributes described = new ObjectAttributes(Map.of(), Map.of("a", "1"));
        Payload payload = new Payload.Inline(StandardCharsets.US_ASCII.encode("b"));
        group.execute(append("k", 1, payload, described, OFF, 0));
        assertThat(group.get("k").version().attributes()).isEqualTo(described);
        assertThat(TestGroup.refusal(() -> group.execute(append("k", 1, payload, described, OFF, 1))))
                .isEqualTo(Refusal.INVALID_APPEND);
    }

    @Test
    void aLockedVersionStaysAndTheLongerOneGetsTheBucketsDefault() throws RefusedException {
        group.execute(new PartitionCommand.ApplySettings(
                TestGroup.BUCKET,
                new PartitionId(3),
                new PartitionSettings(
                        ON, new ObjectLock(true, new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 1, 0)), 2)));
        VersionId locked = group.execute(put("k", "a")).version();
        VersionId longer = group.execute(append("k", "b", OFF)).version();
        assertThat(group.body("k")).isEqualTo("ab");
        for (VersionId version : List.of(locked, longer)) {
            assertThat(TestGroup.refusal(
                            () -> group.execute(TestGroup.delete("k", new VersionSelector.Exact(version), ON))))
                    .isEqualTo(Refusal.OBJECT_LOCKED);
        }
        VersionLock held = VersionLock.NONE.withHold(true);
        group.execute(append(
                "k",
                1,
                new Payload.Inline(StandardCharsets.US_ASCII.encode("c")),
                ObjectAttributes.EMPTY.withLock(held),
                ON,
                2));
        assertThat(group.get("k").version().attributes().lock().hold()).isTrue();
    }
}
