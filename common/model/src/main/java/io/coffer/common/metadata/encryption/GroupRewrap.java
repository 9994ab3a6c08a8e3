package io.coffer.common.metadata.encryption;

import io.coffer.common.id.GroupId;
import java.nio.ByteBuffer;

/**
 * The progress of a {@link KeyRewrap} in its pass over the rows of one group.
 *
 * @param pass from 1; 0 before the first
 * @param moved the count in {@link SealsReply} when the pass began
 * @param table the table that is being scanned
 * @param after the row after which the scan continues; empty at the beginning of the table
 * @param scanned the rows that this pass has examined
 * @param rows the estimated number of all rows
 * @param found seals of earlier versions, in this pass
 * @param left the found seals that were not replaced
 * @param fruitless the number of consecutive earlier passes that found such seals but replaced none
 * @param clean whether a whole pass has found no such seal, so that none is left and none can be added
 */
public record GroupRewrap(
        GroupId group,
        int pass,
        long moved,
        SealTable table,
        ByteBuffer after,
        long scanned,
        long rows,
        long found,
        long left,
        int fruitless,
        boolean clean) {
    /**
     * The first table of a pass. It holds most of the rows that are read without their encryption context, and in most
     * clusters all.
     */
    private static final SealTable FIRST = SealTable.PARTS;

    private static final ByteBuffer BEGINNING = ByteBuffer.allocate(0);

    public GroupRewrap {
        after = after.asReadOnlyBuffer();
    }

    public static GroupRewrap none(GroupId group) {
        return new GroupRewrap(group, 0, 0, FIRST, BEGINNING, 0, 0, 0, 0, 0, false);
    }

    public GroupRewrap nextPass(long movedNow) {
        boolean vain = found > 0 && left >= found;
        return new GroupRewrap(
                group, pass + 1, movedNow, FIRST, BEGINNING, 0, rows, 0, 0, vain ? fruitless + 1 : 0, false);
    }

    public GroupRewrap at(SealTable nowTable, ByteBuffer nowAfter) {
        return new GroupRewrap(group, pass, moved, nowTable, nowAfter, scanned, rows, found, left, fruitless, clean);
    }

    public GroupRewrap plus(long moreScanned, long rowsNow, long moreFound, long moreLeft) {
        return new GroupRewrap(
                group,
                pass,
                moved,
                table,
                after,
                scanned + moreScanned,
                rowsNow,
                found + moreFound,
                Math.max(0, left + moreLeft),
                fruitless,
                clean);
    }

    public GroupRewrap cleaned() {
        return new GroupRewrap(group, pass, moved, table, BEGINNING, scanned, rows, found, left, fruitless, true);
    }

    /** This group marked as finished, with the given row counts. */
    GroupRewrap cleanedWith(long allScanned, long allRows) {
        return new GroupRewrap(group, pass, 0, table, BEGINNING, allScanned, allRows, 0, 0, 0, true);
    }
}
