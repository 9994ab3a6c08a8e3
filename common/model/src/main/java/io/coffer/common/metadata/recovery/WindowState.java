package io.coffer.common.metadata.recovery;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.proto.metadata.RecoveryMessages;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a recovery window that only the system group knows. Due times are those of its lock clock.
 *
 * @param shortening null unless a shorter window waits
 * @param deletedMillis the time of the bucket's deletion; 0 while it exists
 * @param rollback the last one; null for none
 * @param changes the last change of each setting under the window
 */
public record WindowState(
        @Nullable Shortening shortening,
        long deletedMillis,
        List<NamedView> views,
        @Nullable Rollback rollback,
        List<SettingChange> changes) {
    public static final WindowState NONE = new WindowState(null, 0, List.of(), null, List.of());

    /** The most views of one bucket. */
    public static final int MAX_VIEWS = 100;

    public record Shortening(long lengthMillis, long dueMillis) {}

    public record NamedView(String name, long momentMicros, long dueMillis) {}

    public record SettingChange(String setting, long micros) {
        public static final String LIFECYCLE = "lifecycle";
        public static final String BACKUP_TARGET = "backup-target";
    }

    public WindowState {
        changes = List.copyOf(changes);
        views = List.copyOf(views);
    }

    /** The present length of the window in milliseconds, followed by that of a waiting shortening. */
    public List<Long> lengths(RecoveryWindow window) {
        return shortening == null
                ? List.of(window.lengthMillis())
                : List.of(window.lengthMillis(), shortening.lengthMillis());
    }

    public WindowState withShortening(@Nullable Shortening next) {
        return new WindowState(next, deletedMillis, views, rollback, changes);
    }

    public WindowState withDeletion(long millis) {
        return new WindowState(shortening, millis, views, rollback, changes);
    }

    public WindowState withViews(List<NamedView> others) {
        return new WindowState(shortening, deletedMillis, others, rollback, changes);
    }

    public WindowState withRollback(Rollback last) {
        return new WindowState(shortening, deletedMillis, views, last, changes);
    }

    public WindowState withChange(SettingChange change) {
        Stream<SettingChange> others =
                changes.stream().filter(other -> !other.setting().equals(change.setting()));
        return new WindowState(
                shortening,
                deletedMillis,
                views,
                rollback,
                Stream.concat(others, Stream.of(change)).toList());
    }

    /** The names of the settings that were changed after a moment. */
    public List<String> changedSince(long micros) {
        return changes.stream()
                .filter(change -> change.micros() > micros)
                .map(SettingChange::setting)
                .sorted()
                .toList();
    }

    public boolean hasViewAt(long micros) {
        return views.stream().anyMatch(view -> view.momentMicros() == micros);
    }

    /** The running rollback; null if there is none. */
    public @Nullable Rollback running() {
        return rollback != null && rollback.state() == Rollback.State.RUNNING ? rollback : null;
    }

    /** The last rollback, if it has changed objects in place after a moment; otherwise null. */
    public @Nullable Rollback rollbackAfter(long micros) {
        return rollback != null
                        && rollback.progress().undoMicros() > micros
                        && rollback.progress().changes() > 0
                ? rollback
                : null;
    }

    /** The earliest moment that is in use; 0 for none. */
    public long pinnedMicros() {
        return LongStream.concat(
                        views.stream().mapToLong(NamedView::momentMicros),
                        Stream.ofNullable(running())
                                .mapToLong(one -> one.order().momentMicros()))
                .min()
                .orElse(0);
    }

    /** Whether a view or a rollback needs an earlier moment. */
    public boolean isPinnedBefore(long micros) {
        return pinnedMicros() != 0 && pinnedMicros() < micros;
    }

    /** Whether {@link WindowCommand.AdvanceWindow} has work at a time of the lock clock. */
    public boolean isDue(long lockMillis) {
        Rollback running = running();
        return views.stream().anyMatch(view -> view.dueMillis() <= lockMillis)
                || (running != null && running.dueMillis() <= lockMillis)
                || (shortening == null
                        ? deletedMillis != 0 && pinnedMicros() == 0
                        : shortening.dueMillis() <= lockMillis);
    }

    public RecoveryMessages.WindowState toMessage() {
        return DerivedCodec.encode(this, RecoveryMessages.WindowState.class);
    }

    public static WindowState fromMessage(RecoveryMessages.WindowState m) {
        return DerivedCodec.decode(m, WindowState.class);
    }
}
