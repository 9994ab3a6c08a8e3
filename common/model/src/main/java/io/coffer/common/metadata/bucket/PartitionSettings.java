package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;
import java.util.List;

/**
 * The bucket settings that decide which data is kept. Each partition has its own copy and obeys it, so that a gateway
 * with an outdated view of the bucket cannot cause data loss.
 *
 * @param revision the bucket's revision at which they were set; 0 if the partition has received no settings yet, in
 *     which case it uses those in each command
 * @param quotas the ids of the quotas that the bucket counts towards
 * @param mfaDelete whether the removal of a version needs a one-time code
 */
public record PartitionSettings(
        Versioning versioning,
        ObjectLock lock,
        long revision,
        PolicyChange policyChange,
        List<Long> quotas,
        RecoveryWindow window,
        boolean mfaDelete) {
    /** The settings of a partition that has never received any. */
    public static final PartitionSettings UNTOLD = new PartitionSettings(Versioning.UNVERSIONED, ObjectLock.OFF, 0);

    public PartitionSettings {
        quotas = List.copyOf(quotas);
    }

    public PartitionSettings(Versioning versioning, ObjectLock lock, long revision) {
        this(versioning, lock, revision, PolicyChange.NONE, List.of(), RecoveryWindow.NONE, false);
    }

    /**
     * The effective versioning: the partition's own, or the command's {@code told} if the partition has received no
     * settings.
     */
    public Versioning versioning(Versioning told) {
        return revision == 0 ? told : versioning;
    }

    public ValueMessages.PartitionSettings toMessage() {
        ValueMessages.PartitionSettings.Builder m = ValueMessages.PartitionSettings.newBuilder()
                .setVersioning(versioning.toMessage())
                .setRevision(revision)
                .setConvertedMillis(policyChange.millis())
                .setConverting(policyChange.converting())
                .addAllQuotas(quotas)
                .setMfaDelete(mfaDelete);
        if (!lock.equals(ObjectLock.OFF)) {
            m.setLock(lock.toMessage());
        }
        if (!window.equals(RecoveryWindow.NONE)) {
            m.setWindow(window.toMessage());
        }
        return m.build();
    }

    public static PartitionSettings fromMessage(ValueMessages.PartitionSettings m) {
        return new PartitionSettings(
                Versioning.fromMessage(m.getVersioning()),
                ObjectLock.fromMessage(m.getLock()),
                m.getRevision(),
                new PolicyChange(m.getConvertedMillis(), m.getConverting()),
                m.getQuotasList(),
                RecoveryWindow.fromMessage(m.getWindow()),
                m.getMfaDelete());
    }
}
