package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupListing;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.backup.job.BackupJob;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.feature.inspect.StoredBackups;
import io.coffer.gateway.feature.inspect.StoredBackups.State;
import io.coffer.gateway.feature.inspect.StoredBackups.StoredBackup;
import java.io.File;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists and verifies the backups in the location of the schedule, or else of the last backup, for the admin API. Both can outlast a call, so they run
 * in the background. Damage and success are noted in the location, and other results last until the process ends. Thread-safe.
 */
public final class BackupShelf implements AutoCloseable {
    private static final long FRESH_MILLIS = 60_000;

    private final BackupJobs jobs;
    private final Supplier<Optional<BackupPlace>> unscheduled;
    private final BackupProof.Check check;
    private final WallClock clock;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("backup-shelf").factory());
    private final Map<String, StoredBackup> results = new HashMap<>();
    private StoredBackups listed = StoredBackups.unknown("");
    private @Nullable BackupPlace place;
    private long endedJob;
    private long readMillis;
    private boolean reading;
    private boolean verifying;

    /** @param unscheduled see {@link BackupWorker#unscheduledPlace} */
    public BackupShelf(
            BackupJobs jobs, Supplier<Optional<BackupPlace>> unscheduled, BackupProof.Check check, WallClock clock) {
        this.jobs = jobs;
        this.unscheduled = unscheduled;
        this.check = check;
        this.clock = clock;
    }

    /** @param verify the id of a listed backup, whose verification begins unless one is running; or empty */
    public StoredBackups answer(String verify) {
        try {
            BackupAgenda agenda = jobs.agenda();
            long ended = agenda.job().map(BackupJob::number).orElse(0L)
                    - (agenda.active().isPresent() ? 1 : 0);
            return agenda.schedule()
                    .map(schedule -> BackupPlace.of(schedule.order()))
                    .or(unscheduled)
                    .or(() -> agenda.job()
                            .filter(last -> last.progress().state() == BackupJob.State.DONE)
                            // A stored job no longer has its secrets, so this opens only an unencrypted directory.
                            .map(last -> BackupPlace.of(last.order())))
                    .map(at -> answer(at, ended, verify))
                    .orElse(StoredBackups.unknown("no backup location is known"));
        } catch (BackupException e) {
            return StoredBackups.unknown(String.valueOf(e.getMessage()));
        }
    }

    private synchronized StoredBackups answer(BackupPlace at, long ended, String verify) {
        if (!at.equals(place)) {
            place = at;
            listed = StoredBackups.unknown("");
            readMillis = 0;
            results.clear();
        }
        if (!reading && (ended != endedJob || Math.abs(clock.millis() - readMillis) > FRESH_MILLIS)) {
            reading = true;
            endedJob = ended;
            threads.execute(() -> noteList(at, read(at)));
        }
        List<StoredBackup> items = new ArrayList<>();
        for (StoredBackup backup : listed.items()) {
            if (backup.id().equals(verify) && !verifying) {
                verifying = true;
                results.put(verify, backup.with(State.VERIFYING, ""));
                threads.execute(() -> noteResult(verify(at, backup)));
            }
            StoredBackup result = results.getOrDefault(backup.id(), backup);
            // Backups share files, so the verification of another one may have found damage since.
            boolean outdated = backup.state() == State.DAMAGED
                    && (result.state() == State.VERIFIED || result.state() == State.UNCHECKED);
            items.add(outdated || isVerifiedLater(backup, result) ? backup : result);
        }
        return new StoredBackups(items, at.location(), reading, listed.problem());
    }

    /** Whether the location records a later verification than this process knows. The command {@code backup verify} writes such records too. */
    private static boolean isVerifiedLater(StoredBackup listed, StoredBackup own) {
        return own.state() == State.VERIFIED
                && listed.state() == State.VERIFIED
                && Instant.parse(listed.lastVerified()).isAfter(Instant.parse(own.lastVerified()));
    }

    private synchronized void noteList(BackupPlace at, StoredBackups read) {
        reading = false;
        if (at.equals(place)) {
            listed = read;
            readMillis = clock.millis();
        }
    }

    private synchronized void noteResult(StoredBackup result) {
        verifying = false;
        results.replace(result.id(), result);
        readMillis = 0;
    }

    private static StoredBackups read(BackupPlace at) {
        try (BackupTarget target = at.open()) {
            BackupRepository repository = BackupRepository.openToRead(target, at.backupKey());
            BackupListing listing = repository.list();
            Set<String> damaged = repository.markedAsDamaged(listing);
            Map<String, Instant> verified = repository.lastVerified();
            List<StoredBackup> items = new ArrayList<>();
            for (BackupSummary one : listing.backups()) {
                String last = Objects.toString(verified.get(one.id()), "");
                State undamaged = last.isEmpty() ? State.STORED : State.VERIFIED;
                State state = damaged.contains(one.id()) ? State.DAMAGED : undamaged;
                items.add(new StoredBackup(
                        one.id(), one.time().toString(), one.bytes(), one.newBytes(), state, "", last));
            }
            listing.unreadable()
                    .forEach((id, why) -> items.add(new StoredBackup(id, "", 0, 0, State.DAMAGED, why, "")));
            return new StoredBackups(items, at.location(), false, "");
        } catch (IOException | RuntimeException e) {
            return StoredBackups.unknown(String.valueOf(e.getMessage()));
        }
    }

    private StoredBackup verify(BackupPlace at, StoredBackup backup) {
        String scratch = System.getProperty("java.io.tmpdir");
        try (BackupTarget target = at.open()) {
            // The running store may need the same disk.
            if (new File(scratch).getUsableSpace() / 2 < backup.bytes()) {
                throw new IOException(scratch
                        + " has too little room: run 'coffer admin backup verify PLACE --key-file FILE --scratch DIR'");
            }
            BackupRepository repository = at.toChange(target);
            new BackupProof(target, scratch, check).verify(repository.read(backup.id()));
            return backup.verifiedAt(repository.noteVerified(backup.id()));
        } catch (IOException | RuntimeException e) {
            boolean damaged = e instanceof DamagedException || backup.state() == State.DAMAGED;
            return backup.with(damaged ? State.DAMAGED : State.UNCHECKED, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
