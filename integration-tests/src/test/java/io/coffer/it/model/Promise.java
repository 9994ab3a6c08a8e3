package io.coffer.it.model;

/** The promises that the model test checks. A new capability adds its own here, with a check in {@link Checks} if it holds after every round. */
enum Promise {
    ANSWERS("A request gets the answer that the model expects, or one that a fault explains"),
    BYTES("Every acknowledged version has its bytes and attributes"),
    DELETIONS("Nothing deleted comes back"),
    LOCKS("A locked version stays readable and survives the loss of a disk, whatever the root key does"),
    RECOVERY("A view shows its moment, and a rollback brings it back, whatever the root key does"),
    SAFEGUARDS("No protected act runs without approval or after a veto, and an approval or a code works once"),
    THEFT("No credential spoils or fills a backup target, or loses most of it without an alarm"),
    REPLICAS("Replication reports that both sites agree"),
    EVENTS("Every change has its event, in order, and there are no others"),
    SEARCH("A search finds exactly the matching objects"),
    QUOTAS("Quotas count exactly, and are never exceeded"),
    USAGE("The usage is that of the stored versions"),
    VERIFY("Verification reports a loss exactly when there is one"),
    ALARMS("Every alarm is listed under a cause, and the causes claim no other alarms"),
    JOBS("Once the faults have ended, background work finishes and the store is healthy"),
    CLASSES("Every member of a volume ends on a disk of the volume's class"),
    RESTORE("A restored backup has everything that the restore does not report as lost or as not checked"),
    DISKS("The data disks bring the cluster back, with all its metaservers and everything that their backup has"),
    TIERS("A tier has an alarm exactly when it has lost objects"),
    EMPTY("When everything is deleted, the disks and the tiers become empty");

    final String words;

    Promise(String words) {
        this.words = words;
    }
}
