package io.coffer.gateway.feature.health.secrecy;

import io.coffer.common.cluster.Node;
import java.util.List;
import java.util.stream.Stream;

/**
 * The record of one disk, or of the system disk of one node. It outlives both, and is described in docs/internals/formats/drive-history.md.
 *
 * @param disk the disk's id; empty for the system disk, which has the node's own directory
 * @param node the node's name; empty in a single-node deployment
 * @param createdMillis when it became a disk; 0 if it has never been reported, and for a system disk the time of its first report
 * @param failed whether it had failed when it was last on the cluster map
 * @param plaintext whether it was in use while plaintext could reach it
 * @param keys the most secret keys that a directory on one of its drives has held
 */
record DriveUse(
        String disk,
        String node,
        String location,
        String path,
        List<String> serials,
        long createdMillis,
        boolean failed,
        boolean plaintext,
        HeldKeys keys) {
    /** A later constant is never replaced by an earlier one. */
    enum HeldKeys {
        UNKNOWN,
        NONE,
        /** The private key of a dataserver. */
        NODE,
        /** The cluster key, which gateways and metaservers have. */
        CLUSTER;

        HeldKeys and(HeldKeys other) {
            return compareTo(other) > 0 ? this : other;
        }
    }

    DriveUse {
        serials = List.copyOf(serials);
    }

    static DriveUse unreported(Node node, String disk, String path) {
        return new DriveUse(disk, node.name(), node.location(), path, List.of(), 0, false, false, HeldKeys.UNKNOWN);
    }

    /** A disk that was declared lost has no path on the map, and keeps its former one here. */
    DriveUse on(Node owner, String presentPath, boolean hasFailed) {
        return new DriveUse(
                disk,
                owner.name(),
                owner.location(),
                presentPath.isEmpty() ? path : presentPath,
                serials,
                createdMillis,
                hasFailed,
                plaintext,
                keys);
    }

    /** A drive that has left a RAID keeps what it had, so no serial number is forgotten. */
    DriveUse reported(List<String> moreSerials, long created, HeldKeys moreKeys) {
        List<String> all = Stream.concat(serials.stream(), moreSerials.stream())
                .distinct()
                .sorted()
                .toList();
        return new DriveUse(
                disk,
                node,
                location,
                path,
                all,
                createdMillis == 0 ? created : createdMillis,
                failed,
                plaintext,
                keys.and(moreKeys));
    }

    DriveUse withPlaintext() {
        return new DriveUse(disk, node, location, path, serials, createdMillis, failed, true, keys);
    }

    /** A single-node deployment keeps its chunks in the subdirectory {@code disk} of the path that the operator mounts. */
    String mountPoint() {
        return node.isEmpty() ? path.replaceFirst("/disk$", "") : path;
    }

    /** Its name for operators, such as {@code store-1:/mnt/a}. */
    String label() {
        String host = location.substring(location.lastIndexOf('/') + 1);
        if (disk.isEmpty()) {
            return "the system disk of " + node;
        }
        return path.isEmpty() ? disk : node.isEmpty() ? mountPoint() : host + ":" + path;
    }

    /** Whether a name is its path, alone or after its host or node and a colon. */
    boolean isAt(String name) {
        String plain = name.replaceFirst("(?<!/)/++$", "");
        int colon = plain.startsWith("/") ? -1 : plain.indexOf(':');
        String wanted = plain.substring(colon + 1);
        String owner = plain.substring(0, Math.max(0, colon));
        return !wanted.isEmpty()
                && (wanted.equals(path) || wanted.equals(mountPoint()))
                && (colon < 0
                        || owner.equals(node.isEmpty() ? "server" : node)
                        || (!owner.isEmpty() && ("/" + location.replace(Node.SUPERSEDED, "")).endsWith("/" + owner)));
    }
}
