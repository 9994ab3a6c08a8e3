package io.coffer.common.metadata.object;

import io.coffer.common.id.VersionId;
import io.coffer.proto.metadata.CommandMessages;
import org.jspecify.annotations.Nullable;

/**
 * Names the object or version to delete.
 *
 * @param condition only {@code ifMatch} counts
 * @param ifMatchSize -1 for no condition on the size
 * @param ifMatchModifiedSeconds since 1970; -1 for no condition
 * @param bypassGovernance whether the caller asks to bypass retentions in governance mode, and is permitted to
 * @param ifLatest the version that must be the key's newest; null for no condition
 * @param unlessLatest the version that must not be the key's newest; null for no condition
 * @param mfa whether the caller has shown the one-time code that MFA delete asks for
 */
public record DeleteTarget(
        String key,
        @Nullable VersionSelector version,
        WriteCondition condition,
        long ifMatchSize,
        long ifMatchModifiedSeconds,
        boolean bypassGovernance,
        @Nullable VersionId ifLatest,
        @Nullable VersionId unlessLatest,
        boolean mfa) {
    /** A target without a condition on the key's newest version. */
    public DeleteTarget(
            String key,
            @Nullable VersionSelector version,
            WriteCondition condition,
            long ifMatchSize,
            long ifMatchModifiedSeconds,
            boolean bypassGovernance) {
        this(key, version, condition, ifMatchSize, ifMatchModifiedSeconds, bypassGovernance, null, null, false);
    }

    /** Targets the key without naming a version, provided that the given version is still the newest. */
    public static DeleteTarget newest(String key, VersionId version) {
        return new DeleteTarget(key, null, WriteCondition.NONE, -1, -1, false, version, null, false);
    }

    /** A version, if it is still the newest. */
    public static DeleteTarget onlyNewest(String key, VersionId version) {
        return new DeleteTarget(
                key, new VersionSelector.Exact(version), WriteCondition.NONE, -1, -1, false, version, null, false);
    }

    /** An older version, if the key's newest version is still this one. */
    public static DeleteTarget behind(String key, VersionId version, VersionId newest) {
        return new DeleteTarget(
                key, new VersionSelector.Exact(version), WriteCondition.NONE, -1, -1, false, newest, null, false);
    }

    /** A version, if it is still not the newest. */
    public static DeleteTarget notNewest(String key, VersionId version) {
        return new DeleteTarget(
                key, new VersionSelector.Exact(version), WriteCondition.NONE, -1, -1, false, null, version, false);
    }

    public DeleteTarget withoutBypass() {
        return new DeleteTarget(
                key, version, condition, ifMatchSize, ifMatchModifiedSeconds, false, ifLatest, unlessLatest, mfa);
    }

    public DeleteTarget withMfa() {
        return new DeleteTarget(
                key,
                version,
                condition,
                ifMatchSize,
                ifMatchModifiedSeconds,
                bypassGovernance,
                ifLatest,
                unlessLatest,
                true);
    }

    /**
     * Whether a lifecycle rule has ordered the deletion. Lifecycle rules always set a condition on the newest version,
     * and no other caller does.
     */
    public boolean isOfLifecycle() {
        return ifLatest != null || unlessLatest != null;
    }

    public CommandMessages.DeleteTarget toMessage() {
        CommandMessages.DeleteTarget.Builder m = CommandMessages.DeleteTarget.newBuilder()
                .setKey(key)
                .setMfa(mfa)
                .setBypassGovernance(bypassGovernance)
                .setCondition(condition.toMessage());
        if (version != null) {
            m.setVersion(version.toMessage());
        }
        if (ifMatchSize != -1) {
            m.setIfMatchSize(ifMatchSize);
        }
        if (ifMatchModifiedSeconds != -1) {
            m.setIfMatchModifiedSeconds(ifMatchModifiedSeconds);
        }
        if (ifLatest != null) {
            m.setIfLatest(ifLatest.sequence());
        }
        if (unlessLatest != null) {
            m.setUnlessLatest(unlessLatest.sequence());
        }
        return m.build();
    }

    public static DeleteTarget fromMessage(CommandMessages.DeleteTarget m) {
        return new DeleteTarget(
                m.getKey(),
                m.hasVersion() ? VersionSelector.fromMessage(m.getVersion()) : null,
                WriteCondition.fromMessage(m.getCondition()),
                m.hasIfMatchSize() ? m.getIfMatchSize() : -1,
                m.hasIfMatchModifiedSeconds() ? m.getIfMatchModifiedSeconds() : -1,
                m.getBypassGovernance(),
                m.getIfLatest() == 0 ? null : new VersionId(m.getIfLatest()),
                m.getUnlessLatest() == 0 ? null : new VersionId(m.getUnlessLatest()),
                m.getMfa());
    }
}
