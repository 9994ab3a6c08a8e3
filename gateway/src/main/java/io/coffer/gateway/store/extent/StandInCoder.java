package io.coffer.gateway.store.extent;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes temporarily replicated extents ("stand-ins"), which were stored as replicas because no coded volume accepted them. Each is
 * written under a new id to a volume whose members are all complete, then read back with its parity and compared. Only then does it
 * replace the replicas, which are reclaimed later.
 *
 * <p>The work may stop at any point, and several gateways may encode the same extent. The bucket group accepts one replacement, and
 * the others are deleted by their writers or collected as orphans. Thread-safe.
 */
public final class StandInCoder {
    private static final Logger LOG = LoggerFactory.getLogger(StandInCoder.class);

    private final MetadataService metadata;
    private final ExtentPlacer placer;
    private final ExtentReader reader;

    private final LongAdder codedBytes;

    public StandInCoder(MetadataService metadata, ExtentPlacer placer, ExtentReader reader) {
        this.metadata = metadata;
        this.placer = placer;
        this.reader = reader;
        this.codedBytes = placer.metrics()
                .counter(
                        "coffer.standins.coded.bytes",
                        "Bytes of temporarily replicated extents that were later erasure-coded");
    }

    /**
     * Tries to encode one extent that {@link ListStandIns} has listed.
     *
     * @return whether it was replaced
     * @throws RequestException if the metadata do not answer; the extent may have been replaced nonetheless
     */
    public boolean code(ExtentSlice standIn) throws RequestException {
        VolumeKind kind = standIn.standsInFor();
        Optional<Volume> volume = kind == null ? Optional.empty() : placer.chooseHealthy(kind);
        if (volume.isEmpty()) {
            return false;
        }
        ExtentId coded = placer.successor(standIn.extent());
        try {
            Optional<ExtentWriter> writer = placer.open(volume.get(), coded, standIn.extentLength());
            return writer.isPresent() && code(standIn, writer.get());
        } catch (ChunkException e) {
            LOG.info("extent {} stays as copies for now: {}", standIn.extent(), e.getMessage());
            return false;
        }
    }

    private boolean code(ExtentSlice standIn, ExtentWriter writer) throws ChunkException, RequestException {
        boolean mayCount = false;
        try (writer) {
            write(standIn, writer);
            mayCount = true;
            metadata.submit(
                    standIn.owner(),
                    new ReplaceStandIn(
                            standIn.extent(), writer.extent(), writer.volume().id()));
            codedBytes.add(standIn.extentLength());
            return true;
        } catch (RefusedException e) {
            mayCount = e.refusal() != Refusal.SOURCE_CHANGED
                    && e.refusal() != Refusal.EXTENT_TOO_OLD
                    && e.refusal() != Refusal.NO_SUCH_VOLUME;
            LOG.debug("extent {} was coded in vain: {}", standIn.extent(), e.getMessage());
            return false;
        } finally {
            if (!mayCount) {
                writer.discard();
            }
        }
    }

    private void write(ExtentSlice standIn, ExtentWriter writer) throws ChunkException, RequestException {
        BlockChecksums written = new BlockChecksums();
        reader.readAll(standIn, piece -> {
            written.update(piece.duplicate());
            writer.write(piece);
        });
        writer.commit();
        writer.await();
        if (!writer.missed().isEmpty()) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "a member of the coded volume missed it");
        }
        BlockChecksums read = new BlockChecksums();
        reader.readBack(writer.volume(), writer.extent(), standIn.extentLength(), read::update);
        if (!Arrays.equals(written.result(), read.result())) {
            LOG.error(
                    "extent {} reads differently from extent {}, of which it was made",
                    writer.extent(),
                    standIn.extent());
            throw new ChunkException(ChunkError.CHECKSUM_MISMATCH, "the coded extent has other bytes");
        }
    }
}
