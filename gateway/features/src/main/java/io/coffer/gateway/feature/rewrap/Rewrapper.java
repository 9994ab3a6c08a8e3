package io.coffer.gateway.feature.rewrap;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.encryption.GroupRewrap;
import io.coffer.common.metadata.encryption.KeyRewrap;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives rewraps, one at a time: its own, those without a driver, and those whose driver has been silent for the length of the lease. Two
 * drivers of one rewrap do no harm, because seals are replaced by compare-and-set, and the one that finds the other's note gives up.
 *
 * <p>The position is stored after the work, so a successor repeats a little. A group is finished when a whole pass has found nothing and
 * nothing was moved meanwhile. It stays finished, because its fence admits no old seals. Used by the job's thread.
 */
final class Rewrapper implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(Rewrapper.class);

    private final KeyRewraps.Dependencies dependencies;
    private final RewrapDocument document;
    private final Self self;
    private final Ticker ticker;

    /** The last observed progress of the rewraps that other gateways drive. */
    private final Map<UUID, Seen> seen = new HashMap<>();

    private @Nullable Drive drive;

    /** Before the next step. */
    private Duration delay = Duration.ZERO;

    /**
     * This driver's id, wake-up signal and counters.
     *
     * @param asked raised when there is something to do
     */
    record Self(UUID id, Signal asked, LongAdder scanned, LongAdder renewed) {}

    private record Seen(UUID driver, long beats, long nanos) {}

    /** Somebody else does it, or began it anew. */
    private static final class LostException extends Exception {
        LostException() {
            super("another one does it", null, false, false);
        }
    }

    private Rewrapper(KeyRewraps.Dependencies dependencies, RewrapDocument document, Self self, Ticker ticker) {
        this.dependencies = dependencies;
        this.document = document;
        this.self = self;
        this.ticker = ticker;
    }

    /** The job rests at least as long as it works. */
    static Job job(KeyRewraps.Dependencies dependencies, RewrapDocument document, Self self, Ticker ticker) {
        Rewrapper rewrapper = new Rewrapper(dependencies, document, self, ticker);
        return Job.of(JobKind.REWRAP, rewrapper, () -> rewrapper.delay, () -> Limits.LOOK_PERIOD)
                .limitedTo(dependencies.rowsPerSecond(), self.scanned::sum)
                .resting(1)
                .wokenBy(self.asked)
                .watching(Changes.Kind.SETTINGS)
                .awakeWhile(() -> !rewrapper.seen.isEmpty())
                .reporting(() -> rewrapper.drive == null ? Job.Amount.UNKNOWN : progress(rewrapper.drive.rewrap));
    }

    /** An estimate: each group needs at least two passes, and a group that was not begun is as large as the average. */
    private static Job.Amount progress(KeyRewrap rewrap) {
        long done = 0;
        long total = 0;
        int begun = 0;
        for (GroupRewrap group : rewrap.groups()) {
            if (group.pass() > 0) {
                long all = group.rows() * Math.max(2, group.pass());
                done += group.clean()
                        ? all
                        : group.rows() * (group.pass() - 1) + Math.min(group.scanned(), group.rows());
                total += all;
                begun++;
            }
        }
        return new Job.Amount(done, begun == 0 ? 0 : total * rewrap.groups().size() / begun);
    }

    @Override
    public Progress run() throws RequestException, JobException, InterruptedException {
        delay = Duration.ZERO;
        Drive current = drive;
        drive = null; // After a failure the stored rewrap is read again.
        Optional<KeyRewrap> next = current == null ? look() : Optional.of(current.rewrap);
        if (next.isEmpty()) {
            return Progress.DONE;
        }
        UUID key = next.get().key();
        try {
            if (current == null) {
                current = new Drive(next.get());
                LOG.info(
                        "rewrapping the data keys of versions before {} of key {}",
                        next.get().below(),
                        key);
            }
            Optional<String> obstacle = current.advance();
            drive = current.rewrap.isRunning() ? current : null;
            if (obstacle.isPresent()) {
                throw new JobException(obstacle.get());
            }
        } catch (LostException e) {
            LOG.info("another gateway has taken over the rewrap of key {}", key);
        } catch (KeyStoreException e) {
            LOG.warn("cannot record the progress of the rewrap of key {}: {}", key, e.getMessage());
            throw new JobException(String.valueOf(e.getMessage()));
        }
        return Progress.MORE;
    }

    /** The first rewrap that this process should drive. */
    private Optional<KeyRewrap> look() throws RequestException {
        List<KeyRewrap> running =
                document.read().stream().filter(KeyRewrap::isRunning).toList();
        seen.keySet().retainAll(running.stream().map(KeyRewrap::key).toList());
        return running.stream().filter(this::isForMe).findFirst();
    }

    private boolean isForMe(KeyRewrap rewrap) {
        UUID driver = rewrap.driver();
        if (driver == null || driver.equals(self.id)) {
            return true;
        }
        Seen last = seen.get(rewrap.key());
        if (last == null || !last.driver.equals(driver) || last.beats != rewrap.beats()) {
            seen.put(rewrap.key(), new Seen(driver, rewrap.beats(), ticker.nanos()));
            return false;
        }
        return ticker.nanos() - last.nanos > Limits.LEASE.toNanos();
    }

    /** One rewrap, from where it is to its end, or until somebody else does it. */
    private final class Drive {
        private KeyRewrap rewrap;
        private long notedNanos;

        /** Whether every gateway knows the newest version, so that groups that come now need no pass. */
        private boolean settled;

        /** The time to wait before the work continues. */
        private Duration restLeft = Duration.ZERO;

        /** Takes it over. */
        Drive(KeyRewrap found) throws RequestException, KeyStoreException, LostException {
            this.rewrap = found;
            note();
        }

        /** Does one page or one slice of a rest. Returns the obstacle if there is one. */
        Optional<String> advance() throws RequestException, KeyStoreException, LostException, InterruptedException {
            if (restLeft.isPositive()) {
                rest();
                return Optional.empty();
            }
            rewrap = rewrap.with(KeyRewrap.State.RUNNING, "");
            try {
                MasterKey key = dependencies.keys().find(rewrap.key());
                GroupRewrap group = next();
                if (group == null && !settled) {
                    restLeft = Limits.SETTLING;
                    settled = true;
                } else if (group == null) {
                    dependencies.keys().noteNeeded(rewrap.key(), rewrap.below());
                    end(KeyRewrap.State.DONE, "");
                } else {
                    step(key, group);
                }
            } catch (RefusedException e) {
                return retry(String.valueOf(e.getMessage()));
            } catch (RequestException e) {
                if (e.error() == RequestError.KMS_DISABLED || e.error() == RequestError.KMS_NOT_FOUND) {
                    end(KeyRewrap.State.STOPPED, String.valueOf(e.getMessage()));
                } else {
                    return retry(e.error().code() + ": " + e.getMessage());
                }
            }
            return Optional.empty();
        }

        private void end(KeyRewrap.State state, String why) throws RequestException, KeyStoreException, LostException {
            rewrap = rewrap.with(state, why);
            note();
            LOG.info("the rewrap of key {} has ended: {} data keys rewrapped {}", rewrap.key(), rewrap.renewed(), why);
        }

        /** The obstacle may be temporary, such as a group without a leader or an unreachable encryption key. */
        private Optional<String> retry(String why) throws InterruptedException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LOG.warn("the rewrap of key {} is stalled: {}", rewrap.key(), why);
            rewrap = rewrap.with(KeyRewrap.State.RUNNING, why);
            restLeft = Limits.RETRY_PAUSE;
            return Optional.of(why);
        }

        /** The first group that isn't finished, those included that came meanwhile; null when all are. */
        private @Nullable GroupRewrap next() throws RequestException {
            for (GroupRewrap group : rewrap.groups()) {
                if (!group.clean()) {
                    return group;
                }
            }
            List<GroupRewrap> all = new ArrayList<>(rewrap.groups());
            Set<GroupId> known = all.stream().map(GroupRewrap::group).collect(Collectors.toSet());
            for (GroupId id : dependencies.maps().refresh().bucketGroups()) {
                if (!known.contains(id)) {
                    all.add(GroupRewrap.none(id));
                }
            }
            if (all.size() == rewrap.groups().size()) {
                return null;
            }
            GroupRewrap first = all.get(rewrap.groups().size());
            rewrap = rewrap.withGroups(all);
            return first;
        }

        private void step(MasterKey key, GroupRewrap at)
                throws RequestException, RefusedException, KeyStoreException, LostException, InterruptedException {
            int rows = Math.clamp(dependencies.rowsPerSecond() / Limits.PAGES_PER_SECOND, 1, Query.MAX_PAGE);
            GroupPass pass = new GroupPass(dependencies, key, rewrap.below(), at.group());
            GroupRewrap now;
            try {
                now = pass.step(at, rows);
            } finally {
                rewrap = rewrap.plusRenewed(pass.renewed());
                self.renewed.add(pass.renewed());
                self.scanned.add(pass.scanned());
            }
            rewrap = rewrap.withGroups(rewrap.groups().stream()
                    .map(group -> group.group().equals(now.group()) ? now : group)
                    .toList());
            if (now.fruitless() >= Limits.MAX_FRUITLESS) {
                end(
                        KeyRewrap.State.STOPPED,
                        at.left() + " data keys don't open with the key, in the encryption context of their objects");
                return;
            }
            boolean ended = now.pass() != at.pass() || now.clean();
            if (ended || ticker.nanos() - notedNanos >= Limits.NOTE_PERIOD.toNanos()) {
                note();
            }
            if (ended && now.fruitless() > 0) {
                restLeft = Limits.FRUITLESS_PAUSE;
            }
        }

        /** Renews the lease, and delays the next step by one slice of the rest. */
        private void rest() throws KeyStoreException, LostException {
            try {
                note();
            } catch (RequestException e) {
                LOG.debug("cannot record the progress of the rewrap of key {} now: {}", rewrap.key(), e.getMessage());
            }
            delay = restLeft.compareTo(Limits.NOTE_PERIOD) < 0 ? restLeft : Limits.NOTE_PERIOD;
            restLeft = restLeft.minus(delay);
        }

        private void note() throws RequestException, KeyStoreException, LostException {
            boolean[] lost = new boolean[1];
            KeyRewrap next = (rewrap.groups().size() > Limits.MAX_GROUP_ENTRIES ? rewrap.folded() : rewrap)
                    .beat(self.id, dependencies.clock().millis());
            document.change(rewraps -> {
                List<KeyRewrap> all = new ArrayList<>(rewraps);
                lost[0] = true;
                for (int i = 0; i < all.size(); i++) {
                    KeyRewrap there = all.get(i);
                    if (there.key().equals(next.key()) && isMine(there)) {
                        all.set(i, next);
                        lost[0] = false;
                    }
                }
                return fitted(all, next);
            });
            if (lost[0]) {
                throw new LostException();
            }
            rewrap = next;
            notedNanos = ticker.nanos();
        }

        /** Whether it is what was last noted, or found: whoever takes it over makes it beat. */
        private boolean isMine(KeyRewrap there) {
            return there.isRunning()
                    && there.below() == rewrap.below()
                    && there.begunMillis() == rewrap.begunMillis()
                    && there.beats() == rewrap.beats()
                    && Objects.equals(there.driver(), rewrap.driver());
        }
    }

    /** Drops the oldest finished rewraps while the document would be too large. */
    private static List<KeyRewrap> fitted(List<KeyRewrap> all, KeyRewrap kept) {
        int entries = all.stream().mapToInt(one -> one.groups().size()).sum();
        List<KeyRewrap> fitting = new ArrayList<>();
        for (KeyRewrap one : all) {
            if (entries > Limits.MAX_GROUP_ENTRIES
                    && !one.isRunning()
                    && !one.key().equals(kept.key())) {
                entries -= one.groups().size();
            } else {
                fitting.add(one);
            }
        }
        return fitting;
    }
}
