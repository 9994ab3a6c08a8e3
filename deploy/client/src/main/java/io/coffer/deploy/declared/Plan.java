package io.coffer.deploy.declared;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The difference between a file and a store, and the changes that remove it. Used by one thread. */
public final class Plan {
    /** The effect on one item. */
    public enum Action {
        NONE,
        CREATE,
        UPDATE,
        /** The item is left as it is, and the other items are applied. */
        SKIP,
        /** Nothing is applied. */
        CONFLICT
    }

    /**
     * One line of the difference. It holds no secret.
     *
     * @param from the present value; empty if there is none
     * @param to the declared value, or the reason of a conflict or a skip
     */
    public record Change(Action action, String item, String from, String to) {
        public String text() {
            String detail = Limits.forPeople(item, from.isEmpty() ? to : from + " -> " + to);
            return (action.name().toLowerCase(Locale.ROOT) + " " + item + (detail.isEmpty() ? "" : ": " + detail))
                    .replaceAll("\\p{Cc}", "?");
        }
    }

    /** Stores the record of the applied items. */
    @FunctionalInterface
    public interface Recorder {
        void add(AppliedItems applied) throws IOException;
    }

    private record Step(Item item, Finding finding) {
        Change change() {
            return new Change(finding.action(), item.name(), finding.from(), finding.to());
        }
    }

    private final List<Step> steps = new ArrayList<>();

    /** @param isSettled whether an earlier start has applied an item, so that later changes by operators stand */
    Plan(List<Item> items, Store store, Predicate<Item> isSettled, Consumer<String> progress) throws IOException {
        for (Item item : items) {
            if (!isSettled.test(item)) {
                progress.accept("Comparing " + item.name());
                try {
                    Optional<Item> gone = removed(item, store, isSettled);
                    steps.add(new Step(
                            item,
                            gone.isPresent()
                                    ? Finding.skip(
                                            gone.get().name() + " was removed after an earlier start had created it")
                                    : store.compare(item)));
                } catch (IOException e) {
                    throw new IOException(item.name() + " cannot be compared: " + e.getMessage(), e);
                }
            }
        }
    }

    private static Optional<Item> removed(Item item, Store store, Predicate<Item> isSettled) throws IOException {
        for (Item needed : item.needs()) {
            Optional<Item> further = removed(needed, store, isSettled);
            if (further.isPresent()) {
                return further;
            }
            if (isSettled.test(needed) && !store.exists(needed)) {
                return Optional.of(needed);
            }
        }
        return Optional.empty();
    }

    public List<Change> changes() {
        return steps.stream()
                .map(Step::change)
                .filter(change -> change.action() != Action.NONE)
                .toList();
    }

    public List<Change> conflicts() {
        return changes().stream()
                .filter(change -> change.action() == Action.CONFLICT)
                .toList();
    }

    /** The number of items to create or update. */
    public long size() {
        return steps.stream().filter(Plan::writes).count();
    }

    private static boolean writes(Step step) {
        return step.finding.action() == Action.CREATE || step.finding.action() == Action.UPDATE;
    }

    /** Makes the changes in order, and stops at the first failure. */
    public void apply(Consumer<Change> beginning) throws IOException {
        run(beginning, _ -> {});
    }

    /** Also records the finished items before each further change, so that a start that breaks off leaves a record of its work. */
    public void apply(Consumer<Change> beginning, AppliedItems.Hashes hashes, Recorder recorder) throws IOException {
        run(beginning, finished -> recorder.add(hashes.of(finished)));
    }

    @FunctionalInterface
    private interface Finished {
        void accept(List<Item> items) throws IOException;
    }

    private void run(Consumer<Change> beginning, Finished finished) throws IOException {
        if (!conflicts().isEmpty()) {
            throw new IOException(conflicts().stream().map(Change::text).collect(Collectors.joining("; ")));
        }
        List<Item> unreported = new ArrayList<>();
        for (Step step : steps) {
            if (writes(step)) {
                finished.accept(unreported);
                unreported.clear();
                beginning.accept(step.change());
                try {
                    step.finding.write().run();
                } catch (Finding.PostponedException e) {
                    beginning.accept(new Change(Action.SKIP, step.item.name(), "", String.valueOf(e.getMessage())));
                    continue;
                } catch (IOException e) {
                    throw new IOException(step.item.name() + ": " + e.getMessage(), e);
                }
            }
            if (step.finding.action() != Action.SKIP || isFirstSecret(step.item)) {
                unreported.add(step.item);
            }
        }
        finished.accept(unreported);
    }

    /**
     * Whether the item is the first declared secret of a key, which is recorded even if it is skipped. Otherwise a
     * later start would treat it as a new secret, and undo a rotation.
     */
    private boolean isFirstSecret(Item item) {
        return item.secret() && steps.stream().anyMatch(step -> item.needs().contains(step.item));
    }
}
