package io.coffer.metaserver.consensus;

import io.coffer.metaserver.consensus.ratis.Retention;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** The copies of one group in other directories; most stores have none. Thread-safe. */
final class GroupCopies {
    private final List<GroupCopier> copiers = new CopyOnWriteArrayList<>();
    private volatile boolean abandoned;

    // Guarded by this.
    private @Nullable RaftLog log;
    private @Nullable Retention retention;
    private @Nullable GroupIntegrity integrity;

    synchronized void add(GroupCopier copier) {
        copiers.add(copier);
        begin(copier);
    }

    synchronized void remove(GroupCopier copier) {
        copiers.remove(copier);
        if (retention != null) {
            retention.remove(copier);
        }
    }

    /** The group's log can be read from now on. */
    synchronized void opened(RaftLog opened, Retention retained, GroupIntegrity ofLive) {
        integrity = ofLive;
        log = opened;
        retention = retained;
        copiers.forEach(this::begin);
    }

    private void begin(GroupCopier copier) {
        if (log != null && retention != null && integrity != null) {
            retention.add(copier);
            copier.start(log, integrity);
        }
    }

    /** The live log is about to sync its newest entries. */
    void wake() {
        for (GroupCopier copier : copiers) {
            copier.wake();
        }
    }

    /**
     * Waits until every copy that counts has an entry. The applying thread calls it.
     *
     * @throws IOException if that can't be known: the entry must not be acknowledged
     */
    void awaitStored(long index) throws IOException {
        for (GroupCopier copier : copiers) {
            copier.awaitStored(index);
        }
        if (abandoned) {
            throw new IOException("the metadata in this directory are no longer in use");
        }
    }

    /** Whether no copy hangs, and those that count have stored even the entries that the live disk has not synced. */
    boolean answer() {
        return copiers.stream().allMatch(copier -> copier.hasEverything() && !copier.hangs());
    }

    /** Ends the copies. No entry is applied from now on. */
    void abandon() {
        abandoned = true;
        copiers.forEach(GroupCopier::end);
    }

    /** Verifies the copies that count as complete. A damaged one does not count afterwards. Returns false if one of them hangs on reads. */
    boolean scrub(StateCheck check, RaftPeerId self, ScrubPace pace) throws InterruptedException {
        boolean answered = true;
        for (GroupCopier copier : copiers) {
            answered &= copier.scrub().run(check, self, pace);
        }
        return answered;
    }

    /** Whether each copy that counts has a checkpoint of a later entry. The others are filled again before they count. */
    boolean haveCheckpointAfter(long index) {
        return copiers.stream().allMatch(copier -> !copier.isWaitedFor() || copier.checkpoint() > index);
    }

    void checkpointTaken() {
        copiers.forEach(GroupCopier::checkpointTaken);
    }
}
