package io.coffer.gateway.store.placement;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Admits the bytes that a gateway writes without a client sending them: those that return from a tier, and those of restores, rollbacks,
 * adoptions, conversions and packing. Such work waits before it would take the space that clients need. Thread-safe.
 *
 * <p>The cluster map shows written bytes only some seconds later, so recent claims count as used. The other gateways are assumed to have
 * claimed as much as this one, because they share the jobs.
 */
public final class BackgroundRoom {
    /** Within this time, a disk has reported its free space and the gateways have the new map. */
    public static final Duration REPORT_DELAY = Duration.ofSeconds(5);

    public static final String WAITS =
            "The work waits for free space, because the rest is kept for the writes of clients. It continues when disks are added or data are deleted.";

    /** Work that takes room leaves this part of each disk to the writes of clients. */
    private static final int FRACTION_FOR_CLIENTS = 10;

    private static final int FRACTION_BEFORE_SHORTAGE = 8;

    private final InstantSource clock;

    /** The free bytes by policy and kind of work, for one revision of the map. */
    private final Map<Demand, Long> free = new HashMap<>();

    private long revision = -1;
    private long gateways = 1;
    private long openBytes;

    /** The claims that were closed in the current period of {@link #REPORT_DELAY}, and in the one before. */
    private long recentBytes;

    private long earlierBytes;
    private long periodMillis;

    public enum Work {
        /** It takes more room than it frees. */
        GROWING,

        /** The last backup needs the bytes that it replaces. It stops early, because a shortage of space would give those up. */
        REKEYING,

        /** It frees more than it takes, so it continues until the disks are nearly full. */
        SAVING;

        /** Whether all members of a volume have room for such work. */
        public boolean fits(ClusterMap map, Volume volume) {
            return volume.members().stream()
                    .map(member -> map.disks().get(member.disk()))
                    .noneMatch(disk ->
                            disk != null && disk.state() != Disk.State.FAILED && disk.freeBytes() < leaves(disk));
        }

        /** The bytes of objects that such work may write under a policy; unlimited if no disk has reported its size. */
        public long freeBytes(ClusterMap map, String policy) {
            UsableSpace space = UsableSpace.of(withoutReadOnly(map), policy, this::leaves);
            return space.total() == 0 ? Long.MAX_VALUE : space.free();
        }

        /** Writes go on without a disk that is mounted read-only, as without a failed one, so it must not count as full. */
        private static ClusterMap withoutReadOnly(ClusterMap map) {
            ClusterMap writable = map;
            for (Disk disk : map.disks().values()) {
                if (disk.state() == Disk.State.READ_ONLY && !disk.isFull()) {
                    writable = writable.with(disk.withReport(Disk.State.FAILED, disk.totalBytes(), disk.freeBytes()));
                }
            }
            return writable;
        }

        private long leaves(Disk disk) {
            return switch (this) {
                case GROWING -> disk.totalBytes() / FRACTION_FOR_CLIENTS;
                case REKEYING -> disk.totalBytes() / FRACTION_BEFORE_SHORTAGE;
                case SAVING -> disk.nearlyFullBytes();
            };
        }
    }

    /** Closed once, when its bytes are written or given up. */
    public interface Claim extends AutoCloseable {
        @Override
        void close();
    }

    private record Demand(String policy, Work work) {}

    public BackgroundRoom(InstantSource clock) {
        this.clock = clock;
    }

    /** @throws RequestException InsufficientStorage if the work has to wait */
    public synchronized Claim claim(ClusterMap map, String policy, Work work, long bytes) throws RequestException {
        if (map.revision() != revision) {
            revision = map.revision();
            gateways = Math.max(
                    1,
                    map.nodes().values().stream()
                            .filter(node -> node.role() == Node.Role.GATEWAY)
                            .count());
            free.clear();
        }
        forgetReported();
        long room = free.computeIfAbsent(new Demand(policy, work), _ -> work.freeBytes(map, policy));
        if (bytes > 0 && bytes + gateways * (openBytes + recentBytes + earlierBytes) > room) {
            throw new RequestException(RequestError.INSUFFICIENT_STORAGE, WAITS);
        }
        openBytes += bytes;
        return () -> close(bytes);
    }

    private synchronized void close(long bytes) {
        forgetReported();
        openBytes -= bytes;
        recentBytes += bytes;
    }

    private void forgetReported() {
        long now = clock.millis();
        long periods = Math.abs(now - periodMillis) / REPORT_DELAY.toMillis();
        if (periods > 0) {
            earlierBytes = periods == 1 ? recentBytes : 0;
            recentBytes = 0;
            periodMillis = now;
        }
    }
}
