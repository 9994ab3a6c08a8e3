package io.coffer.metaserver.state.standin;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Forward;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.StandInQueue;
import io.coffer.metaserver.state.content.StandInRows;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.state.content.VolumeFences;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.store.Transaction;

/**
 * Replaces a stand-in with the coded extent that has its bytes. No row of a version, part or piece changes, so the cost is the same however many
 * share the stand-in, and no lock hinders it.
 */
public final class StandInRules {
    private StandInRules() {}

    public static Reply replace(Transaction tx, Stamp stamp, ReplaceStandIn c) throws RefusedException {
        if (!c.coded().succeeds(c.standIn())) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "extent " + c.coded() + " is no successor of " + c.standIn());
        }
        ExtentSlice standIn = StandInQueue.find(tx, c.standIn());
        StoredExtent known = tx.get(ContentRows.EXTENTS, ContentRows.extent(c.coded()));
        if (known != null) {
            // The forward row can't tell a repetition: it may be gone while copies of the object still use the coded
            // extent.
            if (standIn == null && known.volume().equals(c.volume())) {
                return Reply.DONE;
            }
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "extent " + c.coded() + " isn't new");
        }
        if (standIn == null) {
            throw new RefusedException(Refusal.SOURCE_CHANGED, "stand-in " + c.standIn() + " no longer waits");
        }
        ContentRules.requireYoung(stamp, c.coded());
        VolumeFences.admit(tx, c.volume());
        replace(tx, standIn, c.coded(), c.volume(), stamp.nowMillis());
        return Reply.DONE;
    }

    /**
     * Replaces a stand-in that waits with an extent that the group doesn't know yet, however old that is.
     *
     * @param nowMillis not before the group's clock
     */
    public static void replace(Transaction tx, ExtentSlice standIn, ExtentId coded, VolumeId volume, long nowMillis) {
        ExtentId id = standIn.extent();
        StoredExtent copies = ContentRules.requireExtent(tx, id);
        tx.put(
                ContentRows.EXTENTS,
                ContentRows.extent(coded),
                new StoredExtent(volume, copies.length(), copies.references(), 0));
        tx.put(StandInRows.FORWARDS, StandInRows.forward(id), new Forward(coded, volume, copies.references()));
        StandInQueue.remove(tx, id);
        ReclaimQueue.add(
                tx, standIn.owner(), id, copies.asReplaced(tx), nowMillis + StateLimits.RETIRE_GRACE.toMillis());
    }
}
