package io.coffer.gateway.store.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.common.metadata.change.RefusedChange;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * One gateway's access to the cursor of one consumer. A refusal means that the cursor is gone, or belongs to another gateway.
 *
 * @param holder the name of the gateway in leases
 * @param wanted whether the gateway should go on with the work. Ask it after some progress, because the question ends an earlier failure of the job
 */
public record Turn(
        MetadataService metadata,
        GroupId group,
        BucketId bucket,
        String consumer,
        long holder,
        BooleanSupplier wanted) {
    /** Acknowledges the entries up to a position, and renews the lease. A failure postpones the next turn. */
    public ChangeCursor advance(long position, String failure) throws RefusedException, RequestException {
        return advance(position, failure, Duration.ZERO);
    }

    /** @param pause the least time until the turn after a failure, on any gateway */
    public ChangeCursor advance(long position, String failure, Duration pause)
            throws RefusedException, RequestException {
        int millis = pause.isPositive() ? Math.toIntExact(pause.toMillis()) : 0;
        return metadata.submit(
                group, new ChangeCommand.AdvanceCursor(bucket, consumer, holder, position, failure, millis));
    }

    /** Whether the pause after a failure still lasts. The poll that has started this turn may be older than the failure. */
    public boolean isEarly() throws RefusedException, RequestException {
        long now = metadata.dateClock().millis();
        return metadata.query(group, new ChangeQuery.GetChangeLog(bucket)).logs().stream()
                .flatMap(log -> log.consumers().stream())
                .map(ChangeLogsReply.Consumer::cursor)
                .anyMatch(cursor -> cursor.consumer().equals(consumer)
                        && cursor.correctedAt(now).retryMillis() > now);
    }

    /** See {@link ChangeCommand.SetChangeAside}. */
    public void setAside(RefusedChange change) throws RefusedException, RequestException {
        metadata.submit(group, new ChangeCommand.SetChangeAside(bucket, consumer, holder, change));
    }

    public ChangesPage read(long after) throws RefusedException, RequestException {
        return metadata.query(group, new ChangeQuery.ReadChanges(bucket, consumer, after));
    }

    /** The last noted progress; empty for none. */
    public ByteBuffer progress() throws RefusedException, RequestException {
        return metadata.query(group, new ChangeQuery.ReadProgress(bucket, consumer))
                .content();
    }

    /** See {@link ChangeCommand.NoteProgress}. */
    public void note(ByteBuffer progress, ByteBuffer definition, long wakeAfterMillis)
            throws RefusedException, RequestException {
        metadata.submit(
                group,
                new ChangeCommand.NoteProgress(
                        bucket, consumer, holder, progress, definition.hashCode(), wakeAfterMillis));
    }

    /** Ends the work of a consumer whose bucket or subscription is gone. */
    public void giveUp() throws RefusedException, RequestException {
        startOverAfter(-1);
    }

    /** Drops the waiting entries and the progress. A negative delay plans no further turn. */
    public void startOverAfter(long delayMillis) throws RefusedException, RequestException {
        advance(Long.MAX_VALUE, "");
        note(ByteBuffer.allocate(0), read(Long.MAX_VALUE).definition(), delayMillis);
    }
}
