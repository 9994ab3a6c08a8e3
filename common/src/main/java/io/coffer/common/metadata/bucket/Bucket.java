package io.coffer.common.metadata.bucket;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.proto.metadata.ValueMessages;
import java.util.List;
import java.util.Optional;

/**
 * A bucket.
 *
 * @param name as its creator spelled it
 * @param region where the creator asked for it; {@code us-east-1} when nothing was asked
 * @param policy the name of its protection policy; empty for the policy that the store is configured with
 * @param partitions in key order; together they cover every key exactly once
 * @param tenant the tenant in which its name is unique, which is that of its owner; empty if the name is unique in the cluster
 * @param anyCase whether every spelling of its name means it, and not only that of its creator
 */
public record Bucket(
        BucketId id,
        String name,
        AccountId owner,
        String region,
        long createdMillis,
        State state,
        String policy,
        List<Partition> partitions,
        BucketSettings settings,
        String tenant,
        boolean anyCase) {
    /** A bucket's life. Only {@link #ACTIVE} buckets exist for S3 clients, and those that are being deleted until they are. */
    public enum State {
        CREATING,
        ACTIVE,
        DELETING
    }

    public Bucket {
        partitions = List.copyOf(partitions);
    }

    /** The name that tells it from the buckets of all tenants: {@code tenant:name}, or the name alone. */
    public String qualifiedName() {
        return new BucketName(tenant, name).toString();
    }

    /**
     * The bucket's name for a sender in this tenant: its plain name, or its {@link #qualifiedName} if it is in another
     * tenant.
     */
    public String nameIn(String sendersTenant) {
        return tenant.equals(sendersTenant) ? name : qualifiedName();
    }

    /** Whether this is a spelling of its name, without a tenant. */
    public boolean isNamed(String spelling) {
        return name.equals(spelling) || anyCase && BucketName.fold(name).equals(BucketName.fold(spelling));
    }

    public boolean isNamed(BucketName asked) {
        return tenant.equals(asked.tenant()) && isNamed(asked.name());
    }

    /** Whether a spelling of its name begins so. */
    public boolean hasPrefix(String prefix) {
        return anyCase ? BucketName.fold(name).startsWith(BucketName.fold(prefix)) : name.startsWith(prefix);
    }

    public Versioning versioning() {
        return settings.partition().versioning();
    }

    public PolicyChange policyChange() {
        return settings.partition().policyChange();
    }

    /** The ids of the quotas that it counts towards. */
    public List<Long> quotas() {
        return settings.partition().quotas();
    }

    public Bucket withPolicy(String newPolicy) {
        return new Bucket(
                id, name, owner, region, createdMillis, state, newPolicy, partitions, settings, tenant, anyCase);
    }

    public Bucket withPartitions(List<Partition> others) {
        return new Bucket(id, name, owner, region, createdMillis, state, policy, others, settings, tenant, anyCase);
    }

    /**
     * Orders the deletions of a bucket whose partitions cannot be closed in one step. A deletion that gives up raises the fence before it reopens them,
     * so no other deletion can finish with a partition that is open again. 0 for a bucket of one partition.
     */
    public long deletionFence() {
        return partitions.size() > 1 ? settings.revision() + 1 : 0;
    }

    /** A group holds at most one partition of a bucket. */
    public Optional<Partition> partitionIn(GroupId group) {
        return partitions.stream()
                .filter(partition -> partition.group().equals(group))
                .findFirst();
    }

    public boolean isKeptWhole() {
        return settings.revisionOf(DocumentKind.KEEP_WHOLE) != 0;
    }

    /** Whether its owner has agreed to automatic cuts that make renames and compositions non-atomic. */
    public boolean allowsCuts() {
        return !isKeptWhole() && settings.revisionOf(DocumentKind.CUTS_ALLOWED) != 0;
    }

    /** Whether one of its partitions may be cut, if that cut does or does not need the owner's consent. */
    public boolean mayBeCut(boolean needsConsent) {
        return needsConsent ? allowsCuts() : !isKeptWhole();
    }

    public Bucket withState(State newState) {
        return new Bucket(
                id, name, owner, region, createdMillis, newState, policy, partitions, settings, tenant, anyCase);
    }

    public Bucket withSettings(BucketSettings newSettings) {
        return new Bucket(
                id, name, owner, region, createdMillis, state, policy, partitions, newSettings, tenant, anyCase);
    }

    public ValueMessages.Bucket toMessage() {
        ValueMessages.Bucket.Builder m = ValueMessages.Bucket.newBuilder()
                .setId(id.value())
                .setName(name)
                .setOwner(IdCodec.encode(owner))
                .setRegion(region)
                .setCreatedMillis(createdMillis)
                .setState(
                        switch (state) {
                            case CREATING -> ValueMessages.BucketState.CREATING;
                            case ACTIVE -> ValueMessages.BucketState.ACTIVE;
                            case DELETING -> ValueMessages.BucketState.DELETING;
                        })
                .setVersioning(versioning().toMessage())
                .setPolicy(policy)
                .setTenant(tenant)
                .setAnyCase(anyCase);
        partitions.forEach(partition -> m.addPartitions(partition.toMessage()));
        ValueMessages.BucketSettings settings = this.settings.toMessage();
        if (settings != null) {
            m.setSettings(settings);
        }
        return m.build();
    }

    public static Bucket fromMessage(ValueMessages.Bucket m) {
        Versioning versioning = Versioning.fromMessage(m.getVersioning());
        return new Bucket(
                new BucketId(m.getId()),
                m.getName(),
                IdCodec.account(m.getOwner()),
                m.getRegion(),
                m.getCreatedMillis(),
                switch (m.getState()) {
                    case CREATING -> State.CREATING;
                    case ACTIVE -> State.ACTIVE;
                    case DELETING -> State.DELETING;
                    case UNRECOGNIZED -> throw new IllegalArgumentException("unknown bucket state");
                },
                m.getPolicy(),
                Messages.map(m.getPartitionsList(), Partition::fromMessage),
                m.hasSettings()
                        ? BucketSettings.fromMessage(versioning, m.getSettings())
                        : BucketSettings.of(versioning),
                m.getTenant(),
                m.getAnyCase());
    }
}
