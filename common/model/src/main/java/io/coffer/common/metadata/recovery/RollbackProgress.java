package io.coffer.common.metadata.recovery;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cursor and the results of a rollback.
 *
 * @param key the next key for a rollback in place, and otherwise the last copied key; empty at the beginning
 * @param below see {@link DifferencesPage#below}
 * @param undoMicros a moment just before its first change in place; 0 until it is ready to write
 * @param changes the number of changes made. Those of a step that was interrupted are not counted
 * @param altered the versions that keep a {@link KeyDifference.Kind#ALTERED later change in place}; null for none
 */
public record RollbackProgress(
        String key,
        long below,
        long undoMicros,
        long changes,
        long bytes,
        LeftKeys overtaken,
        LeftKeys failed,
        @Nullable LeftKeys altered) {
    public static final RollbackProgress NONE = readyAt(0);

    /** The number of changes that were not made for one reason, and the first of their keys. */
    public record LeftKeys(long count, List<String> examples) {
        public static final LeftKeys NONE = new LeftKeys(0, List.of());
        private static final int MAX_EXAMPLES = 100;

        public LeftKeys {
            examples = List.copyOf(examples);
        }

        LeftKeys plus(String key) {
            return new LeftKeys(
                    count + 1,
                    Stream.concat(examples.stream(), Stream.of(key))
                            .distinct()
                            .limit(MAX_EXAMPLES)
                            .toList());
        }
    }

    public static RollbackProgress readyAt(long undoMicros) {
        return new RollbackProgress("", 0, undoMicros, 0, 0, LeftKeys.NONE, LeftKeys.NONE, null);
    }

    public RollbackProgress at(String newKey, long newBelow) {
        return new RollbackProgress(newKey, newBelow, undoMicros, changes, bytes, overtaken, failed, altered);
    }

    public RollbackProgress plusChange(long size) {
        return new RollbackProgress(key, below, undoMicros, changes + 1, bytes + size, overtaken, failed, altered);
    }

    public RollbackProgress plusOvertaken(String left) {
        return new RollbackProgress(key, below, undoMicros, changes, bytes, overtaken.plus(left), failed, altered);
    }

    public RollbackProgress plusFailed(String left) {
        return new RollbackProgress(key, below, undoMicros, changes, bytes, overtaken, failed.plus(left), altered);
    }

    public RollbackProgress plusAltered(String left) {
        return new RollbackProgress(
                key,
                below,
                undoMicros,
                changes,
                bytes,
                overtaken,
                failed,
                alteredOrNone().plus(left));
    }

    public LeftKeys alteredOrNone() {
        return altered == null ? LeftKeys.NONE : altered;
    }
}
