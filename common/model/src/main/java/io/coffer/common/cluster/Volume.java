package io.coffer.common.cluster;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.proto.metadata.ValueMessages;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A placement group: a protection scheme and an ordered list of members.
 *
 * @param epoch rises with every change of members, and when the volume becomes read-only; every chunk write carries it, so that a stale map is detected
 * @param policy the {@link VolumeKind} that it was created for, as text; all volumes of a kind have the same scheme
 * @param members a member's position is the index of the chunks that it stores
 */
public record Volume(
        VolumeId id, long epoch, String policy, ProtectionScheme scheme, State state, List<Member> members) {
    /** Whether new extents may go into the volume. */
    public enum State {
        OPEN,
        /** It has reached its size, or is about to move. Writes under way still succeed, and it may be opened again. */
        CLOSED,
        /** It is never opened again, and is deleted once it is empty. */
        READ_ONLY
    }

    public Volume {
        members = List.copyOf(members);
        if (epoch <= 0) {
            throw new IllegalArgumentException("epoch must be positive: " + epoch);
        }
        if (members.size() != scheme.width()) {
            throw new IllegalArgumentException(scheme + " wants " + scheme.width() + " members, not " + members.size());
        }
    }

    /** The class of disks in which its members belong. */
    public DiskClass diskClass() {
        return VolumeKind.classOf(policy);
    }

    /** The disks of the members, by slot. */
    public List<DiskId> disks() {
        return members.stream().map(Member::disk).toList();
    }

    public Volume with(State other) {
        return new Volume(id, epoch, policy, scheme, other, members);
    }

    /** The disks of its members, and those from which members are moving. */
    public Stream<DiskId> usedDisks() {
        return members.stream()
                .flatMap(member -> Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous())))
                .map(Member.Location::disk)
                .distinct();
    }

    /** The slots whose members meet a condition. */
    public IntPredicate slots(Predicate<Member> which) {
        return slot -> which.test(members.get(slot));
    }

    /** Whether a slot is current, or lacks only recent extents because writes do not wait for its site. */
    public boolean isOnTrack(int slot) {
        Member member = members.get(slot);
        return member.isCurrent()
                || scheme.isAsync(slot)
                        && member.behindSinceMillis() > Member.BEHIND_AT_ANY_AGE
                        && member.previous() == null;
    }

    /** Whether all slots are {@linkplain #isOnTrack(int) on track}, so that the volume needs no repair. */
    public boolean isOnTrack() {
        return IntStream.range(0, members.size()).allMatch(this::isOnTrack);
    }

    /** Whether a slot's member is expected to have an extent: it is current, or is on track and lacks only later extents. */
    public boolean shouldHave(int slot, ExtentId extent) {
        Member member = members.get(slot);
        return member.isCurrent() || isOnTrack(slot) && extent.birthMillis() < member.behindSinceMillis();
    }

    /** A view in which the members that {@linkplain #shouldHave should have} an extent are current, so that readers prefer their own site. */
    public Volume forReading(ExtentId extent) {
        if (!(scheme instanceof PerSiteScheme)) {
            return this;
        }
        List<Member> seen = IntStream.range(0, members.size())
                .mapToObj(slot -> shouldHave(slot, extent) ? members.get(slot).behindSince(0) : members.get(slot))
                .toList();
        return new Volume(id, epoch, policy, scheme, state, seen);
    }

    /** A checksum that changes with the volume's epoch, state and members. */
    public long fingerprint() {
        CRC32C checksum = new CRC32C();
        checksum.update(toMessage().toByteArray());
        return checksum.getValue();
    }

    public ValueMessages.Volume toMessage() {
        ValueMessages.Volume.Builder m = ValueMessages.Volume.newBuilder()
                .setId(id.value())
                .setEpoch(epoch)
                .setPolicy(policy)
                .setScheme(scheme.toMessage())
                .setState(
                        switch (state) {
                            case OPEN -> ValueMessages.VolumeState.OPEN;
                            case CLOSED -> ValueMessages.VolumeState.VOLUME_CLOSED;
                            case READ_ONLY -> ValueMessages.VolumeState.VOLUME_READ_ONLY;
                        });
        for (Member member : members) {
            m.addMembers(member.toMessage());
        }
        return m.build();
    }

    public static Volume fromMessage(ValueMessages.Volume m) {
        return new Volume(
                new VolumeId(m.getId()),
                m.getEpoch(),
                m.getPolicy(),
                ProtectionScheme.fromMessage(m.getScheme()),
                switch (m.getState()) {
                    case OPEN -> State.OPEN;
                    case VOLUME_CLOSED -> State.CLOSED;
                    case VOLUME_READ_ONLY -> State.READ_ONLY;
                    case UNRECOGNIZED -> throw new IllegalArgumentException("unknown volume state");
                },
                Messages.map(m.getMembersList(), Member::fromMessage));
    }
}
