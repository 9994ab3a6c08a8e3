package io.coffer.common.backup;

import static com.google.common.base.Preconditions.checkState;
import static com.google.common.base.Verify.verify;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backups of one cluster in one location. Equal pieces are stored once, however many backups use them. Layout:
 * {@code docs/internals/formats/backup.md}. Thread-safe. The caller closes the target.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>Only the owner writes or deletes backups, and only while it holds the {@link Lease}. Readers need no lease.
 *   <li>An expiry never deletes the newest good backup, and deletes an older good one only after the newest has been read back.
 *   <li>A closing record is deleted before its pieces, so no listed backup loses a piece ({@link Sweep}).
 * </ol>
 */
public final class BackupRepository {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRepository.class);

    private final SealedTarget target;
    private final BackupOwner owner;
    private final Environment environment;
    private final boolean writable;

    private BackupRepository(SealedTarget target, BackupOwner owner, Environment environment, boolean writable) {
        this.target = target;
        this.owner = owner;
        this.environment = environment;
        this.writable = writable;
    }

    /** Whether a location has been opened for backups before, which fixes its passphrase. */
    public static boolean exists(BackupTarget target) throws IOException {
        return RepositoryHeader.read(target).isPresent();
    }

    /**
     * Opens a cluster's backups; a location without any becomes this cluster's.
     *
     * @throws BackupException if they belong to another cluster, to another history of this one, or need another key
     */
    public static BackupRepository open(BackupTarget target, BackupKey key, BackupOwner owner, WallClock clock)
            throws IOException {
        return open(target, key, owner, Environment.system(clock, target.pieceBytes()));
    }

    static BackupRepository open(BackupTarget target, BackupKey key, BackupOwner owner, Environment environment)
            throws IOException {
        Optional<RepositoryHeader> found = RepositoryHeader.read(target);
        RepositoryHeader header = found.isPresent() ? found.get() : found(target, key, owner, environment);
        RepositoryKey opened = header.unlock(key, target, environment);
        requireOwner(header.owner(opened), owner, target);
        return new BackupRepository(new SealedTarget(target, opened), owner, environment, true);
    }

    private static RepositoryHeader found(
            BackupTarget target, BackupKey key, BackupOwner owner, Environment environment) throws IOException {
        try (Lease lease = Lease.take(target, environment)) {
            Optional<RepositoryHeader> other = RepositoryHeader.read(target);
            if (other.isPresent()) {
                return other.get();
            }
            if (!target.list(SealedTarget.BACKUPS).isEmpty()) {
                throw new DamagedException("there are backups in " + target + ", but the file '" + RepositoryHeader.NAME
                        + "' that opens them is missing");
            }
            RepositoryHeader made = RepositoryHeader.create(key, owner, environment);
            lease.require();
            made.save(target);
            return made;
        }
    }

    private static void requireOwner(BackupOwner found, BackupOwner wanted, BackupTarget target)
            throws BackupException {
        if (!found.cluster().equals(wanted.cluster())) {
            throw new BackupException("the backups in " + target + " belong to another cluster, " + found.cluster()
                    + ": use another backup location for those of this one");
        }
        if (!found.era().equals(wanted.era())) {
            throw new BackupException("a renewal of the secrets separates this store from the backups in " + target
                    + ": use a new location and a new passphrase. Those backups still restore with their own");
        }
        if (!found.history().equals(wanted.history())) {
            throw new BackupException("the backups in " + target
                    + " belong to this cluster before a restore, or to a copy of it: use another backup location, or take this one over"
                    + " if nothing else writes there any more, with 'coffer admin backup now --take-over' for the schedule's location,"
                    + " or else 'coffer admin backup create PLACE --key-file FILE --take-over'");
        }
    }

    /**
     * Opens a location with backups from before a restore, and makes the restored cluster its owner. The former cluster is refused from
     * then on.
     *
     * @throws BackupException if they belong to a cluster with another id
     */
    public static BackupRepository takeOver(BackupTarget target, BackupKey key, BackupOwner owner, WallClock clock)
            throws IOException {
        return takeOver(target, key, owner, Environment.system(clock));
    }

    static BackupRepository takeOver(BackupTarget target, BackupKey key, BackupOwner owner, Environment environment)
            throws IOException {
        BackupRepository before = openToRead(target, key, environment);
        requireOwner(before.owner, new BackupOwner(owner.cluster(), before.owner.history(), owner.era()), target);
        try (Lease lease = Lease.take(target, environment)) {
            lease.require();
            before.header().ownedBy(owner, before.target.key()).save(target);
        }
        return new BackupRepository(before.target, owner, environment, true);
    }

    /** Opens the backups of any cluster for reading, as a restore does. */
    public static BackupRepository openToRead(BackupTarget target, BackupKey key) throws IOException {
        return openToRead(target, key, Environment.system(WallClock.SYSTEM));
    }

    static BackupRepository openToRead(BackupTarget target, BackupKey key, Environment environment) throws IOException {
        RepositoryHeader header = RepositoryHeader.read(target)
                .orElseThrow(() -> new BackupException("there are no backups in " + target));
        RepositoryKey opened = header.unlock(key, target, environment);
        return new BackupRepository(new SealedTarget(target, opened), header.owner(opened), environment, false);
    }

    private RepositoryHeader header() throws IOException {
        return RepositoryHeader.read(target.target())
                .orElseThrow(() -> new BackupException("the backups in " + target + " are gone"));
    }

    public BackupOwner owner() {
        return owner;
    }

    /** The location, for files that belong to no backup, such as the log. */
    public BackupTarget target() {
        return target.target();
    }

    /** The key that seals the files in the location. */
    public RepositoryKey key() {
        return target.key();
    }

    /** Whether somebody who can read the location needs a key for the secrets in it. */
    public boolean isEncrypted() {
        return target.key().isEncrypting();
    }

    /** Begins a backup. Close the writer, also after a failure. */
    public BackupWriter write() throws IOException {
        Lease lease = leaseOfOwner();
        boolean begun = false;
        try {
            BackupWriter writer = new BackupWriter(target, owner, environment, lease);
            begun = true;
            return writer;
        } finally {
            if (!begun) {
                lease.close();
            }
        }
    }

    /** Takes the lease, and checks the owner again, because another cluster may have taken the location over since it was opened. */
    private Lease leaseOfOwner() throws IOException {
        checkState(writable, "the repository was opened only for reading");
        Lease lease = Lease.take(target.target(), environment);
        boolean owned = false;
        try {
            RepositoryHeader header = header();
            requireOwner(header.owner(target.key()), owner, target.target());
            header.save(target.target());
            target.target().keepReserve();
            owned = true;
            return lease;
        } finally {
            if (!owned) {
                lease.close();
            }
        }
    }

    public BackupListing list() throws IOException {
        return ClosingRecords.list(target);
    }

    /** The ids of the listed backups in which a verification has found damage. Reads their lists of files only if the location has marks. */
    public Set<String> markedAsDamaged(BackupListing listing) throws IOException {
        Set<String> withdrawn;
        try {
            withdrawn = new Withdrawals(target, environment).pieces();
        } catch (DamagedException e) {
            LOG.warn("cannot read the list of damaged backups in {}: {}", target, e.getMessage());
            return Set.of();
        }
        if (withdrawn.isEmpty()) {
            return Set.of();
        }
        Set<String> marked = new HashSet<>();
        for (BackupSummary backup : listing.backups()) {
            try {
                if (!Collections.disjoint(withdrawn, Sweep.uses(target, backup.id()))) {
                    marked.add(backup.id());
                }
            } catch (DamagedException e) {
                marked.add(backup.id());
            }
        }
        return Set.copyOf(marked);
    }

    /** Notes in the location that a backup has passed a verification now, and returns that time. A location that is read-only gets no note. */
    public Instant noteVerified(String id) {
        Instant now = Instant.ofEpochMilli(environment.clock().millis());
        try {
            new VerificationNotes(target).put(id, now);
        } catch (IOException e) {
            LOG.warn("cannot note the verification of the backup {} in {}: {}", id, target, e.getMessage());
        }
        return now;
    }

    /** The times at which backups last passed a verification, by their ids. Notes that cannot be read count as missing. */
    public Map<String, Instant> lastVerified() {
        try {
            return new VerificationNotes(target).all();
        } catch (IOException e) {
            LOG.warn("cannot read when the backups in {} were verified: {}", target, e.getMessage());
            return Map.of();
        }
    }

    private void forgetVerifications(Collection<String> ids) {
        try {
            new VerificationNotes(target).forget(ids);
        } catch (IOException e) {
            LOG.warn("cannot remove the notes on deleted backups in {}: {}", target, e.getMessage());
        }
    }

    /** @throws BackupException if there is no such backup, or it is damaged or of a newer release */
    public BackupReader read(String id) throws IOException {
        requireThere(id);
        return new BackupReader(target, environment, writable, id);
    }

    private void requireThere(String id) throws IOException {
        if (!target.list(SealedTarget.BACKUPS).contains(id)) {
            throw new BackupException("there is no backup '" + id + "' in " + target);
        }
    }

    /** Deletes a backup, damaged or not, and the contents that no other one has. */
    public void delete(String id) throws IOException {
        requireThere(id);
        try (Lease lease = leaseOfOwner()) {
            delete(List.of(id), lease);
        }
    }

    /**
     * Deletes the backups that have expired under a rule. No good one is deleted before the newest one has been read back.
     *
     * @return their ids
     * @throws BackupException if there is one that can't be read; it has to be deleted by its id first
     */
    public List<String> expire(ExpiryRule rule) throws IOException {
        Instant now = environment.clock().now();
        return expire(rule.doubting(list().backups(), now), 1, now);
    }

    /**
     * Like {@link #expire(ExpiryRule)}, but at a time that the store trusts, and with several threads that read back. Backups dated after
     * that time stay.
     */
    public List<String> expire(ExpiryRule rule, int threads, Instant now) throws IOException {
        try (Lease lease = leaseOfOwner()) {
            BackupListing listing = list();
            if (!listing.unreadable().isEmpty()) {
                throw new BackupException("no backup expires while one in " + target + " can't be read: "
                        + listing.unreadable().firstEntry().getValue());
            }
            while (true) {
                Set<String> good = good(listing);
                List<String> expired = rule.expired(listing.backups(), good, now);
                verify(
                        expired.isEmpty() || !expired.contains(newest(listing, good, now)),
                        "the newest good backup would expire");
                List<String> replaced = expired.stream().filter(good::contains).toList();
                if (replaced.isEmpty() || canReplace(newest(listing, good, now), replaced, threads)) {
                    delete(expired, lease);
                    return expired;
                }
            }
        }
    }

    /**
     * Deletes the backups before a good one, once that has been read back. The log positions decide which are older, because a wrong clock
     * may have dated any of them.
     */
    public void expireBefore(BackupSummary newest, int threads) throws IOException {
        try (Lease lease = leaseOfOwner()) {
            BackupListing listing = list();
            Set<String> good = good(listing);
            List<String> older = listing.backups().stream()
                    .filter(other -> !other.id().equals(newest.id()))
                    .filter(other -> !newest.point().isBehind(other.point()))
                    .map(BackupSummary::id)
                    .toList();
            List<String> replaced = older.stream().filter(good::contains).toList();
            if (replaced.isEmpty() || (good.contains(newest.id()) && canReplace(newest.id(), replaced, threads))) {
                delete(older, lease);
            }
        }
    }

    /** The newest good backup that is not dated in the future. There is one whenever a rule lets another backup expire. */
    private static String newest(BackupListing listing, Set<String> good, Instant now) {
        return listing.backups().stream()
                .filter(backup -> good.contains(backup.id()) && !backup.time().isAfter(now))
                .findFirst()
                .orElseThrow()
                .id();
    }

    /**
     * Reads a backup back before older ones are deleted in its favour, and withdraws its damaged pieces. Pieces that all older ones have too are
     * left out: if one of those is damaged, none of the older backups is any better.
     */
    private boolean canReplace(String id, List<String> older, int threads) throws IOException {
        Set<String> pieces = Sweep.uses(target, id);
        Set<String> shared = new HashSet<>(pieces);
        for (String other : older) {
            shared.retainAll(Sweep.uses(target, other));
        }
        pieces.removeAll(shared);
        List<String> damaged = Collections.synchronizedList(new ArrayList<>());
        Parallel.forEach("backup", threads, pieces, piece -> {
            try {
                target.get(SealedTarget.PIECES + '/' + piece);
            } catch (DamagedException e) {
                damaged.add(piece);
            }
        });
        if (!damaged.isEmpty()) {
            LOG.warn("the backup {} in {} is damaged, and does not count among the backups to keep", id, target);
            new Withdrawals(target, environment).add(damaged);
        }
        return damaged.isEmpty();
    }

    /** The ids of the good backups: those whose pieces all exist and are not withdrawn. */
    private Set<String> good(BackupListing listing) throws IOException {
        Set<String> usable = new HashSet<>(target.list(SealedTarget.PIECES));
        usable.removeAll(new Withdrawals(target, environment).pieces());
        Set<String> good = new HashSet<>();
        for (BackupSummary backup : listing.backups()) {
            if (usable.containsAll(Sweep.uses(target, backup.id()))) {
                good.add(backup.id());
            }
        }
        return good;
    }

    private void delete(List<String> ids, Lease lease) throws IOException {
        lease.require();
        target.delete(ids.stream().map(ClosingRecords::name).toList());
        forgetVerifications(ids);
        try {
            new Sweep(target, environment, lease).removeUnused();
        } catch (BackupException e) {
            LOG.warn("cannot free the space of deleted backups in {}: {}", target, e.getMessage());
        }
    }
}
