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
 * Codes stand-ins: extents that were kept as copies because no coded volume took them. Each is written under a new id to a volume whose
 * members all have everything, read back with its parity and compared, and only then put in the place of the copies, which the metadata give back later.
 *
 * <p>It may stop anywhere, and several gateways may work at the same stand-in: the bucket group takes one replacement, and what is left of the
 * others is deleted by their writers or found as orphans. Thread-safe.
 */
public final class StandInCoder {
    private static final Logger LOG = LoggerFactory.getLogger(StandInCoder.class);

    private final MetadataService metadata;
    private final ExtentPlacer placer;
    private final ExtentReader reader;

    private final LongAdder codedBytes = new LongAdder();

    public StandInCoder(MetadataService metadata, ExtentPlacer placer, ExtentReader reader) {
        this.metadata = metadata;
        this.placer = placer;
        this.reader = reader;
    }

    /** Bytes of the stand-ins that were replaced from here, since the start. */
    public long codedBytes() {
        return codedBytes.sum();
    }

    /**
     * Tries one stand-in, as {@link ListStandIns} lists it.
     *
     * @return whether it was replaced
     * @throws RequestException if the metadata don't answer; it may have been replaced all the same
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
