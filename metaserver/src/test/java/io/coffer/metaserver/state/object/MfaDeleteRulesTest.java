package io.coffer.metaserver.state.object;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.proto.metadata.CommandMessages;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MfaDeleteRulesTest {
    private static final Versioning STALE = Versioning.UNVERSIONED;

    private static BucketSettings settings(Versioning versioning) {
        return BucketSettings.UNSET.with(new BucketSetting.MfaVersions(versioning, true));
    }

    private static DeleteTarget target(@Nullable VersionSelector version) {
        return new DeleteTarget("k", version, WriteCondition.NONE, -1, -1, true);
    }

    private static ObjectCommand.DeleteObject delete(DeleteTarget target) {
        return new ObjectCommand.DeleteObject(PARTITION, target, STALE, OWNER);
    }

    private static Payload oneByte() {
        return new Payload.Inline(ByteBuffer.wrap(new byte[1]));
    }

    private static ObjectCommand.PutObject put() {
        return new ObjectCommand.PutObject(
                PARTITION, "k", OWNER, "00", 1, null, ObjectAttributes.EMPTY, oneByte(), WriteCondition.NONE, STALE);
    }

    @ParameterizedTest
    @EnumSource(names = {"ENABLED", "SUSPENDED"})
    void onlyADeletionWithACodeRemovesAVersion(Versioning versioning, @TempDir Path directory) throws Exception {
        try (TestGroup group = TestGroup.bucket(directory)) {
            VersionSelector first =
                    new VersionSelector.Exact(group.execute(put()).version());
            group.execute(new PartitionCommand.ApplySettings(
                    BUCKET, PARTITION.partition(), settings(versioning).partition()));
            for (ObjectCommand<?> replacing : List.<ObjectCommand<?>>of(
                    put(),
                    new ObjectCommand.AppendObject(
                            PARTITION,
                            "k",
                            OWNER,
                            "00",
                            1,
                            List.of(),
                            false,
                            ObjectAttributes.EMPTY,
                            oneByte(),
                            WriteCondition.NONE,
                            STALE,
                            -1),
                    new ObjectCommand.RenameObject(
                            PARTITION,
                            "k",
                            null,
                            ObjectCondition.NONE,
                            "other",
                            ObjectCondition.NONE,
                            STALE,
                            OWNER,
                            null),
                    delete(target(null)))) {
                assertThat(TestGroup.refusal(() -> group.execute(replacing)))
                        .isEqualTo(versioning == Versioning.ENABLED ? null : Refusal.MFA_REQUIRED);
            }
            assertThat(TestGroup.refusal(() -> group.execute(delete(target(first)))))
                    .isEqualTo(Refusal.MFA_REQUIRED);
            assertThat(group.execute(delete(target(first).withMfa())).version()).isNotNull();

            group.execute(put());
            assertThat(group.execute(new ObjectCommand.PurgePartition(
                                    BUCKET, PARTITION.partition(), ByteBuffer.allocate(0), 100, 0))
                            .bytes())
                    .isZero();
        }
    }

    @Test
    void theStoredFieldsHaveTheseBytes() {
        HexFormat hex = HexFormat.of();
        BucketSettings settings = settings(Versioning.ENABLED);
        assertThat(hex.formatHex(settings.partition().toMessage().toByteArray()))
                .isEqualTo("08011801e00201");
        assertThat(hex.formatHex(settings.toMessage().toByteArray())).isEqualTo("08011801e00201");
        assertThat(hex.formatHex(target(null).withMfa().toMessage().toByteArray()))
                .isEqualTo("0a016b1a0030014801");
        Map.of(true, "ea01050807b00101", false, "ea01050807b80101").forEach((on, golden) -> {
            CommandMessages.Command.Builder command = CommandMessages.Command.newBuilder();
            new BucketCommand.SetBucketSetting(
                            new BucketId(7), new BucketSetting.MfaVersions(Versioning.ENABLED, on), false)
                    .writeTo(command);
            assertThat(hex.formatHex(command.build().toByteArray())).isEqualTo(golden);
        });
    }
}
