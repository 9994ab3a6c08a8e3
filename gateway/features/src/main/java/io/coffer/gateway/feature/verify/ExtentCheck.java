package io.coffer.gateway.feature.verify;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Comes to a verdict on extents, during one page. Used by one thread. */
final class ExtentCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ExtentCheck.class);

    /** How often an extent is read if its volume's members change each time. */
    private static final int ATTEMPTS = 3;

    private final Lookups lookups;
    private final Disks disks;
    private final ProvenExtents proven;
    private final Cursor cursor;
    private final Report report;

    /** The volumes that were found to be newer than the map. */
    private final Map<VolumeId, Volume> newer = new HashMap<>();

    ExtentCheck(Lookups lookups, Disks disks, ProvenExtents proven, Cursor cursor, Report report) {
        this.lookups = lookups;
        this.disks = disks;
        this.proven = proven;
        this.cursor = cursor;
        this.report = report;
    }

    /** @param group that of the key whose bytes are in the slice */
    ExtentHealth check(ExtentSlice slice, GroupId group) throws RequestException {
        ExtentHealth health;
        synchronized (proven.lockOf(cursor.run(), slice.extent())) {
            health = proven.find(cursor.run(), slice.extent());
            if (health == null) {
                health = counted(prove(slice), slice, group);
                proven.keep(cursor.run(), slice.extent(), health);
            }
        }
        return health.verdict() == Verdict.LOST && survivesItsPack(slice) ? health.survived() : health;
    }

    /** The same health, or a contradiction if no group counts the extent. */
    ExtentHealth counted(ExtentHealth health, ExtentSlice slice, GroupId group) throws RequestException {
        return lookups.isCounted(slice.extent(), group, disks.map())
                ? health
                : health.contradicted("no bucket group counts the extent, so its chunks pass for orphans");
    }

    private boolean survivesItsPack(ExtentSlice slice) {
        Volume volume = volume(slice.volume());
        if (slice.packing() == null || volume == null) {
            return false;
        }
        ExtentProof proof = new ExtentProof(disks, volume, slice, cursor.scope().quick());
        proof.run(report);
        return proof.stateOf(slice) == LostObject.State.READABLE;
    }

    /** Chunks that seem to be missing may have moved, so only a verdict by the volume's current members stands. */
    private ExtentHealth prove(ExtentSlice slice) throws RequestException {
        for (int attempt = 1; ; attempt++) {
            Volume volume = volume(slice.volume());
            ExtentHealth health = volume == null
                    ? withoutVolume(slice)
                    : new ExtentProof(disks, volume, slice, cursor.scope().quick()).run(report);
            if (health.verdict() == Verdict.WHOLE) {
                return health;
            }
            Optional<Volume> now = lookups.volume(slice.volume());
            if (now.isEmpty() || now.get().equals(volume)) {
                return health;
            }
            if (attempt == ATTEMPTS) {
                throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
            }
            newer.put(slice.volume(), now.get());
        }
    }

    private @Nullable Volume volume(VolumeId id) {
        return newer.getOrDefault(id, disks.map().volumes().get(id));
    }

    private static ExtentHealth withoutVolume(ExtentSlice slice) {
        return new ExtentHealth(
                Verdict.LOST,
                slice.extent().toString(),
                Long.toString(slice.volume().value()),
                "",
                -1,
                false,
                "the cluster has no such volume",
                List.of());
    }

    /** Tells members which chunks they lack. A disk has already queued the chunks that it found damaged. */
    void reportMissing(ExtentSlice slice, ExtentHealth health) {
        Volume volume = volume(slice.volume());
        if (volume == null) {
            return;
        }
        for (ChunkFault fault : health.chunks()) {
            Member member = volume.members().get(fault.index());
            if (fault.state() == ChunkFault.State.MISSING
                    && fault.diskId().equals(member.disk().toString())) {
                reportMissing(
                        member,
                        new ChunkAddress(member.disk(), volume.id(), volume.epoch(), slice.extent(), fault.index()));
            }
        }
    }

    private void reportMissing(Member member, ChunkAddress chunk) {
        try {
            disks.ask(member.location(), store -> {
                        store.reportMissing(chunk);
                        return chunk;
                    })
                    .await();
        } catch (ChunkException e) {
            LOG.debug("cannot report a missing chunk to disk {}: {}", chunk.disk(), e.getMessage());
        }
    }
}
