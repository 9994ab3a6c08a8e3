package io.coffer.metaserver.state.bucket;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.LockTime;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.UnwatchedTime;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies the {@link WindowCommand}s, and answers the {@link WindowQuery}s.
 *
 * <p>Invariant: a window becomes shorter only after its whole length has passed on the lock clock. The deletion of a bucket is such a shortening, to 0.
 * The one exception is a purge, which gateways send only with an approval.
 */
public final class WindowRules {
    private static final int WINDOWS_PER_PAGE = 100;

    private final Transaction tx;
    private final Stamp stamp;
    private StoredBucket stored;
    private RecoveryWindow window;
    private WindowState state;

    private WindowRules(Transaction tx, Stamp stamp, StoredBucket stored) {
        this.tx = tx;
        this.stamp = stamp;
        this.stored = stored;
        this.window = stored.bucket().window();
        this.state = stateOf(tx, stored.bucket().id());
    }

    public static Reply apply(Transaction tx, Stamp stamp, WindowCommand command) throws RefusedException {
        WindowRules rules = new WindowRules(tx, stamp, BucketRules.requireEvenDeleted(tx, command.bucket()));
        switch (command) {
            case WindowCommand.SetWindow c -> rules.setLength(c);
            case WindowCommand.CreateView c -> rules.createView(c);
            case WindowCommand.DeleteView c -> rules.deleteView(c.name());
            case WindowCommand.PurgeWindow c -> rules.purge(c.untilMicros());
            case WindowCommand.UndeleteBucket _ -> rules.undelete();
            case WindowCommand.AdvanceWindow _ -> rules.advance();
            case WindowCommand.StartRollback c -> rules.startRollback(c.order());
            case WindowCommand.NoteRollback c -> rules.noteRollback(c);
            case WindowCommand.CancelRollback c ->
                rules.state =
                        rules.state.withRollback(rules.requireRunning(c.id()).ended(Rollback.State.CANCELLED, ""));
        }
        return new BucketReply(rules.store());
    }

    /** Frees the name of a deleted bucket, and keeps all its other rows. */
    static void keepDeleted(Transaction tx, Stamp stamp, StoredBucket stored) throws RefusedException {
        WindowRules rules = new WindowRules(tx, stamp, stored);
        rules.rename(stored.bucket().asDeleted());
        rules.state = rules.state.withDeletion(stamp.nowMillis());
        rules.shorten(0);
        rules.store();
    }

    /** Whether a partition of the bucket may still record a history. */
    static boolean mayHaveHistory(Reader reader, Bucket bucket) {
        return bucket.window().isOn()
                || bucket.settings().isPending()
                        && reader.get(BucketRows.WINDOWS, BucketRows.window(bucket.id())) != null;
    }

    /** Ends a rollback whose work a forced deletion is about to remove. The bucket may survive with its locked versions. */
    static void failRollback(Transaction tx, Stamp stamp, BucketId bucket) throws RefusedException {
        WindowRules rules = new WindowRules(tx, stamp, BucketRules.require(tx, bucket));
        Rollback running = rules.state.running();
        if (running != null && running.order().isInPlace() && running.progress().undoMicros() != 0) {
            rules.state = rules.state.withRollback(running.ended(Rollback.State.FAILED, Rollback.BUCKET_DELETED));
            rules.store();
        }
    }

    static boolean isUndeleting(Reader reader, BucketId bucket) {
        Rollback running = stateOf(reader, bucket).running();
        return running != null && running.order().undeletes();
    }

    /** Records the time at which a setting was changed, if the bucket has a window. */
    static void noteChange(Transaction tx, Stamp stamp, Bucket bucket, String setting) {
        if (bucket.window().isOn()) {
            tx.put(
                    BucketRows.WINDOWS,
                    BucketRows.window(bucket.id()),
                    stateOf(tx, bucket.id()).withChange(new WindowState.SettingChange(setting, stamp.nowMicros())));
        }
    }

    private void setLength(WindowCommand.SetWindow c) throws RefusedException {
        if (stored.bucket().state() != Bucket.State.ACTIVE) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        if (!c.ifLengths().isEmpty() && !c.ifLengths().equals(state.lengths(window))) {
            throw new RefusedException(Refusal.STALE_EPOCH);
        }
        long millis = c.lengthMillis();
        if (bounded(millis) >= window.lengthMillis()) {
            window = window.withLength(millis);
            state = state.withShortening(null);
        } else if (!c.neverShortens()) {
            shorten(millis);
        }
    }

    /** The wait begins again if the window is to become even shorter than was announced. */
    private void shorten(long millis) {
        WindowState.Shortening waiting = state.shortening();
        long due = waiting != null && waiting.lengthMillis() <= millis
                ? waiting.dueMillis()
                : stamp.lockMillis() + LockTime.atMostIn(window.lengthMillis());
        state = state.withShortening(new WindowState.Shortening(millis, due));
    }

    private void purge(long untilMicros) throws RefusedException {
        if (state.isPinnedBefore(untilMicros)) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, "a view or a rollback needs an earlier moment");
        }
        window = window.purgedUntil(Math.min(untilMicros, stamp.nowMicros()));
        if (!stored.bucket().isLive()
                && Duration.of(untilMicros, ChronoUnit.MICROS).toMillis() >= state.deletedMillis()) {
            window = window.withLength(0);
            state = state.withShortening(null);
        }
    }

    private static long bounded(long millis) throws RefusedException {
        if (millis < 0 || millis > RecoveryWindow.LONGEST.toMillis()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a span of " + millis + " milliseconds");
        }
        return millis;
    }

    private void createView(WindowCommand.CreateView c) throws RefusedException {
        // One view must not pass its history on to the next, or views could keep it for ever.
        if (!isInWindow(c.momentMicros())) {
            throw new RefusedException(Refusal.OUTSIDE_WINDOW);
        }
        if (state.views().size() >= WindowState.MAX_VIEWS) {
            throw new RefusedException(Refusal.TOO_MANY_BUCKETS);
        }
        WindowState.NamedView view =
                new WindowState.NamedView(c.name(), c.momentMicros(), stamp.lockMillis() + bounded(c.lifetimeMillis()));
        requireFree(c.name());
        BucketRules.takeName(tx, rowOf(view));
        state = state.withViews(
                Stream.concat(state.views().stream(), Stream.of(view)).toList());
    }

    /** The lock clock may be late, so the partitions have the last word. */
    private boolean isInWindow(long momentMicros) {
        return window.lengthMillis() > 0
                && momentMicros > 0
                && momentMicros >= window.purgedMicros()
                && Duration.of(momentMicros, ChronoUnit.MICROS).toMillis()
                        >= stamp.lockMillis() - window.lengthMillis();
    }

    private StoredBucket rowOf(WindowState.NamedView view) {
        return StoredBucket.of(stored.bucket()
                .viewedAs(view.name(), view.momentMicros())
                .withPartitions(List.of())
                .withSettings(BucketSettings.UNSET)
                .withPolicy(""));
    }

    private void requireFree(String name) throws RefusedException {
        BucketName wanted = new BucketName(stored.bucket().tenant(), name);
        if (BucketRules.holderOfName(tx, wanted, wanted.folded(), "") != null) {
            throw new RefusedException(Refusal.BUCKET_EXISTS);
        }
    }

    private void deleteView(String name) throws RefusedException {
        if (!deleteViews(view -> view.name().equals(name))) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
    }

    /** Returns whether there were any. */
    private boolean deleteViews(Predicate<WindowState.NamedView> ends) {
        List<WindowState.NamedView> ended = state.views().stream().filter(ends).toList();
        ended.forEach(view -> BucketRules.freeName(tx, rowOf(view)));
        state = state.withViews(state.views().stream().filter(ends.negate()).toList());
        return !ended.isEmpty();
    }

    private void undelete() throws RefusedException {
        if (stored.bucket().isLive()) {
            return;
        }
        if (!window.isOn()) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        requireFree(stored.bucket().resourceName());
        rename(stored.bucket().asUndeleted());
        window = window.undeletedAt(stamp.nowMillis());
        state = state.withDeletion(0).withShortening(null);
    }

    private void rename(Bucket renamed) {
        BucketRules.freeName(tx, stored);
        stored = StoredBucket.of(renamed);
        BucketRules.takeName(tx, stored);
        QuotaRules.rename(tx, renamed);
    }

    private void startRollback(RollbackOrder order) throws RefusedException {
        if (state.running() != null) {
            throw new RefusedException(Refusal.PRECONDITION_FAILED, "a rollback is running");
        }
        if (!isInWindow(order.momentMicros()) && !state.hasViewAt(order.momentMicros())) {
            throw new RefusedException(Refusal.OUTSIDE_WINDOW);
        }
        if (order.isInPlace()) {
            undelete();
        }
        if (order.blocksPublicAccess()) {
            stored = stored.withSettings(stored.bucket()
                    .settings()
                    .with(new BucketSetting.PublicAccess(new PublicAccessBlock(true, true, true, true))));
            BucketRules.put(tx, stored);
        }
        state = state.withRollback(new Rollback(
                stamp.nowMicros(), order, Rollback.State.RUNNING, 0, endOfPatience(), RollbackProgress.NONE, ""));
    }

    private void noteRollback(WindowCommand.NoteRollback c) throws RefusedException {
        Rollback before = requireRunning(c.id());
        if (before.step() != c.step()) {
            throw new RefusedException(Refusal.STALE_EPOCH, "another gateway has taken this step");
        }
        long due = c.progress().equals(before.progress()) ? before.dueMillis() : endOfPatience();
        state = state.withRollback(
                new Rollback(c.id(), before.order(), c.state(), c.step() + 1, due, c.progress(), c.problem()));
    }

    private long endOfPatience() {
        return stamp.lockMillis() + Rollback.PATIENCE.toMillis();
    }

    private Rollback requireRunning(long id) throws RefusedException {
        Rollback running = state.running();
        if (running == null || running.id() != id) {
            throw new RefusedException(Refusal.STALE_EPOCH, "the rollback has ended");
        }
        return running;
    }

    private void advance() {
        Rollback running = state.running();
        if (running != null && running.dueMillis() <= stamp.lockMillis()) {
            String why = "It made no progress for " + Rollback.PATIENCE.toDays() + " days. " + running.problem();
            state = state.withRollback(running.ended(Rollback.State.FAILED, why.strip()));
        }
        deleteViews(view -> view.dueMillis() <= stamp.lockMillis());
        WindowState.Shortening waiting = state.shortening();
        if (waiting != null && waiting.dueMillis() <= stamp.lockMillis()) {
            window = window.withLength(waiting.lengthMillis());
            state = state.withShortening(null);
        }
    }

    /** A deleted bucket is erased once its partitions know that its window has ended. They then release their history by themselves. */
    private Bucket store() throws RefusedException {
        Rollback running = state.running();
        long writing = running != null && running.order().isInPlace() ? running.id() : 0;
        StoredBucket changed = stored.withSettings(
                stored.bucket().settings().withWindow(window.withPins(state.pinnedMicros(), writing)));
        Bucket bucket = changed.bucket();
        if (!bucket.isLive() && !bucket.window().isOn() && !bucket.settings().isPending()) {
            BucketRules.erase(tx, changed);
            return bucket;
        }
        // A pair learns of a waiting shortening from the log of changed buckets.
        if (!changed.equals(stored)
                || !Objects.equals(state.shortening(), stateOf(tx, bucket.id()).shortening())) {
            BucketRules.put(tx, changed);
        }
        // An empty row stays after the end of a window, of which the partitions have yet to learn.
        if (state.equals(WindowState.NONE)
                && (bucket.window().isOn() || !bucket.settings().isPending())) {
            tx.delete(BucketRows.WINDOWS, BucketRows.window(bucket.id()));
        } else {
            tx.put(BucketRows.WINDOWS, BucketRows.window(bucket.id()), state);
        }
        return bucket;
    }

    private static WindowState stateOf(Reader reader, BucketId bucket) {
        return Objects.requireNonNullElse(reader.get(BucketRows.WINDOWS, BucketRows.window(bucket)), WindowState.NONE);
    }

    public static Reply answer(Reader reader, WindowQuery query) throws RefusedException {
        List<BucketId> buckets = new ArrayList<>();
        long next = 0;
        switch (query) {
            case WindowQuery.GetWindow(BucketId bucket) -> buckets.add(bucket);
            case WindowQuery.ListWindows(long start) -> {
                try (Rows<WindowState> rows = reader.scan(
                        BucketRows.WINDOWS,
                        BucketRows.window(new BucketId(Math.max(1, start))),
                        Keys.successor(Keys.letter('w')))) {
                    for (; rows.valid() && buckets.size() < WINDOWS_PER_PAGE; rows.next()) {
                        buckets.add(BucketRows.bucketOfRow(rows.key()));
                    }
                    next = rows.valid() ? BucketRows.bucketOfRow(rows.key()).value() : 0;
                }
            }
        }
        List<WindowsReply.BucketWindow> windows = new ArrayList<>();
        for (BucketId bucket : buckets) {
            windows.add(new WindowsReply.BucketWindow(
                    BucketRules.requireEvenDeleted(reader, bucket).bucket(), stateOf(reader, bucket)));
        }
        Stamp clocks = Stamp.after(reader);
        UnwatchedTime unwatched = UnwatchedTime.read(reader);
        return new WindowsReply(
                windows,
                clocks.nowMillis(),
                clocks.lockMillis(),
                next,
                unwatched.believedMillis(),
                unwatched.jumped() != 0);
    }
}
