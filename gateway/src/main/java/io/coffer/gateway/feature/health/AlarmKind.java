package io.coffer.gateway.feature.health;

/**
 * All alarms, in the order in which those of one severity are shown: causes before their effects. The names appear in the admin API and in
 * metrics, so they never change.
 */
public enum AlarmKind {
    METADATA_UNREACHABLE(Severity.CRITICAL),
    VOLUMES_UNAVAILABLE(Severity.CRITICAL),
    VOLUMES_AT_RISK(Severity.CRITICAL),
    TIER_OBJECTS_UNREADABLE(Severity.CRITICAL),
    NO_OPEN_VOLUME(Severity.CRITICAL),
    CLASS_FULL(Severity.CRITICAL),
    DISK_FULL(Severity.CRITICAL),
    ROOT_KEY_UNUSABLE(Severity.CRITICAL),
    CERTIFICATE_EXPIRED(Severity.CRITICAL),
    SHARED_ADDRESS_UNHELD(Severity.CRITICAL),
    UNUSUAL_LOSSES(Severity.WARNING),
    WINDOW_SHORTENING(Severity.WARNING),
    APPROVAL_WAITING(Severity.WARNING),
    PROTECTION_WEAKENED(Severity.WARNING),
    SITE_DOWN(Severity.WARNING),
    RACK_DOWN(Severity.WARNING),
    HOST_DOWN(Severity.WARNING),
    NODE_DOWN(Severity.WARNING),
    HOST_IN_MAINTENANCE(Severity.WARNING),
    NODE_IN_MAINTENANCE(Severity.WARNING),
    DISK_FAILED(Severity.WARNING),
    DISK_MISSING(Severity.WARNING),
    DISK_UNUSABLE(Severity.WARNING),
    DISK_READ_ONLY(Severity.WARNING),
    DISK_SLOW(Severity.WARNING),
    DISK_FAILING(Severity.WARNING),
    CHASSIS_FAULT(Severity.WARNING),
    HARDWARE_UNMONITORED(Severity.WARNING),
    SHARED_ADDRESS_CONFLICT(Severity.WARNING),
    REPAIR_BLOCKED(Severity.WARNING),
    DRAIN_BLOCKED(Severity.WARNING),
    CLASS_LACKS_DISKS(Severity.WARNING),
    CLASS_OVERFLOWS(Severity.WARNING),
    VOLUMES_DEGRADED(Severity.WARNING),
    CHUNKS_AWAIT_REPAIR(Severity.WARNING),
    SITE_LEFT_OUT(Severity.WARNING),
    SITE_BEHIND(Severity.WARNING),
    METADATA_DEGRADED(Severity.WARNING),
    VOLUMES_CROWDED(Severity.WARNING),
    DISK_NEARLY_FULL(Severity.WARNING),
    STORE_FULL_SOON(Severity.WARNING),
    QUOTA_NEARLY_FULL(Severity.WARNING),
    BUCKET_OUTGROWS_GROUP(Severity.WARNING),
    BACKUP_OVERDUE(Severity.WARNING),
    BACKUP_FAILED(Severity.WARNING),
    ORPHANS_HELD(Severity.WARNING),
    LOCKED_VERSIONS_EXPOSED(Severity.WARNING),
    REPLICATION_LEAVES_SITES(Severity.WARNING),
    METRICS_EXPOSED(Severity.WARNING),
    CERTIFICATE_ORDER_FAILED(Severity.WARNING),
    CERTIFICATE_EXPIRING(Severity.WARNING),
    EVENTS_SET_ASIDE(Severity.WARNING),
    WORK_STOPPED(Severity.WARNING),
    JOB_FAILING(Severity.WARNING),
    JOB_LATE(Severity.WARNING),
    UPGRADE_UNFINISHED(Severity.WARNING),
    REBUILDING(Severity.NOTICE),
    NO_REDUNDANCY(Severity.NOTICE),
    CLASS_UNUSED(Severity.NOTICE),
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
