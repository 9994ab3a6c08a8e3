package io.coffer.gateway.feature.health.secrecy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.value.KeyCustody;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives {@link DriveVerdict}s from the records at one time.
 *
 * @param uses the records of all nodes that there have been
 * @param plaintext null while a bucket group does not answer
 * @param restoredMillis the time of the last restore, which has forgotten the records since its backup; 0 if there was none
 */
record DriveJudgement(
        ClusterMap map, List<DriveUse> uses, @Nullable Plaintext plaintext, KeyCustody custody, long restoredMillis) {
    /** @throws AmbiguousDriveException if the name is a path of several disks */
    DriveVerdict of(String name) throws AmbiguousDriveException {
        return find(name).map(this::of).orElse(DriveVerdict.NO_RECORD);
    }

    /** A serial number means the drive's latest use. A path means the disk that has failed there, or else the one that has left it. */
    private Optional<DriveUse> find(String name) throws AmbiguousDriveException {
        Optional<DriveUse> exact = uses.stream()
                .filter(use -> !name.isEmpty()
                        && (use.disk().equals(name) || use.serials().contains(name)))
                .reduce((one, other) -> one.createdMillis() > other.createdMillis() ? one : other);
        if (exact.isPresent()) {
            return exact;
        }
        List<DriveUse> atPath = uses.stream().filter(use -> use.isAt(name)).toList();
        List<DriveUse> best = atPath.stream().map(DriveUse::location).distinct().count() > 1
                ? atPath
                : Stream.<Predicate<DriveUse>>of(
                                use -> use.failed() && onMap(use).isPresent(), use -> !isInUse(use))
                        .map(test -> atPath.stream().filter(test).toList())
                        .filter(found -> !found.isEmpty())
                        .findFirst()
                        .orElse(atPath);
        if (best.size() > 1) {
            throw new AmbiguousDriveException(name, best);
        }
        return best.stream().findFirst();
    }

    private DriveVerdict of(DriveUse asked) {
        Set<DriveVerdict.Objection> objections = new TreeSet<>();
        boolean hasMetadata = false;
        for (DriveUse use : uses) {
            boolean isSame =
                    use.equals(asked) || (!use.disk().isEmpty() && use.disk().equals(asked.disk()));
            if (!isSame && Collections.disjoint(use.serials(), asked.serials())) {
                // A drive without a serial number may be any of those that have left, under a new file system.
                if (asked.serials().isEmpty()
                        && !isInUse(use)
                        && !objections(use).isEmpty()) {
                    objections.add(DriveVerdict.Objection.EARLIER_USE);
                }
                continue;
            }
            Set<DriveVerdict.Objection> own = objections(use);
            if (isSame || isPresent(use) || use.createdMillis() >= asked.createdMillis()) {
                objections.addAll(own);
                hasMetadata |= hasMetadata(use);
            } else if (!own.isEmpty()) {
                objections.add(DriveVerdict.Objection.EARLIER_USE);
            }
        }
        return new DriveVerdict(
                asked.label(),
                asked.disk(),
                asked.serials(),
                List.copyOf(objections),
                remedy(asked, objections),
                hasMetadata ? DriveVerdict.Reveals.METADATA : DriveVerdict.Reveals.CIPHERTEXT);
    }

    private Set<DriveVerdict.Objection> objections(DriveUse use) {
        Set<DriveVerdict.Objection> found = new TreeSet<>();
        if (onMap(use).stream()
                        .flatMap(disk -> map.volumesOn(disk.id()).stream())
                        .anyMatch(volume -> !RepairStatus.isReadable(map, volume))
                && use.failed()) {
            found.add(DriveVerdict.Objection.NEEDED);
        }
        if (isInUse(use)) {
            found.add(DriveVerdict.Objection.IN_USE);
        }
        if (plaintext == null ? use.plaintext() : plaintext.mayBeOn(use)) {
            found.add(DriveVerdict.Objection.PLAINTEXT);
        } else if (plaintext == null) {
            found.add(DriveVerdict.Objection.NO_ANSWER);
        }
        keys(use).ifPresent(found::add);
        return found;
    }

    private Optional<DriveVerdict.Objection> keys(DriveUse use) {
        if (use.node().isEmpty()) {
            DiskId disk = DiskId.parse(use.disk());
            if (custody.of(disk).hadWholeKey()) {
                return Optional.of(DriveVerdict.Objection.CLUSTER_KEY);
            }
            if (custody.partnersOf(disk).stream().anyMatch(this::hasLeft)) {
                return Optional.of(DriveVerdict.Objection.SHARES);
            }
            return use.createdMillis() < restoredMillis
                    ? Optional.of(DriveVerdict.Objection.RESTORED)
                    : Optional.empty();
        }
        return switch (use.keys()) {
            case CLUSTER -> Optional.of(DriveVerdict.Objection.CLUSTER_KEY);
            case NODE -> Optional.of(DriveVerdict.Objection.NODE_KEY);
            case UNKNOWN -> Optional.of(DriveVerdict.Objection.UNCHECKED);
            case NONE -> Optional.empty();
        };
    }

    private boolean hasLeft(DiskId id) {
        Disk disk = map.disks().get(id);
        return disk == null || disk.state() == Disk.State.FAILED;
    }

    /** A drain overwrites a single node's copy of the metadata, but not the files that were deleted before. */
    private static boolean hasMetadata(DriveUse use) {
        return use.node().isEmpty() || use.keys() == DriveUse.HeldKeys.CLUSTER;
    }

    private static DriveVerdict.Remedy remedy(DriveUse asked, Set<DriveVerdict.Objection> objections) {
        if (objections.isEmpty()) {
            return DriveVerdict.Remedy.NONE;
        }
        if (objections.contains(DriveVerdict.Objection.NEEDED)) {
            return DriveVerdict.Remedy.KEEP;
        }
        if (objections.contains(DriveVerdict.Objection.IN_USE)) {
            return DriveVerdict.Remedy.DRAIN;
        }
        return asked.failed() ? DriveVerdict.Remedy.DESTROY : DriveVerdict.Remedy.ERASE;
    }

    private Optional<Disk> onMap(DriveUse use) {
        return use.disk().isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(map.disks().get(DiskId.parse(use.disk())));
    }

    private boolean isPresent(DriveUse use) {
        return onMap(use).isPresent() || isInUse(use);
    }

    private boolean isInUse(DriveUse use) {
        if (use.disk().isEmpty()) {
            return map.nodes().values().stream()
                    .anyMatch(node -> node.name().equals(use.node()) && node.state() == Node.State.UP);
        }
        return onMap(use)
                .filter(disk -> !map.isGone(new Member.Location(disk.node(), disk.id())))
                .filter(disk ->
                        !map.isDraining(disk.id()) || !map.volumesOn(disk.id()).isEmpty())
                .isPresent();
    }
}
