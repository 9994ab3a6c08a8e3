package io.coffer.metaserver.state.content;

import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;

/** The volumes in which a group accepts no new extent. A fence is permanent, because a writer's cluster map may be of any age. */
public final class VolumeFences {
    private VolumeFences() {}

    public static void add(Transaction tx, VolumeId volume) {
        tx.put(ContentRows.VOLUME_FENCES, ContentRows.volumeFence(volume), true);
    }

    /** NO_SUCH_VOLUME if the volume is fenced. */
    public static void admit(Reader reader, VolumeId volume) throws RefusedException {
        if (reader.get(ContentRows.VOLUME_FENCES, ContentRows.volumeFence(volume)) != null) {
            throw new RefusedException(Refusal.NO_SUCH_VOLUME, "volume " + volume.value() + " takes no new extents");
        }
    }
}
