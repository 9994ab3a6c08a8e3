package io.coffer.common.job;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * All background jobs. Their names are stored and appear in commands and metrics, so they never change. The description and the comment of
 * each are its row in docs/reference/jobs.md.
 */
public enum JobKind {
    ACCESS_LOG_DELIVERY(
            Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Sends the lines of access logs to their target buckets."),
    ACCESS_LOG_SWEEP(Ownership.SHARE, Pause.ALLOWED, "", "Completes the log objects that a failed gateway has begun."),
    ACME_ORDERS(Ownership.LEASE, Pause.REFUSED, "", "Orders and renews certificates by ACME."),
    ACME_WATCH(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Loads the certificates that were ordered by ACME."),
    /** It is late one minute after a failure of the old store has held up an [adoption](docs/start/moving-in.md). */
    ADOPTION(Ownership.SHARE, Pause.ALLOWED, "", "Copies the buckets that are moving in from other stores."),
    ALARM_DELIVERY(Ownership.LEASE, Pause.REFUSED, "", "Announces alarms by e-mail and webhook."),
    ALARMS(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Checks the cluster for alarms, which the metrics then show."),
    AUTHORITY_EXPIRY(
            Ownership.LEADER,
            Pause.REFUSED,
            "",
            "Renews the cluster's certificate authority a year before it expires."),
    /** It is late two intervals of the [schedule](docs/operate/backup.md#schedule-backups) after the newest backup. */
    BACKUP(Ownership.LEASE, Pause.REFUSED, "bytes", "Writes ordered and scheduled backups of the metadata."),
    BACKUP_TARGETS(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Checks whether backup targets are still fit."),
    BOTTLENECKS(
            Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Looks for the cause while a gateway's requests stay slow."),
    BUCKET_PURGE(
            Ownership.LEADER,
            Pause.ALLOWED,
            "versions",
            "Empties and deletes the buckets that were deleted with force."),
    BUCKET_RECOVERY(Ownership.LEADER, Pause.REFUSED, "", "Finishes interrupted creations and deletions of buckets."),
    BUCKET_WATCH(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Follows changes to buckets and their partitions."),
    CACHE_PURGE(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Applies purge requests to the delivery cache."),
    CERTIFICATE_REPORTS(
            Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Stores the expiry of the certificates of a process."),
    CLUSTER_KEY(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Repairs the key file of a metaserver or gateway."),
    CLUSTER_SETTINGS(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Applies the settings that the cluster stores."),
    CONVERSION(
            Ownership.SHARE, Pause.ALLOWED, "", "Rewrites the objects of buckets whose protection policy was changed."),
    /**
     * It reads the index of each disk, and looks up each chunk that is older than 25 hours on the next member of its volume. Its highest rate is
     * four times the one that the period requires, and at most 10,000 chunks a second. It is late one period after the start of a pass.
     */
    CROSS_CHECK(Ownership.EVERY_PROCESS, Pause.REFUSED, "chunks", "Finds the chunks that members of volumes lack."),
    /** It reads at most 64 MiB/s from each disk, or 81 TB in 14 days. It is late one period after the start of a pass. */
    DATA_SCRUB(Ownership.EVERY_PROCESS, Pause.REFUSED, "bytes", "Verifies the checksums of all chunks."),
    DIRECTORY_SYNC(Ownership.SHARE, Pause.REFUSED, "", "Compares users with the LDAP directory."),
    DISK_BACKUP(
            Ownership.LEASE,
            Pause.REFUSED,
            "",
            "Places the backup of the metadata on the data disks, renews its images, and verifies it."),
    DISK_BACKUP_LOG(
            Ownership.LEASE, Pause.REFUSED, "", "Adds each change of the metadata to the backup on the data disks."),
    DISK_BACKUP_SEEDS(
            Ownership.LEASE,
            Pause.REFUSED,
            "",
            "Gives every data disk the keys and settings with which a recovery begins."),
    DISK_REMOVAL(Ownership.LEADER, Pause.REFUSED, "", "Removes replaced disks from the cluster map."),
    DISK_REPORTS(Ownership.LEADER, Pause.REFUSED, "", "Records the state and free space of disks."),
    DOMAIN_WATCH(
            Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Follows changes to custom domains and their certificates."),
    DRIVE_HISTORY(Ownership.SHARE, Pause.REFUSED, "", "Records which drives have held plaintext or keys."),
    DRIVE_RECORDS(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Stores the model, serial number and slot of each disk."),
    ENCRYPTION(
            Ownership.SHARE,
            Pause.ALLOWED,
            "",
            "Encrypts the objects that earlier releases stored in plaintext, and on request those from before a renewal."),
    ERASURE_CODING(
            Ownership.SHARE,
            Pause.ALLOWED,
            "extents",
            "Rewrites temporarily replicated extents as a code, or for a site that has returned."),
    /** It is late one minute after a change. A target that has [lost changes](docs/use/events.md#the-backlog) counts as at least two hours late. */
    EVENT_DELIVERY(Ownership.SHARE, Pause.ALLOWED, "", "Sends the events of buckets to their targets."),
    /**
     * During the drain of a metaserver, it is late one hour after the last member has left that server. This time is not stored, so a new leader
     * counts from zero.
     */
    GROUP_MEMBERSHIP(Ownership.LEADER, Pause.REFUSED, "", "Moves the members and leaders of metadata groups."),
    GROUP_SPLITS(Ownership.LEADER, Pause.REFUSED, "", "Splits large and busy metadata groups."),
    GROUP_VERSIONS(Ownership.LEADER, Pause.REFUSED, "", "Raises metadata groups to the cluster version."),
    HARDWARE(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Reads the drives and sensors of a dataserver's host."),
    HISTORY(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Stores the requests and the capacity of each minute."),
    HOST_KEY(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Keeps the admin key of a metaserver's host."),
    IDENTITY_WATCH(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Follows changes to keys, users and policies."),
    /** It is late one day after a report was due. An [inventory](docs/use/inventory.md) that fails has its own alert and does not count. */
    INVENTORY(Ownership.SHARE, Pause.ALLOWED, "", "Writes the inventory reports of buckets."),
    JOB_LATENESS(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Measures the lateness of the jobs of a process."),
    JOB_REPORTS(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Stores the status of the jobs of a process."),
    KEY_STORE(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Checks the master keys, and rewraps them with a new encryption key."),
    KEY_USAGE(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Stores the last use of access keys."),
    /**
     * It is late one day after each midnight UTC, and one day after a change of rules. A paused job becomes late even if no bucket has rules. Its
     * progress counts the scanned entries, not the removed ones.
     */
    LIFECYCLE(Ownership.LEADER, Pause.ALLOWED, "entries", "Applies the lifecycle rules of buckets."),
    LOCK_SEARCH(Ownership.SHARE, Pause.REFUSED, "", "Searches remote tiers for locked versions that they do not lock."),
    MEMBER_REPLACEMENT(Ownership.LEADER, Pause.REFUSED, "", "Assigns new disks to volumes for repair and drains."),
    METADATA_COPIES(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Keeps a copy of the metadata in each directory of a single node."),
    METADATA_MARKS(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Records the position of the metadata on each disk of a single node."),
    METADATA_PURGE(
            Ownership.EVERY_PROCESS,
            Pause.ALLOWED,
            "",
            "Rewrites the metadata files once after old objects were encrypted, so that no plaintext stays in them."),
    METADATA_SCRUB(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Verifies the checksums of the metadata files."),
    METADATA_SPACE(
            Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Shrinks the metadata of a single node while a disk is full."),
    NODE_WATCH(Ownership.LEADER, Pause.REFUSED, "", "Marks nodes as up, down or lost by their heartbeats."),
    ORPHAN_DELETION(
            Ownership.LEADER, Pause.ALLOWED, "disks", "Deletes the orphan chunks that an operator has approved."),
    /** It is late seven days after the previous scan of any disk that has not failed. */
    ORPHAN_SCAN(
            Ownership.LEADER, Pause.ALLOWED, "disks", "Scans all disks for orphan chunks, and deletes or holds them."),
    PACKING(Ownership.SHARE, Pause.ALLOWED, "", "Packs small objects into erasure-coded extents."),
    PAIRING(
            Ownership.SHARE,
            Pause.REFUSED,
            "",
            "Sends identities and the settings of buckets to the other site of a pair."),
    /** It is late one hour after the grace period of deleted data has ended. */
    PART_RELEASE(Ownership.LEADER, Pause.ALLOWED, "", "Releases the parts of deleted objects and aborted uploads."),
    PLAINTEXT_WATCH(
            Ownership.LEADER,
            Pause.ALLOWED,
            "",
            "Finds the moment from which the plaintext of earlier releases cannot reach a new drive."),
    RATE_LIMITS(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Follows the changes of rate limits."),
    RATE_SHARES(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Divides the rate limits in use among the gateways."),
    QUOTAS(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Reads the use of quotas for metrics and alarms, and finishes interrupted changes of quotas."),
    REACH_WATCH(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Hands over the groups of a metaserver that other metaservers cannot call."),
    REBALANCE(
            Ownership.LEADER,
            Pause.ALLOWED,
            "bytes",
            "Moves volume members to emptier disks and wider failure domains."),
    /**
     * It is late one hour after the release, plus the longest time for which [backups keep deleted data](docs/operate/backup.md). Deletions that
     * [wait for a disk](docs/operate/recover-disks.md#deletions-while-a-disk-is-absent) are not late.
     */
    RECLAIM(Ownership.LEADER, Pause.ALLOWED, "", "Deletes the chunks of deleted data."),
    REGISTRATION(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Registers a dataserver again after a restore of the metadata."),
    RELAY(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Listens at the metaservers for the questions of other nodes."),
    RENEWAL(Ownership.LEASE, Pause.REFUSED, "", "Leads the nodes through a renewal of secrets."),
    RENEWAL_STEPS(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Carries out a node's steps of a renewal of secrets."),
    REPAIR_WATCH(Ownership.LEADER, Pause.REFUSED, "", "Computes the rate and expected end of repair."),
    /** It is late one minute after a change, or after the start of a scan for [unsent versions](docs/use/replication.md#watch-it). */
    REPLICATION(Ownership.SHARE, Pause.ALLOWED, "", "Sends the changes of buckets to their replication destinations."),
    RETURNED_DISK_SCAN(
            Ownership.LEADER,
            Pause.ALLOWED,
            "disks",
            "Carries out the deletions that a disk has missed while it was away."),
    REWRAP(Ownership.LEASE, Pause.ALLOWED, "rows", "Wraps data keys with the newest version of their master key."),
    ROLLBACK(Ownership.SHARE, Pause.ALLOWED, "", "Rolls buckets back to a moment of their recovery windows."),
    ROOT_KEY_WATCH(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Checks the encryption keys and renews their tokens."),
    /** It is late one minute after a change in a bucket with a [search index](docs/reference/events-and-reports.md#the-search-index). */
    SEARCH_INDEX(Ownership.SHARE, Pause.ALLOWED, "", "Builds, updates and removes the search indexes of buckets."),
    SECRET_SEALING(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Encrypts the hashes of passwords and the purge hooks that earlier releases stored as text."),
    SHARED_ADDRESS_SIGNAL(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Tells keepalived how well a gateway can serve the shared addresses."),
    SHARED_ADDRESS_WATCH(
            Ownership.EVERY_PROCESS,
            Pause.REFUSED,
            "",
            "Follows the shared addresses, and records those that a host holds."),
    SHARED_CERTIFICATE(
            Ownership.LEADER,
            Pause.REFUSED,
            "",
            "Issues the certificates that gateways present to clients, and the roots that verify them."),
    TRUST_FILE(Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Keeps the roots in the host's `ca.pem` current."),
    /** Only a full operator can pause it, which is a [protected act](docs/reference/safeguards.md#protected-acts). */
    TIER_LOCKS(
            Ownership.SHARE,
            Pause.ALLOWED,
            "",
            "Fetches newly locked versions back from remote tiers, or locks them there."),
    TIER_MOVES(
            Ownership.SHARE, Pause.ALLOWED, "", "Moves the bytes of objects to the places of their storage classes."),
    TIER_RESTORES(Ownership.SHARE, Pause.ALLOWED, "", "Fetches the archived objects that clients have asked for."),
    TIER_UPKEEP(
            Ownership.SHARE,
            Pause.ALLOWED,
            "",
            "Deletes unused objects in remote tiers, searches for lost ones, and recalls and removes storage classes."),
    USAGE_EXPIRY(Ownership.SHARE, Pause.ALLOWED, "", "Deletes the usage records that are older than thirteen months."),
    USAGE_STORAGE(
            Ownership.SHARE,
            Pause.REFUSED,
            "",
            "Records the changed sizes of buckets, and counts all objects for the history."),
    USAGE_TRAFFIC(
            Ownership.EVERY_PROCESS, Pause.REFUSED, "", "Stores the requests and bytes that a gateway has counted."),
    /** It is late after the time given at its [start](docs/operate/verify.md#verify-a-large-store). */
    VERIFICATION(Ownership.SHARE, Pause.ALLOWED, "bytes", "Runs the verification that an operator has started."),
    VOLUME_CREATION(
            Ownership.LEADER,
            Pause.REFUSED,
            "",
            "Creates the volumes that protection policies need, and closes full ones."),
    VOLUME_DELETION(Ownership.LEADER, Pause.REFUSED, "", "Deletes unused volumes."),
    WINDOW_EXPIRY(
            Ownership.LEADER, Pause.ALLOWED, "", "Ends the views, recovery windows and deleted buckets that are due."),
    WINDOW_WATCH(
            Ownership.SHARE,
            Pause.REFUSED,
            "",
            "Looks for unusual losses in buckets with a recovery window, and for windows that will become shorter.");

    /** Which processes do a job's work. */
    public enum Ownership {
        /** Each process works for itself. */
        EVERY_PROCESS,
        /** The leader of a metadata group works for that group. See {@link Job#forLeaderOf}. */
        LEADER,
        /** One process claims a task in the job's own named value, and loses the claim if it stops renewing it. */
        LEASE,
        /** The gateways that are up divide the work by a hash. */
        SHARE
    }

    private enum Pause {
        ALLOWED,
        /** The job cannot be paused, because data, availability or access control depend on it. */
        REFUSED
    }

    private final Ownership ownership;
    private final Pause pause;
    private final String unit;
    private final String description;

    JobKind(Ownership ownership, Pause pause, String unit, String description) {
        this.ownership = ownership;
        this.pause = pause;
        this.unit = unit;
        this.description = description;
    }

    public static Optional<JobKind> named(String name) {
        return Arrays.stream(values()).filter(kind -> kind.label().equals(name)).findFirst();
    }

    /** The name that operators use, such as {@code orphan-scan}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Ownership ownership() {
        return ownership;
    }

    public boolean isPausable() {
        return pause == Pause.ALLOWED;
    }

    /**
     * Whether the admin API and docs/reference/jobs.md list the job. They omit the registration and the hardware
     * readings, which run where named values are not accessible, and the upkeep of connections.
     */
    public boolean isReported() {
        return this != REGISTRATION && this != HARDWARE && this != RELAY && this != REACH_WATCH;
    }

    /** The unit of its progress; empty if it reports none. */
    public String unit() {
        return unit;
    }

    public String description() {
        return description;
    }
}
