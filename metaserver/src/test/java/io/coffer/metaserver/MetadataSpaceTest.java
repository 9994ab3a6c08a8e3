package io.coffer.metaserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.machine.TestGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class MetadataSpaceTest implements SpaceClaim.State {
    private static final long GIB = 1L << 30;
    private static final Command<?> WRITE = Servers.put("key", "etag", WriteCondition.NONE);
    private static final Command<?> DELETE = new UploadCommand.AbortUpload(
            new PartitionRef(new BucketId(1), new PartitionId(1), 1), "key", new UploadId(1, 1));
    private static final Command<?> EXPIRY = new ReclaimCommand.ReleaseParts(1);

    private HistoryReply history = new HistoryReply(Long.MAX_VALUE, 0, 0, 0, 0, 0, 0, false);
    private final ManualTime time = new ManualTime(0);
    private final long reserve = MetadataSpace.reserveBytes(100 * GIB);
    private long free = 50 * GIB;
    private boolean silent;
    private int shrunk;
    private MetadataSpace space;

    @BeforeEach
    void open() throws IOException {
        space = new MetadataSpace(this::probe, time, () -> shrunk++);
    }

    private FileSystem.Space probe() throws IOException {
        if (silent) {
            throw new IOException("no answer");
        }
        return new FileSystem.Space(100 * GIB, free);
    }

    @Test
    void theReserveIsAPartOfTheDiskWithinBounds() {
        assertThat(MetadataSpace.reserveBytes(0)).isZero();
        assertThat(MetadataSpace.reserveBytes(400L << 20)).isEqualTo(100L << 20);
        assertThat(MetadataSpace.reserveBytes(4 * GIB)).isEqualTo(128L << 20);
        assertThat(MetadataSpace.reserveBytes(100 * GIB)).isEqualTo(2 * GIB);
        assertThat(MetadataSpace.reserveBytes(20_000 * GIB)).isEqualTo(16 * GIB);
    }

    @Test
    void insideTheReserveOnlyDeletesGoOn() {
        assertTaken(WRITE);
        becomes(reserve);
        assertTaken(WRITE);
        assertThat(space.isTight()).isFalse();
        becomes(reserve - 1);
        assertRefused(WRITE);
        assertThat(space.isTight()).isTrue();
        assertTaken(DELETE);
        becomes(reserve / 4);
        assertTaken(EXPIRY);
        assertThat(space.hasRoom()).isTrue();
        becomes(reserve / 4 - 1);
        assertRefused(EXPIRY);
        assertThat(space.hasRoom()).isFalse();
    }

    @Test
    void clientsCannotUseUpTheRoomOfRecoveryNorRecoveryThatOfTheExpiry() {
        Command<?> marker = TestGroup.delete("key", null, Versioning.ENABLED);
        Command<?> deletion = TestGroup.delete("key", null, Versioning.UNVERSIONED);
        becomes(reserve - 1);
        List.of(marker, deletion, rollback(false)).forEach(this::assertTaken);

        becomes(reserve / 2);
        List.of(marker, rollback(false)).forEach(this::assertRefused);
        List.of(deletion, rollback(true)).forEach(this::assertTaken);

        becomes(reserve / 3);
        assertRefused(deletion);
        assertTaken(rollback(true));

        becomes(reserve / 4);
        assertRefused(rollback(true));
        assertTaken(EXPIRY);
    }

    @Test
    void deletionsUnderAWindowGetNoReserveUnlessAnUndeletionWaitsForThem() {
        Command<?> purge =
                new ObjectCommand.PurgePartition(TestGroup.BUCKET, new PartitionId(1), ByteBuffer.allocate(0), 1, 0);
        becomes(reserve - 1);
        assertTaken(purge);

        history = new HistoryReply(1, 0, 0, 0, 0, 0, 0, false);
        List.of(purge, TestGroup.delete("key", null, Versioning.UNVERSIONED)).forEach(this::assertRefused);
        history = new HistoryReply(1, 0, 0, 0, 0, 0, 0, true);
        assertTaken(purge);
    }

    @Test
    void theRollbackOfABackupTargetCanRecordItsPeriodInTheReserve() {
        ByteBuffer content = ByteBuffer.allocate(1);
        becomes(reserve / 3);
        assertTaken(new BucketCommand.SetBucketDocument(TestGroup.BUCKET, DocumentKind.ABANDONED_PERIODS, content));
        assertRefused(new BucketCommand.SetBucketDocument(TestGroup.BUCKET, DocumentKind.CORS, content));
    }

    private static Command<?> rollback(boolean ofOperator) {
        return new RollBackKeys(TestGroup.PARTITION, 1, 1, TestGroup.OWNER, ofOperator, List.of(), true);
    }

    @Override
    @SuppressWarnings("unchecked") // the commands of these tests ask for nothing else
    public <R extends Reply> R answer(Query<R> query) {
        return (R) history;
    }

    @Test
    void itGoesOnByItselfWhenThereIsRoomAgain() {
        becomes(0);
        assertRefused(WRITE);
        becomes(reserve);
        assertTaken(WRITE);
    }

    @Test
    void whatCanBeGivenBackIsAskedForNowAndThen() {
        becomes(reserve - 1);
        assertRefused(WRITE);
        assertRefused(WRITE);
        assertThat(shrunk).isEqualTo(1);
        becomes(reserve - 2);
        assertRefused(WRITE);
        assertThat(shrunk).isEqualTo(1);
        time.advance(Duration.ofSeconds(10));
        assertRefused(WRITE);
        assertThat(shrunk).isEqualTo(2);
        becomes(reserve);
        time.advance(Duration.ofSeconds(10));
        assertTaken(WRITE);
        assertThat(shrunk).isEqualTo(2);
    }

    @Test
    void whoeverElseLacksRoomHasItGivenBackToo() {
        space.giveBack();
        space.giveBack();
        assertThat(shrunk).isEqualTo(1);
        time.advance(Duration.ofSeconds(10));
        space.giveBack();
        assertThat(shrunk).isEqualTo(2);
    }

    @Test
    void aDiskThatDoesNotAnswerIsTakenToBeAsItWas() {
        silent = true;
        becomes(0);
        assertTaken(WRITE);
    }

    private void becomes(long bytes) {
        free = bytes;
        time.advance(Duration.ofMillis(50));
    }

    private void assertTaken(Command<?> command) {
        assertThatCode(() -> space.requireRoomFor(command, this)).doesNotThrowAnyException();
    }

    private void assertRefused(Command<?> command) {
        assertThatThrownBy(() -> space.requireRoomFor(command, this))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.NO_SPACE));
    }
}
