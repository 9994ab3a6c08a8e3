package io.coffer.gateway.feature.health;

/**
 * All alarms, in the order in which those of one severity are shown: causes before their effects. The names appear in the admin API and in
 * metrics, so they never change. The comment of each is its row in docs/reference/alarms.md.
 */
public enum AlarmKind {
    /**
     * A metadata group does not answer within two seconds. If it is the system group, no other alarm is known. Admin requests then fail, and name
     * the silent metaservers to the addresses that may read the [metrics](docs/reference/metrics.md#access).
     */
    METADATA_UNREACHABLE(Severity.CRITICAL),
    /** Volumes are [unavailable](docs/concepts/how-it-works.md#health). */
    VOLUMES_UNAVAILABLE(Severity.CRITICAL),
    /** Volumes are [at risk](docs/concepts/how-it-works.md#health). */
    VOLUMES_AT_RISK(Severity.CRITICAL),
    /** A remote tier has [lost or archived objects](docs/reference/tiers-and-replication.md#lost-and-archived-objects). */
    TIER_OBJECTS_UNREADABLE(Severity.CRITICAL),
    /**
     * No volume accepts data in the store or in a disk class, usually because a new cluster has too few dataservers for its
     * [policy](docs/concepts/protection.md).
     */
    NO_OPEN_VOLUME(Severity.CRITICAL),
    /**
     * In a store with several disk classes, every volume for the large objects of a policy has a disk that is 98% full. Add disks of that class,
     * or delete data.
     */
    CLASS_FULL(Severity.CRITICAL),
    /**
     * A [disk is full](docs/operate/recover-disks.md#a-disk-is-full). In a cluster, a class that takes only small objects raises
     * {@code DISK_NEARLY_FULL} instead.
     */
    DISK_FULL(Severity.CRITICAL),
    /** A gateway cannot unwrap a master key, or cannot use an encryption key, usually because of [Vault](docs/use/encryption.md#vault). */
    ROOT_KEY_UNUSABLE(Severity.CRITICAL),
    /**
     * A certificate has expired. Coffer watches those of the gateways' HTTPS ports, of custom domains and of the cluster's authority, and the node
     * certificates of gateways and metaservers. Dataservers do not report theirs. All nodes renew their certificates automatically.
     */
    CERTIFICATE_EXPIRED(Severity.CRITICAL),
    /** [No host holds a shared address](docs/deploy/shared-address.md#an-address-has-no-holder-or-several). */
    SHARED_ADDRESS_UNHELD(Severity.CRITICAL),
    /** The clock is more than four days ahead of the time that the store has measured, so [expiry waits](docs/reference/metadata-operations.md#clocks-and-certificates). A long downtime raises it too. */
    CLOCK_JUMPED(Severity.WARNING),

    /** The clock is more than 15 minutes behind a time that the store has seen. It is wrong, or [was ahead before](docs/reference/metadata-operations.md#clocks-and-certificates). */
    CLOCK_BEHIND(Severity.WARNING),

    /** A bucket with a recovery window has [lost far more than usual](docs/operate/unusual-losses.md), or was deleted by force. */
    UNUSUAL_LOSSES(Severity.WARNING),
    /** A recovery window [will be shortened or switched off](docs/operate/unusual-losses.md#a-shorter-window). */
    WINDOW_SHORTENING(Severity.WARNING),
    /** A [backup target](docs/use/backup-target.md#its-state) is no longer fit for its backups, or they have stopped arriving. */
    BACKUP_TARGET_UNFIT(Severity.WARNING),
    /** A request for [approval](docs/operate/approvals.md) is open, or was made in the last five minutes. */
    APPROVAL_WAITING(Severity.WARNING),
    /** A [protected act](docs/reference/alarms.md#alarms-about-acts) was done in the last day, while the safeguards were on. */
    PROTECTION_WEAKENED(Severity.WARNING),
    /** All nodes of a site are down. */
    SITE_DOWN(Severity.WARNING),
    /** All nodes of a rack are down. */
    RACK_DOWN(Severity.WARNING),
    /** All nodes of a host are down. A host that is being replaced keeps its alarm until its successor has joined and no volume is at risk. */
    HOST_DOWN(Severity.WARNING),
    /**
     * A node is down or lost, and has not been removed. A dataserver that counts as up but does not answer is a notice for 30 seconds, and then a
     * cause of this kind.
     */
    NODE_DOWN(Severity.WARNING),
    /** A host is in [maintenance](docs/operate/drain.md#maintenance). Its nodes raise no {@code NODE_DOWN} meanwhile. */
    HOST_IN_MAINTENANCE(Severity.WARNING),
    /** A node is in [maintenance](docs/operate/drain.md#maintenance). It raises no {@code NODE_DOWN} meanwhile. */
    NODE_IN_MAINTENANCE(Severity.WARNING),
    /** A [disk has failed](docs/operate/recover-disks.md#a-disk-failed), and has not been declared lost. */
    DISK_FAILED(Severity.WARNING),
    /** A [disk is not at its path](docs/operate/recover-disks.md#a-disk-failed), and has not been declared lost. */
    DISK_MISSING(Severity.WARNING),
    /** A configured path [cannot become a disk](docs/operate/nodes.md#add-a-disk), for example because it belongs to root. */
    DISK_UNUSABLE(Severity.WARNING),
    /** A disk has room but accepts no writes. */
    DISK_READ_ONLY(Severity.WARNING),
    /** A disk is [much slower than its peers](docs/operate/recover-disks.md#a-disk-is-slow). */
    DISK_SLOW(Severity.WARNING),
    /** Requests [stay slow](docs/operate/slow-requests.md) because of a disk, a link, starved processors or the metadata. */
    REQUESTS_SLOW(Severity.WARNING),
    /** SMART says that a [drive is failing](docs/operate/hardware.md#a-drive-is-failing). */
    DISK_FAILING(Severity.WARNING),
    /** A [power supply, fan or temperature is faulty](docs/operate/hardware.md#a-power-supply-fan-or-temperature-is-faulty). */
    CHASSIS_FAULT(Severity.WARNING),
    /** Several members of a volume are on [partitions or namespaces of one drive](docs/concepts/placement.md#disks-that-share-a-drive). */
    DISKS_SHARE_DRIVE(Severity.WARNING),
    /** The hardware agent [has stopped, finds no drive or cannot read the sensors](docs/operate/hardware.md#the-hardware-is-not-monitored). */
    HARDWARE_UNMONITORED(Severity.WARNING),
    /** [Several hosts hold a shared address](docs/deploy/shared-address.md#an-address-has-no-holder-or-several). */
    SHARED_ADDRESS_CONFLICT(Severity.WARNING),
    /** Repair has an [obstacle](docs/operate/recover-disks.md#repair-is-blocked). */
    REPAIR_BLOCKED(Severity.WARNING),
    /**
     * The other disks are too few or too full for a [drain](docs/operate/drain.md#a-drain-that-cannot-finish), or for the data of a disk whose
     * class was changed.
     */
    DRAIN_BLOCKED(Severity.WARNING),
    /** A disk class has too few disks or failure domains for a policy. Add disks, or use another policy. */
    CLASS_LACKS_DISKS(Severity.WARNING),
    /**
     * Small objects go to the class of the large ones, because their own lacks room or working disks. No write fails. Check the job
     * {@code packing}, shorten {@code pack-after}, or add disks.
     */
    CLASS_OVERFLOWS(Severity.WARNING),
    /** Volumes lack copies. */
    VOLUMES_DEGRADED(Severity.WARNING),
    /** Single chunks await repair, erasure coding or a site. */
    CHUNKS_AWAIT_REPAIR(Severity.WARNING),
    /** A policy [continues without a site](docs/concepts/sites.md#continue-without-a-site), so new data are only in the others. */
    SITE_LEFT_OUT(Severity.WARNING),
    /** The backlog of an [asynchronous site](docs/concepts/sites.md#asynchronous-sites) is older than 15 minutes. */
    SITE_BEHIND(Severity.WARNING),
    /**
     * A metadata group lacks a member, or a directory lacks its copy of the metadata. In a cluster whose metaservers are all up, it is a notice
     * for 15 minutes, unless a drain has left too few of them.
     */
    METADATA_DEGRADED(Severity.WARNING),
    /** Volumes have too many members in one [failure domain](docs/concepts/placement.md#failure-domains). */
    VOLUMES_CROWDED(Severity.WARNING),
    /** A disk is 90% full and has less room than stored data, or is 98% full. One alarm names the fullest disk of each class. */
    DISK_NEARLY_FULL(Severity.WARNING),
    /** The forecast fills the disks, or a class for large objects, within 30 days. */
    STORE_FULL_SOON(Severity.WARNING),
    /** A [quota](docs/use/quotas.md) that an operator has set has refused a write in the last day, and still has no room for it. */
    QUOTA_EXCEEDED(Severity.WARNING),
    /** A [quota](docs/use/quotas.md) that an operator has set has reached its soft level. */
    QUOTA_NEARLY_FULL(Severity.WARNING),
    /**
     * A bucket is [too large or too busy for its metadata group](docs/operate/splits.md#a-bucket-outgrows-its-group), but is kept whole or may
     * rely on renames.
     */
    BUCKET_OUTGROWS_GROUP(Severity.WARNING),
    /** The newest [backup](docs/operate/backup.md#monitor-backups) is too old. */
    BACKUP_OVERDUE(Severity.WARNING),
    /** The last attempt at a [backup](docs/operate/backup.md#monitor-backups) had a problem. */
    BACKUP_FAILED(Severity.WARNING),
    /** The [backup on the data disks](docs/operate/backup.md#the-backup-on-the-data-disks) has been behind for two minutes or more. */
    DISK_BACKUP_STALLED(Severity.WARNING),
    /** That backup has failed its daily verification, or has had none for three days. */
    DISK_BACKUP_UNVERIFIED(Severity.WARNING),
    /** [Orphan chunks](docs/operate/recover-disks.md#orphan-chunks) await your decision. */
    ORPHANS_HELD(Severity.WARNING),
    /**
     * [Locked versions](docs/use/tiering.md#locked-versions) lie in a remote tier that does not lock them, or a [new
     * lock](docs/reference/tiers-and-replication.md#a-new-lock-on-bytes-in-a-tier) has waited too long for its bytes.
     */
    LOCKED_VERSIONS_EXPOSED(Severity.WARNING),
    /** Replication waits for an operator's allowance to take objects [out of the sites of their policy](docs/use/compliance.md#data-residency). */
    REPLICATION_LEAVES_SITES(Severity.WARNING),
    /** The last [order of a certificate by ACME](docs/deploy/acme.md#when-an-order-fails) has failed. */
    CERTIFICATE_ORDER_FAILED(Severity.WARNING),
    /** A certificate expires within 14 days, or the cluster's authority within 180, although its renewal begins a year before. */
    CERTIFICATE_EXPIRING(Severity.WARNING),
    /** A renewal has ended, and clients see the certificates and host keys from before it until the [switch](docs/reference/setup.md#the-switch-after-a-renewal). */
    CERTIFICATE_SWITCH_DUE(Severity.WARNING),
    /** [Events that a target always refuses](docs/reference/events-and-reports.md#events-that-a-target-always-refuses) wait to be resent or discarded. */
    EVENTS_SET_ASIDE(Severity.WARNING),
    /**
     * [Work for a customer](docs/concepts/access.md#background-work) waits because it has lost a right, a replication, adoption or event
     * delivery fails and is a minute overdue, or a [pair](docs/operate/pair.md#what-follows) does not send the objects of a bucket. There is one
     * alarm for each job and gateway, which names one of the buckets.
     */
    WORK_STOPPED(Severity.WARNING),
    /** The last step of a [job](docs/reference/jobs.md) has failed. */
    JOB_FAILING(Severity.WARNING),
    /** The oldest work of a job is [overdue](docs/reference/jobs.md#late-work) by an hour or more. */
    JOB_LATE(Severity.WARNING),
    /** The [encryption of old objects](docs/reference/encryption-status.md#the-status) is paused, or cannot encrypt some of them. */
    ENCRYPTION_STALLED(Severity.WARNING),

    /** A [renewal of the secrets](docs/operate/renew-secrets.md#if-it-does-not-finish) has a problem, or one of its steps has taken more than five minutes. The step that waits for uploads may take fifteen. */
    RENEWAL_STUCK(Severity.WARNING),
    /** The [upgrade](docs/operate/upgrade.md#finish-the-upgrade) is not finished. */
    UPGRADE_UNFINISHED(Severity.WARNING),
    /**
     * Repair, a drain or the move of crowded members runs without an obstacle, as after a replacement. It becomes a warning after a day, and is
     * critical while volumes are at risk.
     */
    REBUILDING(Severity.NOTICE),
    /** Requests [stay slow](docs/operate/slow-requests.md) because of a rate limit, a rebuild, a remote tier or their client. */
    REQUESTS_DELAYED(Severity.NOTICE),
    /** Nothing has failed, but the store depends on one disk, or on one of its several hosts. */
    NO_REDUNDANCY(Severity.NOTICE),
    /** No policy names a disk class, so its disks get no data. */
    CLASS_UNUSED(Severity.NOTICE),
    /** A cluster from an earlier release keeps no [backup on its data disks](docs/operate/backup.md#the-backup-on-the-data-disks) yet. */
    NO_DISK_BACKUP(Severity.NOTICE),
    /** The [recovery key](docs/operate/backup.md#the-recovery-key), or its replacement, is not confirmed as stored elsewhere. */
    RECOVERY_KEY_UNCONFIRMED(Severity.NOTICE),
    /** The metadata have never had a [backup](docs/operate/backup.md) outside the store. */
    NO_BACKUP(Severity.NOTICE);

    /** How urgent an alarm is. */
    public enum Severity {
        /** Requests fail now, or the next failure may lose data. */
        CRITICAL,
        /** The store works, but needs attention. */
        WARNING,
        /** Worth knowing, but nobody is called. Only a {@link Cause} has it. */
        NOTICE
    }

    private final Severity severity;

    AlarmKind(Severity severity) {
        this.severity = severity;
    }

    public Severity severity() {
        return severity;
    }

    /** Whether only a {@link Cause} has this kind, and no single alarm. */
    public boolean isOnlyCause() {
        return switch (this) {
            case SITE_DOWN, RACK_DOWN, HOST_DOWN, HOST_IN_MAINTENANCE -> true;
            default -> severity == Severity.NOTICE;
        };
    }

    /** Whether it reports an act that may be an attack. Each such alarm is announced, and without a delay in which the attacker could end it. */
    public boolean reportsAct() {
        return switch (this) {
            case UNUSUAL_LOSSES, WINDOW_SHORTENING, APPROVAL_WAITING, PROTECTION_WEAKENED -> true;
            default -> false;
        };
    }

    boolean lowersRedundancy() {
        return switch (this) {
            case METADATA_UNREACHABLE, METADATA_DEGRADED, NO_OPEN_VOLUME, CHUNKS_AWAIT_REPAIR -> true;
            case VOLUMES_UNAVAILABLE, VOLUMES_AT_RISK, VOLUMES_DEGRADED, VOLUMES_CROWDED -> true;
            default -> false;
        };
    }

    Alarm of(String subject, String problem, String remedy) {
        return new Alarm(this, subject, problem, remedy, null, null);
    }
}
