package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.access.work.Need;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.link.ReplicaChecks;
import io.coffer.gateway.feature.replication.transfer.Attempts;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.feature.replication.transfer.SetAside;
import io.coffer.gateway.feature.replication.transfer.TransferSlots;
import io.coffer.gateway.feature.replication.transfer.Transfers;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Continues the pass of an adoption, one page after the other, for as long as the gateway is to do so. Used once. */
final class AdoptionTurn {
    private static final Logger LOG = LoggerFactory.getLogger(AdoptionTurn.class);
    private static final Duration RENEW = Duration.ofSeconds(2);

    /** The pause between two passes is at least so long, and a multiple of the time of a pass that had nothing to copy. */
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private static final int REST_FACTOR = 3;

    private final OwnSite site;
    private final Turn turn;

    private final Adoption adoption;
    private final TransferSlots slots;

    /** It is read again between pages, because a pass may outlast many splits. */
    private Bucket bucket;

    private AdoptionProgress progress = AdoptionProgress.NONE;
    private AdoptionProgress.Pass pass;
    private long renewedNanos = System.nanoTime();

    AdoptionTurn(OwnSite site, Turn turn, Bucket bucket, Adoption adoption, TransferSlots slots) {
        this.site = site;
        this.turn = turn;
        this.bucket = bucket;
        this.adoption = adoption;
        this.slots = slots;
        pass = new AdoptionProgress.Pass(
                adoption.askedMillis(),
                adoption.stage() != Adoption.Stage.ADOPTING,
                "",
                0,
                AdoptionProgress.Counts.NONE,
                SetAside.NONE,
                now());
    }

    /** Returns whether the adoption has ended, so that its subscription can go. */
    boolean run() throws RefusedException, RequestException, InterruptedException {
        ChangeCursor cursor = turn.advance(Long.MAX_VALUE, "");
        if (cursor.wakeMillis() > now()) {
            return false;
        }
        progress = AdoptionProgress.decode(turn.progress());
        pass = Objects.requireNonNullElse(progress.current(), pass);
        try (Transfers transfers = new Transfers(slots)) {
            boolean more = true;
            while (more) {
                requireRights();
                try (MemoryLease wide = site.tryWindow(bucket, Query.MAX_PAGE)) {
                    int size = wide == null ? OwnSite.NARROW_WINDOW : Query.MAX_PAGE;
                    if (pass.copying()) {
                        more = copyPage(transfers, size);
                    } else {
                        learnPage(transfers, size);
                    }
                }
                if (more) {
                    save(new AdoptionProgress(pass, progress.last(), progress.listed() || pass.copying()), 0);
                    if (!renew()) {
                        return false;
                    }
                    bucket = site.metadata().again(bucket);
                }
            }
        } catch (IOException | RequestException e) {
            if (cursor.failures() == 0) {
                LOG.warn(
                        "the adoption of {} into bucket {} waits: {}",
                        adoption.source(),
                        bucket.qualifiedName(),
                        Attempts.describe(e));
            }
            turn.advance(0, Attempts.describe(e));
            return false;
        }
        long rest = pass.counts().copiedVersions() > 0 ? 0 : REST_FACTOR * (now() - pass.millis());
        save(
                new AdoptionProgress(null, pass.endedAt(now()), true),
                pass.askedMillis() < adoption.askedMillis() ? 0 : Math.max(PAUSE.toMillis(), rest));
        return adoption.stage() != Adoption.Stage.ADOPTING && pass.provesAll();
    }

    private void save(AdoptionProgress next, long wakeAfterMillis) throws RefusedException, RequestException {
        progress = next;
        turn.note(Adoption.encode(progress), adoption.subscription().definition(), wakeAfterMillis);
    }

    /** Keeps the lease, and lets the entries of the change log go, which an adoption does not need. Returns whether to go on. */
    private boolean renew() throws RefusedException, RequestException {
        if (System.nanoTime() - renewedNanos < RENEW.toNanos()) {
            return true;
        }
        renewedNanos = System.nanoTime();
        turn.advance(Long.MAX_VALUE, "");
        requireRights();
        return turn.wanted().getAsBoolean();
    }

    /** A bucket may be closed to clients' writes while it is adopted, so only a denial of replicas counts. An abort copies nothing. */
    private void requireRights() throws RequestException {
        if (adoption.stage() != Adoption.Stage.ABORTING) {
            site.rights()
                    .require(
                            bucket.owner(),
                            null,
                            List.of(new Need.Write(
                                    site.metadata().again(bucket),
                                    ReplicaChecks.REPLICATE_OBJECT,
                                    Need.ANY_NAME,
                                    null)));
        }
    }

    private void finish(Transfers transfers)
            throws IOException, RefusedException, RequestException, InterruptedException {
        while (!transfers.isEmpty()) {
            transfers.await(RENEW);
            if (!renew()) {
                throw new InterruptedException("the job is paused, or belongs to another gateway");
            }
        }
    }

    private void learnPage(Transfers transfers, int size)
            throws IOException, RefusedException, RequestException, InterruptedException {
        OldBucket old = OldBucket.of(site, bucket, adoption);
        if (pass.key().isEmpty() && !adoption.versioned() && old.foreign().versioning() != Versioning.UNVERSIONED) {
            throw new RemoteException(
                    "the old bucket has got versioning since the adoption began; abort it and start again");
        }
        OldListing listing = old.list("", "", pass.key(), size);
        OldListing.Page page;
        do {
            page = listing.next();
            learn(old, page, transfers);
        } while (page.partial());
        pass = page.last() == null ? pass.at(true, "", 0) : pass.at(false, page.last(), 0);
    }

    private void learn(OldBucket old, OldListing.Page page, Transfers transfers)
            throws IOException, RefusedException, RequestException, InterruptedException {
        Map<SourceEntry, Long> seen = old.seen(page.keys());
        for (OldListing.Listed listed :
                page.keys().stream().flatMap(List::stream).toList()) {
            transfers.start(listed.entry().key(), 0, _ -> {
                List<AdoptionProgress.Counts> counts = new ArrayList<>();
                String cause = Attempts.causeOfFailure(
                        () -> counts.add(learn(old, listed, seen.get(listed.entry()))), old::check);
                return () -> pass = cause.isEmpty()
                        ? pass.plus(counts.getFirst())
                        : pass.plus(failure(listed.entry(), listed.sequence(), cause));
            });
        }
        finish(transfers);
    }

    private static AdoptionProgress.Counts learn(OldBucket old, OldListing.Listed listed, @Nullable Long seen)
            throws IOException, RequestException {
        if (seen == null) {
            old.learn(listed);
        }
        return new Proof(old, listed).account(seen == null ? old.seen(listed.entry()) : seen);
    }

    /** Returns whether there are more pages. */
    private boolean copyPage(Transfers transfers, int size)
            throws IOException, RefusedException, RequestException, InterruptedException {
        List<ObjectVersion> page = site.objects().versions().list(bucket, "", pass.key(), pass.version(), size);
        // Two further calls for each version are too dear for every pass.
        OldBucket last = adoption.stage() == Adoption.Stage.FINISHING ? OldBucket.of(site, bucket, adoption) : null;
        for (ObjectVersion version : page) {
            if (version.provenance().absent()) {
                transfers.start(version.key(), version.size(), pace -> copy(version, pace));
            }
            if (last != null && new LateChanges(last, version).arePossible()) {
                transfers.start(version.key(), 0, _ -> takeLateChanges(last, version));
            }
        }
        finish(transfers);
        if (!page.isEmpty()) {
            pass = pass.at(true, page.getLast().key(), page.getLast().version().sequence());
        }
        return page.size() == size;
    }

    private Runnable copy(ObjectVersion version, Pace pace) throws IOException, RequestException {
        if (adoption.stage() == Adoption.Stage.ABORTING) {
            site.objects().replicas().dropAbsent(bucket, version);
            return () -> {};
        }
        OldBucket old = OldBucket.of(site, bucket, adoption);
        String cause = Attempts.causeOfFailure(
                () -> {
                    new Filling(old, version, pace, false).run();
                    return version;
                },
                old::check);
        return () -> pass = cause.isEmpty()
                ? pass.plus(new AdoptionProgress.Counts(0, 0, 0, 1, version.size()))
                : pass.plus(failure(SourceEntry.of(version), version.version().sequence(), cause));
    }

    private Runnable takeLateChanges(OldBucket old, ObjectVersion version) throws IOException, RequestException {
        String cause = Attempts.causeOfFailure(
                () -> {
                    new LateChanges(old, version).take();
                    return version;
                },
                old::check);
        SourceEntry entry = new SourceEntry(version.key(), VersionIds.text(version.version(), version.nullVersion()));
        return () -> pass = cause.isEmpty()
                ? pass
                : pass.plus(failure(entry, version.version().sequence(), cause));
    }

    private SetAside.Failure failure(SourceEntry entry, long sequence, String cause) {
        return new SetAside.Failure(entry.key(), sequence, entry.versionId(), 0, now(), cause);
    }

    private long now() {
        return site.metadata().idClock().millis();
    }
}
