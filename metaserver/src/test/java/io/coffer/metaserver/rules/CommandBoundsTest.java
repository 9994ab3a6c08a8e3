package io.coffer.metaserver.rules;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.bucket.BucketCommand.SetBucketSetting;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.ObjectCommand.PurgePartition;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CommandBoundsTest {
    private static @Nullable Refusal check(Command<?> command) {
        return refusal(() -> CommandBounds.check(command));
    }

    private static Command<?> retention(int days, int years) {
        return new SetBucketSetting(
                BUCKET,
                new BucketSetting.Locks(
                        new ObjectLock(true, new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, days, years))),
                false);
    }

    private static Command<?> purge(int versions) {
        return new PurgePartition(BUCKET, new PartitionId(3), ByteBuffer.allocate(0), versions, 0);
    }

    @Test
    void aRetentionEndsWithinACentury() {
        assertThat(check(retention(0, 100))).isNull();
        assertThat(check(retention(0, 101))).isEqualTo(Refusal.INVALID_ARGUMENT);
        assertThat(check(retention(36_500, 0))).isNull();
        assertThat(check(retention(36_501, 0))).isEqualTo(Refusal.INVALID_ARGUMENT);
        assertThat(check(new SetBucketSetting(BUCKET, new BucketSetting.Locks(new ObjectLock(true, null)), false)))
                .isNull();
    }

    @Test
    void aPurgeGetsSomewhere() {
        assertThat(check(purge(1))).isNull();
        assertThat(check(purge(0))).isEqualTo(Refusal.INVALID_ARGUMENT);
    }
}
