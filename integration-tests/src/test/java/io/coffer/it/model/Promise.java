package io.coffer.it.model;

/** The promises that the model test checks. A new capability adds its own here, with a check in {@link Checks} if it holds after every round. */
enum Promise {
    /** A 500 is never expected. */
    ANSWERS("A request gets the answer that the model expects, or one that a fault explains"),
    /** Its place in the order, its tags, locks and encryption count too. The listings of both sites are compared with the model. */
    BYTES("Every acknowledged version has its bytes and attributes"),
    DELETIONS("Nothing deleted comes back"),
    /** Every locked version resists deletion. The rest of the promise is for compliance mode. */
    LOCKS("A locked version stays readable and survives the loss of a disk, whatever the root key does"),
    /**
     * Every view is read after each round, after the restore, and without one disk after the theft. Tags and locks are the last ones that a version
     * had, so a rollback must name the keys whose tags it leaves changed.
     */
    RECOVERY("A view shows its moment, and a rollback brings it back, whatever the root key does"),
    /**
     * This holds across all gateways. A call that fails gives its approval back, so each unclear answer may stand for one more run of an approved
     * act.
     */
    SAFEGUARDS("No protected act runs without approval or after a veto, and an approval or a code works once"),
    /** The alarm must name the credential. No credential may lock a file beyond its bound, or keep another account from writing. */
    THEFT("No credential spoils or fills a backup target, or loses most of it without an alarm"),
    /** The old backup key is refused, and the new one has room. In a cluster, the target with versions is split. */
    RESPONSE(
            "One command brings an attacked target back with all its versions, and only the thief's versions and uploads go"),
    /** A link ends with its creator and a grant with its user, also if a namesake follows. No view is public. */
    RIGHTS("No link, grant, view or forced deletion passes a denial or outlasts a right"),
    /** S3 may refuse a large object of Swift, but must not show its manifest. */
    PROTOCOLS("Every protocol sees the same object, and a partial change keeps its attributes"),
    COPIES("A copy has the bytes and the ETag of one whole version, also if its source is overwritten meanwhile"),
    BURSTS("A burst may wait, but no request of it fails"),
    CLOCK("A start with a clock that is ahead expires nothing early"),
    /** The admin calls with the longest answers run side by side in every round. The single node has the smallest memory budget. */
    MEMORY("No process runs out of memory or ends by itself"),
    RESERVE("Bytes that return from a tier wait before they take the room that is kept for clients"),
    /** Replication must become current, and {@code replication verify} makes the comparison. */
    REPLICAS("Replication reports that both sites agree"),
    /** The webhook refuses one event in each round, which must arrive when the events set aside are resent. */
    EVENTS("Every change has its event, in order, and there are no others"),
    SEARCH("A search finds exactly the matching objects"),
    QUOTAS("Quotas count exactly, and are never exceeded"),
    /**
     * Kept versions are counted exactly until the first view is deleted. Their bytes have only an upper bound, and those that a rollback shares
     * between live versions may count once or twice.
     */
    USAGE("The usage is that of the stored versions"),
    /** It names exactly the versions that cannot be read, and leaves no tier unchecked. */
    VERIFY("Verification reports a loss exactly when there is one"),
    ALARMS(
            "Every alarm is listed under a cause, the causes claim no other alarms, and the phases of a request add up to its time"),
    JOBS("Once the faults have ended, background work finishes and the store is healthy"),
    /** Plaintext in a remote tier stays there. */
    ENCRYPTION("After an upgrade, every old object on the disks is encrypted"),
    /** All other promises hold across it, and later recoveries take its recovery key. */
    RENEWAL("A renewal ends the former root key and sessions, and it and the encryption under new data keys finish"),

    CLASSES("Every member of a volume ends on a disk of the volume's class"),
    /**
     * Each key has a state that it had during the backup. A version may be lost only if it was deleted since, and the backup is old, or space was
     * short and its bytes were on the disks.
     */
    RESTORE("A restored backup has everything that the restore does not report as lost or as not checked"),
    /** All hosts have lost their own files and get new nodes. All checks of a round are repeated after the recovery. */
    DISKS("The data disks bring the cluster back, with all its metaservers and everything that their backup has"),
    /** No sweep may count a lost object during the rounds. After a restore, an alarm must last until the affected versions are deleted. */
    TIERS("A tier has an alarm exactly when it has lost objects"),
    EMPTY("When everything is deleted, the disks and the tiers become empty");

    final String words;

    Promise(String words) {
        this.words = words;
    }
}
