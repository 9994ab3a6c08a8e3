package io.coffer.common.backup.disk;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.backup.Bound;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.proto.backup.DiskMessages;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The progress of the backup on the data disks: a named value that its writer keeps.
 *
 * @param writer the metaserver that writes it
 * @param generation that of the newest backup that has reached all its disks; 0 before the first
 * @param disks the disks that are to have a copy
 * @param marks the marks of that backup, as in {@link BackupMarks}
 * @param takenMillis that backup has every change that was acknowledged before this time
 * @param verifiedMillis the time at which all copies were last read back; 0 if they never were
 * @param behindSinceMillis the start of the first backup that is failing or slow; 0 while none is
 * @param problem the reason for that; may be empty
 * @param cleared the drained disks whose seeds and copies are destroyed. A disk leaves this list before anything is written to it again
 */
public record DiskBackupState(
        Optional<NodeId> writer,
        long generation,
        List<DiskId> disks,
        Map<GroupId, Long> marks,
        long takenMillis,
        long verifiedMillis,
        long behindSinceMillis,
        String problem,
        List<DiskId> cleared) {
    public static final DiskBackupState NONE =
            new DiskBackupState(Optional.empty(), 0, List.of(), Map.of(), 0, 0, 0, "", List.of());

    /** A backup that has been behind for this long counts as stalled. It outlasts the change of a writer. */
    public static final Duration STALLED_AFTER = Duration.ofMinutes(2);

    /** The beginning of the problem after a verification has failed. */
    public static final String VERIFICATION_FAILED = "its verification has failed: ";

    public DiskBackupState {
        disks = List.copyOf(disks);
        marks = Map.copyOf(marks);
        cleared = cleared.stream()
                .filter(Predicate.not(disks::contains))
                .distinct()
                .sorted(Comparator.comparing(DiskId::value))
                .toList();
    }

    /**
     * The metaserver that is to write the backup. It stays the same while it is up, because the files of another one differ and would all
     * be copied again.
     */
    public Optional<NodeId> writerOn(ClusterMap map) {
        return map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER && node.state() == Node.State.UP)
                .min(Comparator.comparing((Node node) -> !writer.equals(Optional.of(node.id())))
                        .thenComparing(Node::label))
                .map(Node::id);
    }

    /** The state after the writer has named the next metaserver that is up, if there is one. */
    public DiskBackupState handedOver(ClusterMap map) {
        Optional<NodeId> leaving = writerOn(map);
        Optional<NodeId> next = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER && node.state() == Node.State.UP)
                .sorted(Comparator.comparing(Node::label))
                .map(Node::id)
                .filter(id -> !leaving.equals(Optional.of(id)))
                .findFirst();
        return new DiskBackupState(
                next.or(() -> writer),
                generation,
                disks,
                marks,
                takenMillis,
                verifiedMillis,
                behindSinceMillis,
                problem,
                cleared);
    }

    public DiskBackupState withCleared(List<DiskId> other) {
        return new DiskBackupState(
                writer, generation, disks, marks, takenMillis, verifiedMillis, behindSinceMillis, problem, other);
    }

    /** The state while the backup waits for a new recovery key. */
    public DiskBackupState paused(long nowMillis) {
        long since = behindSinceMillis == 0 ? nowMillis : behindSinceMillis;
        return new DiskBackupState(
                writer, generation, disks, marks, takenMillis, verifiedMillis, since, Bound.PAUSED, cleared);
    }

    /** Whether a disk may have a seed or a copy. */
    public boolean mayBeOn(DiskId disk) {
        return writer.isPresent() && !cleared.contains(disk);
    }

    /** Whether a drain or a removal waits for the destruction of the backup on a disk. Nothing waits for a disk that cannot be written. */
    public boolean holdsBack(ClusterMap map, Disk disk) {
        return mayBeOn(disk.id())
                && disk.state() == Disk.State.HEALTHY
                && disk.isInUse(map.nodes().get(disk.node()));
    }

    public boolean isStalled(long nowMillis) {
        return behindSinceMillis != 0 && nowMillis - behindSinceMillis >= STALLED_AFTER.toMillis();
    }

    public static <X extends Exception> NamedValue<DiskBackupState, X> in(SystemGroupCalls<X> group) {
        return new NamedValue<>(group, ValueNames.DISK_BACKUP, NONE, DiskBackupState::decode, DiskBackupState::encode);
    }

    public ByteBuffer encode() {
        DiskMessages.DiskBackupState.Builder m = DiskMessages.DiskBackupState.newBuilder()
                .setWriter(writer.map(NodeId::toString).orElse(""))
                .setGeneration(generation)
                .addAllDisks(disks.stream().map(DiskId::toString).toList())
                .setTakenMillis(takenMillis)
                .setVerifiedMillis(verifiedMillis)
                .setBehindSinceMillis(behindSinceMillis)
                .setProblem(problem)
                .addAllCleared(cleared.stream().map(DiskId::toString).toList());
        new TreeMap<>(marks)
                .forEach((group, millis) ->
                        m.addMarksBuilder().setGroup(group.value()).setMillis(millis));
        return ByteBuffer.wrap(m.build().toByteArray());
    }

    /** @throws IllegalArgumentException if the value is damaged */
    public static DiskBackupState decode(ByteBuffer value) {
        try {
            DiskMessages.DiskBackupState m = DiskMessages.DiskBackupState.parseFrom(value.duplicate());
            return new DiskBackupState(
                    Optional.of(m.getWriter()).filter(id -> !id.isEmpty()).map(NodeId::parse),
                    m.getGeneration(),
                    m.getDisksList().stream().map(DiskId::parse).toList(),
                    m.getMarksList().stream()
                            .collect(Collectors.toMap(
                                    mark -> new GroupId(mark.getGroup()),
                                    DiskMessages.DiskBackupState.Mark::getMillis)),
                    m.getTakenMillis(),
                    m.getVerifiedMillis(),
                    m.getBehindSinceMillis(),
                    m.getProblem(),
                    m.getClearedList().stream().map(DiskId::parse).toList());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the state of the backup on the data disks is damaged", e);
        }
    }
}
