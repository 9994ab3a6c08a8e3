package io.coffer.common.metadata.replica;

import io.coffer.common.lifecycle.LifecycleFilter;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.proto.metadata.ReplicaMessages;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A rule of a replication configuration. The options that are null were not given.
 *
 * @param place its position in the configuration
 * @param prefixOfRule whether it has the first form, with a prefix in place of a filter
 * @param sinceMillis the time from which it has applied
 */
public record ReplicationRule(
        int place,
        String id,
        boolean enabled,
        @Nullable Integer priority,
        boolean prefixOfRule,
        LifecycleFilter filter,
        Selection selection,
        Replicas replicas,
        long sinceMillis) {
    /** The kinds of versions and changes that a rule sends in addition to new objects. */
    public record Selection(
            @Nullable Boolean markers,
            @Nullable Boolean existing,
            @Nullable Boolean kmsObjects,
            @Nullable Boolean replicaChanges) {
        public static final Selection ALL = new Selection(true, true, true, true);
    }

    /** The options of the destination. Texts are empty if they were not given. Only the first two have an effect. */
    public record Replicas(
            String storageClass,
            String kmsKey,
            String account,
            @Nullable Boolean metrics,
            @Nullable Boolean timeControl,
            boolean ownerOverride) {
        public static final Replicas PLAIN = new Replicas("", "", "", null, null, false);
    }

    /** A rule for all versions and changes below a prefix. */
    public static ReplicationRule ofAll(String id, String prefix) {
        return new ReplicationRule(
                0, id, true, 0, false, LifecycleFilter.ofPrefix(prefix), Selection.ALL, Replicas.PLAIN, 0);
    }

    public ReplicationRule with(int otherPlace, long otherSinceMillis) {
        return new ReplicationRule(
                otherPlace, id, enabled, priority, prefixOfRule, filter, selection, replicas, otherSinceMillis);
    }

    /** The same rule with this place and priority. */
    public ReplicationRule ranked(int rank) {
        return new ReplicationRule(rank, id, enabled, rank, prefixOfRule, filter, selection, replicas, sinceMillis);
    }

    /**
     * Whether the next rules of a destination may leave out something that the present ones send. In doubt, the result
     * is true.
     */
    public static boolean maySendLess(List<ReplicationRule> next, List<ReplicationRule> present) {
        List<ReplicationRule> after = next.stream()
                .filter(ReplicationRule::enabled)
                .map(rule -> rule.with(0, 0))
                .toList();
        List<ReplicationRule> before = present.stream()
                .filter(ReplicationRule::enabled)
                .map(rule -> rule.with(0, 0))
                .toList();
        // Any rule with other options could take precedence over the one that covers a key.
        return !after.equals(before)
                && !before.stream()
                        .allMatch(old -> after.stream()
                                        .anyMatch(rule -> rule.filter.equals(old.filter)
                                                || rule.filter.equals(LifecycleFilter.ofPrefix("")))
                                && after.stream()
                                        .allMatch(rule -> rule.replicas.equals(old.replicas)
                                                && (rule.selection.equals(Selection.ALL)
                                                        || (rule.selection.equals(old.selection)
                                                                && rule.prefixOfRule == old.prefixOfRule))));
    }

    boolean matches(ObjectVersion version) {
        return enabled
                && filter.covers(new LifecycleRules.Facts(
                        version.key(), version.size(), version.attributes().tags(), version.modifiedMillis()));
    }

    /** Whether it sends a version that it matches. */
    boolean sends(ObjectVersion version) {
        if (version.deleteMarker()) {
            return version.provenance().source() != Provenance.Source.EXPIRATION
                    && Objects.requireNonNullElse(selection.markers(), prefixOfRule);
        }
        Encryption encryption = version.attributes().encryption();
        return encryption == null
                || encryption.method() != Encryption.Method.MANAGED_KEY
                || Objects.equals(selection.kmsObjects(), true);
    }

    ReplicaMessages.ReplicationRule toMessage() {
        ReplicaMessages.ReplicationRule.Builder m = ReplicaMessages.ReplicationRule.newBuilder()
                .setPlace(place)
                .setId(id)
                .setEnabled(enabled)
                .setPrefixOfRule(prefixOfRule)
                .setFilter(filter.toMessage())
                .setStorageClass(replicas.storageClass())
                .setKmsKey(replicas.kmsKey())
                .setAccount(replicas.account())
                .setOwnerOverride(replicas.ownerOverride())
                .setSinceMillis(sinceMillis);
        Optional.ofNullable(priority).ifPresent(m::setPriority);
        Optional.ofNullable(selection.markers()).ifPresent(m::setMarkers);
        Optional.ofNullable(selection.existing()).ifPresent(m::setExisting);
        Optional.ofNullable(selection.kmsObjects()).ifPresent(m::setKmsObjects);
        Optional.ofNullable(selection.replicaChanges()).ifPresent(m::setReplicaChanges);
        Optional.ofNullable(replicas.metrics()).ifPresent(m::setMetrics);
        Optional.ofNullable(replicas.timeControl()).ifPresent(m::setTimeControl);
        return m.build();
    }

    static ReplicationRule fromMessage(ReplicaMessages.ReplicationRule m) {
        return new ReplicationRule(
                m.getPlace(),
                m.getId(),
                m.getEnabled(),
                m.hasPriority() ? m.getPriority() : null,
                m.getPrefixOfRule(),
                LifecycleFilter.fromMessage(m.getFilter()),
                new Selection(
                        m.hasMarkers() ? m.getMarkers() : null,
                        m.hasExisting() ? m.getExisting() : null,
                        m.hasKmsObjects() ? m.getKmsObjects() : null,
                        m.hasReplicaChanges() ? m.getReplicaChanges() : null),
                new Replicas(
                        m.getStorageClass(),
                        m.getKmsKey(),
                        m.getAccount(),
                        m.hasMetrics() ? m.getMetrics() : null,
                        m.hasTimeControl() ? m.getTimeControl() : null,
                        m.getOwnerOverride()),
                m.getSinceMillis());
    }
}
