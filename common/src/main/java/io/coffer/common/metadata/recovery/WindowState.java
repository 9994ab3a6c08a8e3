package io.coffer.common.metadata.recovery;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.RecoveryMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a recovery window that only the system group knows. Due times are those of its lock clock.
 *
 * @param shortening null unless a shorter window waits
 * @param deletedMillis the time of the bucket's deletion; 0 while it exists
 */
public record WindowState(@Nullable Shortening shortening, long deletedMillis, List<NamedView> views) {
    public static final WindowState NONE = new WindowState(null, 0, List.of());

    /** The most views of one bucket. */
    public static final int MAX_VIEWS = 100;

    public record Shortening(long lengthMillis, long dueMillis) {}

    public record NamedView(String name, long momentMicros, long dueMillis) {}

    public WindowState {
        views = List.copyOf(views);
    }

    public WindowState withShortening(@Nullable Shortening next) {
        return new WindowState(next, deletedMillis, views);
    }

    public WindowState withDeletion(long millis) {
        return new WindowState(shortening, millis, views);
    }

    public WindowState withViews(List<NamedView> others) {
        return new WindowState(shortening, deletedMillis, others);
    }

    /** The earliest moment that is in use; 0 for none. */
    public long pinnedMicros() {
        return views.stream().mapToLong(NamedView::momentMicros).min().orElse(0);
    }

    /** Whether {@link WindowCommand.AdvanceWindow} has work at a time of the lock clock. */
    public boolean isDue(long lockMillis) {
        return views.stream().anyMatch(view -> view.dueMillis() <= lockMillis)
                || (shortening == null
                        ? deletedMillis != 0 && pinnedMicros() == 0
                        : shortening.dueMillis() <= lockMillis);
    }

    public RecoveryMessages.WindowState toMessage() {
        RecoveryMessages.WindowState.Builder m =
                RecoveryMessages.WindowState.newBuilder().setDeletedMillis(deletedMillis);
        if (shortening != null) {
            m.getShorteningBuilder().setLengthMillis(shortening.lengthMillis()).setDueMillis(shortening.dueMillis());
        }
        for (NamedView view : views) {
            m.addViewsBuilder()
                    .setName(view.name())
                    .setMomentMicros(view.momentMicros())
                    .setDueMillis(view.dueMillis());
        }
        return m.build();
    }

    public static WindowState fromMessage(RecoveryMessages.WindowState m) {
        return new WindowState(
                m.hasShortening()
                        ? new Shortening(
                                m.getShortening().getLengthMillis(),
                                m.getShortening().getDueMillis())
                        : null,
                m.getDeletedMillis(),
                Messages.map(
                        m.getViewsList(),
                        view -> new NamedView(view.getName(), view.getMomentMicros(), view.getDueMillis())));
    }
}
