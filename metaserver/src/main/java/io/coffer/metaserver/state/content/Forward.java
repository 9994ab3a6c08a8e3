package io.coffer.metaserver.state.content;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.proto.metadata.RowMessages;

/**
 * Leads from a stand-in that was replaced to the coded extent that has its bytes.
 *
 * @param volume the volume of the coded extent
 * @param runs how many stored runs still name the stand-in; the row goes with the last
 */
public record Forward(ExtentId coded, VolumeId volume, long runs) {
    public Forward {
        if (runs < 1) {
            throw new IllegalArgumentException("a forward row for " + runs + " runs");
        }
    }

    RowMessages.ForwardRow toRow() {
        return RowMessages.ForwardRow.newBuilder()
                .setCoded(IdCodec.encode(coded))
                .setVolume(volume.value())
                .setRuns(runs)
                .build();
    }

    static Forward fromRow(RowMessages.ForwardRow row) {
        return new Forward(IdCodec.extent(row.getCoded()), new VolumeId(row.getVolume()), row.getRuns());
    }
}
