package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Reply;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.store.GroupFormat;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;

/**
 * The cluster version that a group has reached, which never decreases. Rules check it before they behave differently from earlier releases, so
 * that the effect of a log entry depends on the log alone and not on the release that applies it.
 */
public final class ClusterVersionRules {
    private ClusterVersionRules() {}

    public static Reply raise(Transaction tx, int version) {
        GroupFormat format = format(tx);
        if (version > KnownVersions.OWN.newest()) {
            throw new InvariantViolation("the cluster goes on to version " + version + ", and this program knows "
                    + KnownVersions.OWN + ": run a newer release here");
        }
        if (version > format.version()) {
            tx.put(Tables.FORMAT, Tables.FORMAT_ROW, format.withVersion(version));
        }
        return Reply.DONE;
    }

    /** Whether the group may store the data that a version introduced. */
    public static boolean hasReached(Reader tx, int version) {
        return format(tx).version() >= version;
    }

    /** Whether the group has served below cluster version 9, and has not reached it yet. A new group has the first version until it is told that of the cluster. */
    public static boolean isOfEarlierRelease(Reader tx) {
        int version = format(tx).version();
        return version > KnownVersions.FIRST && version < KnownVersions.RELEASE_0_6;
    }

    private static GroupFormat format(Reader tx) {
        GroupFormat format = tx.get(Tables.FORMAT, Tables.FORMAT_ROW);
        if (format == null) {
            throw new InvariantViolation("a store without a format");
        }
        return format;
    }
}
