package io.coffer.common.metadata.bucket;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.proto.metadata.ValueMessages;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A bucket.
 *
 * @param name as its creator spelled it
 * @param region the region that its creator requested; {@code us-east-1} if none was requested
 * @param policy the name of its protection policy; empty for the policy that the store is configured with
 * @param partitions in key order; together they cover every key exactly once
 * @param tenant the tenant in which its name is unique, which is that of its owner; empty if the name is unique in the cluster
 * @param anyCase whether its name matches in any letter case, and not only as its creator spelled it
 * @param view null unless it shows another bucket at a past moment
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
        boolean anyCase,
        @Nullable BucketView view) {
    /** Stands between the former name of a deleted bucket and its id. No client can use it in a name. */
    private static final char BEFORE_ID = '~';

    /**
     * The stages of a bucket's life. S3 clients see only {@link #ACTIVE} buckets, and buckets whose deletion has not
     * finished yet.
     */
    public enum State {
        CREATING,
        ACTIVE,
        DELETING,
        /** It is gone for clients, and is named {@code NAME~ID} until its recovery window ends. */
        DELETED
    }

    public Bucket {
        partitions = List.copyOf(partitions);
    }

    /**
     * Whether background jobs may move the bucket's data. Under a recovery window, they continue during and after its
     * deletion.
     */
    public boolean hasUpkeep() {
        return state == State.ACTIVE || (state != State.CREATING && window().isOn());
    }

    /** The name that is unique among the buckets of all tenants: {@code tenant:name}, or the name alone. */
    public String qualifiedName() {
        return new BucketName(tenant, name).toString();
    }

    /**
     * The {@link #resourceName} for a sender in this tenant, which is qualified if the bucket is in another tenant.
     */
    public String nameIn(String sendersTenant) {
        return tenant.equals(sendersTenant) ? resourceName() : new BucketName(tenant, resourceName()).toString();
    }

    /** Whether this is a spelling of its name, without a tenant. */
    public boolean isNamed(String spelling) {
        return name.equals(spelling) || anyCase && BucketName.fold(name).equals(BucketName.fold(spelling));
    }

    public boolean isNamed(BucketName asked) {
        return tenant.equals(asked.tenant()) && isNamed(asked.name());
    }

    /** Whether any accepted spelling of the bucket's name begins with the prefix. */
    public boolean hasPrefix(String prefix) {
        return anyCase ? BucketName.fold(name).startsWith(BucketName.fold(prefix)) : name.startsWith(prefix);
    }

    /** The name by which policies know it: that of its bucket for a view, and the former one for a deleted bucket. */
    public String resourceName() {
        if (view != null) {
            return view.bucket();
        }
        return state == State.DELETED ? name.substring(0, name.lastIndexOf(BEFORE_ID)) : name;
    }

    public boolean isView() {
        return view != null;
    }

    public boolean isViewOfDeleted() {
        return view != null && view.ofDeleted();
    }

    /** Whether it is neither a view nor deleted. */
    public boolean isLive() {
        return view == null && state != State.DELETED;
    }

    /** The moment that a view shows; 0 for any other bucket. */
    public long momentMicros() {
        return view == null ? 0 : view.momentMicros();
    }

    public RecoveryWindow window() {
        return settings.partition().window();
    }

    /** This bucket as it was at a moment, for reading. */
    public Bucket at(long momentMicros) {
        return viewedAs(name, momentMicros);
    }

    public Bucket viewedAs(String viewName, long momentMicros) {
        return renamed(viewName, State.ACTIVE, new BucketView(resourceName(), momentMicros, state == State.DELETED));
    }

    public Bucket asDeleted() {
        return renamed(deletedPrefix(name) + id.value(), State.DELETED, null);
    }

    public Bucket asUndeleted() {
        return renamed(resourceName(), State.ACTIVE, null);
    }

    /** The beginning of the names of all deleted buckets that had this name. */
    public static String deletedPrefix(String formerName) {
        return formerName + BEFORE_ID;
    }

    /** The id in the name of a deleted bucket; empty for any other name. */
    public static Optional<BucketId> idInDeletedName(String name) {
        int at = name.lastIndexOf(BEFORE_ID);
        String digits = at < 0 ? "" : name.substring(at + 1);
        return digits.matches("[1-9][0-9]{0,17}")
                ? Optional.of(new BucketId(Long.parseLong(digits)))
                : Optional.empty();
    }

    private Bucket renamed(String newName, State newState, @Nullable BucketView newView) {
        return new Bucket(
                id,
                newName,
                owner,
                region,
                createdMillis,
                newState,
                policy,
                partitions,
                settings,
                tenant,
                anyCase,
                newView);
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
                id, name, owner, region, createdMillis, state, newPolicy, partitions, settings, tenant, anyCase, view);
    }

    public Bucket withPartitions(List<Partition> others) {
        return new Bucket(
                id, name, owner, region, createdMillis, state, policy, others, settings, tenant, anyCase, view);
    }

    /**
     * The fencing number that orders concurrent deletions of a bucket whose partitions cannot be closed in one step. A
     * deletion that gives up raises the fence before it reopens them, so no other deletion can finish with a partition
     * that is open again. It is 0 for a bucket of one partition that was never undeleted.
     */
    public long deletionFence() {
        return partitions.size() > 1 || window().undeletedMillis() != 0 ? settings.revision() + 1 : 0;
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
                id, name, owner, region, createdMillis, newState, policy, partitions, settings, tenant, anyCase, view);
    }

    public Bucket withSettings(BucketSettings newSettings) {
        return new Bucket(
                id, name, owner, region, createdMillis, state, policy, partitions, newSettings, tenant, anyCase, view);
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
                            case DELETED -> ValueMessages.BucketState.BUCKET_DELETED;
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
        if (view != null) {
            m.setView(view.toMessage());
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
                    case BUCKET_DELETED -> State.DELETED;
                    case UNRECOGNIZED -> throw new IllegalArgumentException("unknown bucket state");
                },
                m.getPolicy(),
                Messages.map(m.getPartitionsList(), Partition::fromMessage),
                m.hasSettings()
                        ? BucketSettings.fromMessage(versioning, m.getSettings())
                        : BucketSettings.of(versioning),
                m.getTenant(),
                m.getAnyCase(),
                m.hasView() ? BucketView.fromMessage(m.getView()) : null);
    }
}
