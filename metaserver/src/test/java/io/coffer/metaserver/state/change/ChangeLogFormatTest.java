package io.coffer.metaserver.state.change;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Origin;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.change.RefusedChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Snapshot;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The golden bytes of {@code docs/internals/formats/change-log.md}. */
class ChangeLogFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final List<Subscription> SUBSCRIPTIONS =
            List.of(new Subscription("c", StandardCharsets.UTF_8.encode("d")));

    @Test
    void theRowsOfALogWithOneEntry(@TempDir(factory = MemoryTempDirFactory.class) Path directory)
            throws RefusedException {
        try (TestGroup group = TestGroup.bucket(directory)) {
            group.execute(new ChangeCommand.SetSubscriptions(BUCKET, PARTITION.partition(), 5, SUBSCRIPTIONS));
            group.execute(new ObjectCommand.PutObject(
                    PARTITION.causedBy(new Origin("o", "p", "a", "r", "", "")),
                    "k",
                    TestGroup.OWNER,
                    "e",
                    1,
                    null,
                    new ObjectAttributes(Map.of("content-type", "t"), Map.of()),
                    new Payload.Inline(ByteBuffer.allocate(1)),
                    WriteCondition.NONE,
                    Versioning.UNVERSIONED));
            group.execute(new ChangeCommand.AdvanceCursor(BUCKET, "c", 2, 0, "f", 0));

            StringBuilder text = new StringBuilder();
            try (Snapshot snapshot = group.snapshot();
                    Rows<ByteBuffer> rows = snapshot.scan(ChangeRows.DEFINITIONS, ChangeRows.totals(), null)) {
                for (; rows.valid(); rows.next()) {
                    text.append(HEX.formatHex(rows.key()))
                            .append('=')
                            .append(HEX.formatHex(ScalarRows.BYTES.encode(rows.value())))
                            .append('\n');
                }
            }
            assertThat(text).hasToString("""
                    09=0801105518808080800420072855
                    0a0000000000000007=08051801285538f483b3c19c33421f0a016321020000000000000028b0eab4c19c33380142016648f483b3c19c33
                    0b000000000000000763=64
                    0c00000199c82cc1f40000000000000007=
                    0d00000000000000070000000000000001=0855122d088480b8f6de96900322016b288380b8f6de969003300138014201654a0174520c0a016f1201701a0161220172
                    """);
        }
    }

    @Test
    void onlyTheLogOfAnEventTargetHasAttributesAndOnlyFromVersion7(
            @TempDir(factory = MemoryTempDirFactory.class) Path directory) throws RefusedException {
        try (TestGroup group = TestGroup.bucket(directory)) {
            assertThat(logged(group, "event::a", 1).attributes()).isNull();
            group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
            Origin origin = new Origin("", "", "", "", "h", "a");
            ObjectChange detailed = logged(group, "event::b", 2);
            assertThat(detailed.origin()).isEqualTo(origin);
            assertThat(HEX.formatHex(detailed.toMessage().toByteArray()))
                    .contains("52062a0168320161")
                    .endsWith("b2010812060a016d120176");
            assertThat(logged(group, "c", 3))
                    .returns(null, ObjectChange::attributes)
                    .returns(Origin.UNKNOWN, ObjectChange::origin);
        }
    }

    private static ObjectChange logged(TestGroup group, String consumer, int revision) throws RefusedException {
        group.execute(new ChangeCommand.SetSubscriptions(
                BUCKET, PARTITION.partition(), revision, List.of(new Subscription(consumer, ByteBuffer.allocate(0)))));
        group.execute(new ObjectCommand.PutObject(
                PARTITION.causedBy(revision == 1 ? Origin.UNKNOWN : new Origin("", "", "", "", "h", "a")),
                "k",
                TestGroup.OWNER,
                "e",
                1,
                null,
                new ObjectAttributes(Map.of("swift-md5", "x"), Map.of("m", "v")),
                new Payload.Inline(ByteBuffer.allocate(1)),
                WriteCondition.NONE,
                Versioning.UNVERSIONED));
        return group.ask(new ChangeQuery.ReadChanges(BUCKET, consumer, 0))
                .changes()
                .getLast();
    }

    @Test
    void theDocumentOfSubscriptions() {
        ByteBuffer golden = ByteBuffer.wrap(HEX.parseHex("0a060a0163120164"));
        assertThat(Subscription.encode(SUBSCRIPTIONS)).isEqualTo(golden);
        assertThat(Subscription.decode(golden)).isEqualTo(SUBSCRIPTIONS);
    }

    @Test
    void theRowsOfAChangeThatIsSetAside() {
        RefusedChange change = new RefusedChange(3, "k", StandardCharsets.UTF_8.encode("m"));
        assertThat(HEX.formatHex(ChangeRows.setAside(BUCKET, "c", 3)))
                .isEqualTo("10000000000000000763000000000000000003");
        assertThat(HEX.formatHex(ChangeRows.setAsideCount(BUCKET, "c"))).isEqualTo("11000000000000000763");
        assertThat(HEX.formatHex(ChangeRows.SET_ASIDE.codec().encode(change))).isEqualTo("080312016b1a016d");
    }

    @Test
    void theEntryOfACompletedRestore() {
        ObjectChange change = new ObjectChange(
                1,
                ObjectChange.Kind.RESTORE_COMPLETED,
                ObjectChange.Cause.BY_CLIENT,
                "k",
                new VersionId(1),
                false,
                0,
                "",
                "",
                Origin.UNKNOWN,
                "C",
                2,
                null);
        assertThat(HEX.formatHex(change.toMessage().toByteArray())).isEqualTo("0801101622016b28015200a2010143a80102");
    }
}
