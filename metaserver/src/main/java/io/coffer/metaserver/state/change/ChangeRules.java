package io.coffer.metaserver.state.change;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Transaction;
import java.time.Duration;
import java.util.List;

/** Applies the commands about change logs. The rules of objects append the entries. */
public final class ChangeRules {
    private static final Duration FIRST_RETRY = Duration.ofMillis(500);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(30);
    private static final int MAX_DOUBLINGS = 10;

    private ChangeRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, ChangeCommand<?> command) throws RefusedException {
        return switch (command) {
            case ChangeCommand.SetSubscriptions c -> subscribe(tx, stamp, c);
            case ChangeCommand.AdvanceCursor c -> advance(tx, stamp, c);
            case ChangeCommand.SetChangeAside c -> setAside(tx, stamp, c);
            case ChangeCommand.DeleteSetAside c -> deleteSetAside(tx, stamp, c);
            case ChangeCommand.NoteProgress c -> note(tx, stamp, c);
            case ChangeCommand.WatchChanges c -> watch(tx, stamp, c);
            case ChangeCommand.TrimChangeLog c -> trim(tx, stamp, c);
            case ChangeCommand.LimitChangeLogs(long maxBytes) -> {
                tx.put(
                        ChangeRows.TOTALS,
                        ChangeRows.totals(),
                        BucketLog.totals(tx).withMaxBytes(maxBytes));
                yield Reply.DONE;
            }
        };
    }

    private static Reply subscribe(Transaction tx, Stamp stamp, ChangeCommand.SetSubscriptions c)
            throws RefusedException {
        if (c.subscriptions().size() > Subscription.MAX_PER_BUCKET) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "more than " + Subscription.MAX_PER_BUCKET + " subscriptions");
        }
        BucketLog log = new BucketLog(tx, c.bucket());
        if (c.revision() > log.revision()) {
            log.subscribe(tx, c.revision(), c.subscriptions());
            log.save(tx, stamp, false);
        }
        return Reply.DONE;
    }

    private static ChangeCursor held(BucketLog log, Stamp stamp, String consumer, long holder) throws RefusedException {
        ChangeCursor cursor = log.cursors().get(consumer);
        if (cursor == null || cursor.watch()) {
            throw new RefusedException(Refusal.NO_SUCH_ENTITY);
        }
        cursor = stamp.isAhead() ? cursor.correctedAt(stamp.dateMillis()) : cursor;
        if (cursor.holder() != holder && stamp.dateMillis() < cursor.leaseMillis()) {
            throw new RefusedException(Refusal.STALE_EPOCH, "another gateway holds the cursor");
        }
        return cursor;
    }

    private static Reply note(Transaction tx, Stamp stamp, ChangeCommand.NoteProgress c) throws RefusedException {
        BucketLog log = new BucketLog(tx, c.bucket());
        ChangeCursor cursor = held(log, stamp, c.consumer(), c.holder());
        if (c.progress().remaining() > StateLimits.MAX_DOCUMENT_BYTES) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "a progress of " + c.progress().remaining() + " bytes");
        }
        tx.put(ChangeRows.DEFINITIONS, ChangeRows.progress(c.bucket(), c.consumer()), c.progress());
        boolean current = log.isClosed()
                || log.definitionAfter(c.consumer(), log.last()).definition().hashCode() == c.definitionHash();
        long wake = !current ? 1 : c.wakeAfterMillis() < 0 ? 0 : stamp.dateMillis() + c.wakeAfterMillis();
        store(tx, stamp, log, cursor.recovered().wokenAt(wake));
        return Reply.DONE;
    }

    private static Reply advance(Transaction tx, Stamp stamp, ChangeCommand.AdvanceCursor c) throws RefusedException {
        BucketLog log = new BucketLog(tx, c.bucket());
        ChangeCursor cursor = held(log, stamp, c.consumer(), c.holder());
        long now = stamp.dateMillis();
        long position = Math.clamp(c.position(), cursor.position(), log.last());
        boolean advanced = position > cursor.position();
        boolean failed = !c.failure().isEmpty();
        int earlierFailures = advanced ? 0 : cursor.failures();
        long pause =
                Math.min(FIRST_RETRY.toMillis() << Math.min(earlierFailures, MAX_DOUBLINGS), LONGEST_RETRY.toMillis());
        return store(
                tx,
                stamp,
                log,
                new ChangeCursor(
                        c.consumer(),
                        false,
                        position,
                        c.holder(),
                        now + ChangeCursor.LEASE.toMillis(),
                        advanced ? now : cursor.deliveredMillis(),
                        earlierFailures + (failed ? 1 : 0),
                        failed || advanced ? c.failure() : cursor.failure(),
                        failed ? now + Math.max(pause, c.pauseMillis()) : 0,
                        cursor.wakeMillis()));
    }

    private static Reply setAside(Transaction tx, Stamp stamp, ChangeCommand.SetChangeAside c) throws RefusedException {
        BucketLog log = new BucketLog(tx, c.bucket());
        ChangeCursor cursor = held(log, stamp, c.consumer(), c.holder());
        long number = c.change().number();
        if (number > log.last() || c.change().content().remaining() > StateLimits.MAX_SET_ASIDE_BYTES) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the change is too large, or is not in the log");
        }
        if (number > cursor.position()) {
            boolean groupIsFull = BucketLog.totals(tx).setAside() >= StateLimits.MAX_SET_ASIDE_IN_GROUP;
            if (log.setAsideBy(c.consumer())
                    >= (groupIsFull ? StateLimits.ASSURED_SET_ASIDE : StateLimits.MAX_SET_ASIDE)) {
                throw new RefusedException(Refusal.ENTITY_IN_USE, "too many changes are set aside");
            }
            log.setAside(tx, stamp, c.consumer(), c.change());
            log.save(tx, stamp, false);
        }
        return advance(tx, stamp, new ChangeCommand.AdvanceCursor(c.bucket(), c.consumer(), c.holder(), number, "", 0));
    }

    private static Reply deleteSetAside(Transaction tx, Stamp stamp, ChangeCommand.DeleteSetAside c) {
        BucketLog log = new BucketLog(tx, c.bucket());
        if (log.setAsideBy(c.consumer()) > 0) {
            c.numbers().forEach(number -> log.deleteSetAside(tx, c.consumer(), number));
            log.save(tx, stamp, false);
        }
        return Reply.DONE;
    }

    private static Reply watch(Transaction tx, Stamp stamp, ChangeCommand.WatchChanges c) throws RefusedException {
        BucketLog log = new BucketLog(tx, c.bucket());
        ChangeCursor cursor = log.cursors().get(c.consumer());
        if (log.revision() == 0 || log.isClosed()) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        long watches = log.cursors().values().stream()
                .filter(one -> one.watch() && one.leaseMillis() > stamp.dateMillis())
                .count();
        if (cursor == null ? watches >= StateLimits.MAX_WATCHES : !cursor.watch()) {
            throw new RefusedException(Refusal.ENTITY_IN_USE);
        }
        long position = cursor == null ? log.last() : Math.clamp(c.position(), cursor.position(), log.last());
        return store(
                tx,
                stamp,
                log,
                new ChangeCursor(
                        c.consumer(),
                        true,
                        position,
                        0,
                        stamp.dateMillis() + ChangeCursor.LEASE.toMillis(),
                        0,
                        0,
                        "",
                        0,
                        0));
    }

    private static Reply store(Transaction tx, Stamp stamp, BucketLog log, ChangeCursor cursor) {
        log.cursors().put(cursor.consumer(), cursor);
        log.trim(tx, stamp);
        log.save(tx, stamp, true);
        return cursor;
    }

    private static Reply trim(Transaction tx, Stamp stamp, ChangeCommand.TrimChangeLog c) {
        BucketLog log = new BucketLog(tx, c.bucket());
        if (log.revision() == 0) {
            return Reply.DONE;
        }
        if (c.bucketGone()
                && log.isClosed()
                && !log.hasRecentlySetAside(stamp)
                && log.cursors().values().stream()
                        .noneMatch(cursor -> log.isBehind(cursor) || cursor.wakeMillis() != 0)) {
            log.subscribe(tx, Long.MAX_VALUE, List.of());
        }
        log.trim(tx, stamp);
        log.save(tx, stamp, true);
        return Reply.DONE;
    }
}
