package io.coffer.common.metadata.tier;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.proto.metadata.TierMessages;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A storage class that an operator has defined. Its name, policy and place never change.
 *
 * @param id is never used again, and is the volume of the extents in its remote tier
 * @param policy the protection policy of its objects; empty for a remote tier
 * @param tier null if its objects stay in the cluster
 * @param takesLocked whether the hosts' configuration lets its remote tier hold locked versions; a copy of that setting for the lifecycle rules
 */
public record StorageClass(
        VolumeId id, String name, String policy, @Nullable Tier tier, State state, boolean takesLocked) {

    public StorageClass(VolumeId id, String name, String policy, @Nullable Tier tier, State state) {
        this(id, name, policy, tier, state, false);
    }

    /**
     * A place in another S3 store.
     *
     * @param prefix empty, or ending with a slash
     * @param remoteClass the storage class at the remote; empty for its default
     * @param archive whether clients must restore an object before they read it
     * @param versioned whether the bucket was found to have versioning
     */
    public record Tier(
            String remote, String bucket, String prefix, String remoteClass, boolean archive, boolean versioned) {

        public Tier(String remote, String bucket, String prefix, String remoteClass, boolean archive) {
            this(remote, bucket, prefix, remoteClass, archive, false);
        }

        /** Whether the objects of this class of another store must be restored there before they can be read. */
        public static boolean isArchiveClass(@Nullable String name) {
            return "GLACIER".equals(name) || "DEEP_ARCHIVE".equals(name);
        }

        public boolean isRemoteArchive() {
            return isArchiveClass(remoteClass);
        }

        public Tier withVersioned(boolean now) {
            return new Tier(remote, bucket, prefix, remoteClass, archive, now);
        }
    }

    /** Only an active class takes objects. In the other states its objects return to the policies of their buckets. */
    public enum State {
        ACTIVE,
        RECALLING,
        /** The class is removed as soon as it is empty. This state is final. */
        REMOVING,
        /** Like {@link #REMOVING}, but nothing is deleted at the remote. */
        ABANDONING
    }

    /** The stored definitions, in the order of their names. */
    public static <X extends Exception> NamedValue<List<StorageClass>, X> stored(SystemGroupCalls<X> group) {
        return new NamedValue<>(
                group, ValueNames.STORAGE_CLASSES, List.of(), StorageClass::decode, StorageClass::encode);
    }

    public boolean isActive() {
        return state == State.ACTIVE;
    }

    /** Whether its removal was ordered. */
    public boolean isLeaving() {
        return state == State.REMOVING || state == State.ABANDONING;
    }

    public boolean isArchive() {
        return tier != null && tier.archive();
    }

    /** Whether not even the cluster can read its objects without a restore at the remote. */
    public boolean isRemoteArchive() {
        return tier != null && tier.isRemoteArchive();
    }

    /** Lifecycle rules never move an object to a class with a lower number. STANDARD has 0. */
    public int coldness() {
        if (tier == null) {
            return 1;
        }
        return tier.archive() ? 3 : 2;
    }

    public ClassMark mark() {
        return new ClassMark(id.value(), isArchive());
    }

    public StorageClass with(State now) {
        return new StorageClass(id, name, policy, tier, now, takesLocked);
    }

    public StorageClass with(Tier now, boolean nowTakesLocked) {
        return new StorageClass(id, name, policy, now, state, nowTakesLocked);
    }

    /** Whether it is a remote tier in which no locked version may lie. */
    public boolean refusesLocked() {
        return tier != null && !takesLocked;
    }

    public static ByteBuffer encode(List<StorageClass> classes) {
        return TierMessages.ClassDefinitions.newBuilder()
                .addAllClasses(Messages.map(classes, StorageClass::toMessage))
                .build()
                .toByteString()
                .asReadOnlyByteBuffer();
    }

    public static List<StorageClass> decode(ByteBuffer bytes) {
        return Messages.parse(TierMessages.ClassDefinitions.parser(), bytes).getClassesList().stream()
                .map(StorageClass::fromMessage)
                .toList();
    }

    private TierMessages.ClassDefinition toMessage() {
        TierMessages.ClassDefinition.Builder m = TierMessages.ClassDefinition.newBuilder()
                .setId(id.value())
                .setName(name)
                .setPolicy(policy)
                .setState(TierMessages.ClassState.valueOf("CLASS_" + state));
        if (tier != null) {
            m.setRemote(tier.remote())
                    .setBucket(tier.bucket())
                    .setPrefix(tier.prefix())
                    .setRemoteClass(tier.remoteClass())
                    .setArchive(tier.archive())
                    .setVersioned(tier.versioned())
                    .setTakesLocked(takesLocked);
        }
        return m.build();
    }

    private static StorageClass fromMessage(TierMessages.ClassDefinition m) {
        return new StorageClass(
                new VolumeId(m.getId()),
                m.getName(),
                m.getPolicy(),
                m.getRemote().isEmpty()
                        ? null
                        : new Tier(
                                m.getRemote(),
                                m.getBucket(),
                                m.getPrefix(),
                                m.getRemoteClass(),
                                m.getArchive(),
                                m.getVersioned()),
                State.valueOf(m.getState().name().substring("CLASS_".length())),
                m.getTakesLocked());
    }
}
