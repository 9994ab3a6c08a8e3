package io.coffer.metaserver.state.recovery;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.recovery.DifferencesPage;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.recovery.RolledBackReply;
import io.coffer.metaserver.machine.TestGroup;
import java.util.ArrayList;
import java.util.List;

/** The partition of a {@link TestGroup} under a recovery window. */
public final class WindowedGroup {
    private final TestGroup group;
    private Versioning versioning = Versioning.UNVERSIONED;
    private RecoveryWindow window = RecoveryWindow.NONE;
    private long revision;
    boolean keepsDates;

    public WindowedGroup(TestGroup group) throws RefusedException {
        this(group, KnownVersions.RELEASE_0_4);
    }

    /** Its rollbacks keep the dates if the version allows that. */
    WindowedGroup(TestGroup group, int version) throws RefusedException {
        this.group = group;
        this.keepsDates = version >= KnownVersions.RELEASE_0_5;
        group.execute(new RaiseGroupVersion(version));
    }

    public static PartitionRef at(long moment) {
        return new PartitionRef(BUCKET, PARTITION.partition(), PARTITION.epoch(), 0, null, moment, "");
    }

    public void set(Versioning next) throws RefusedException {
        versioning = next;
        set(window);
    }

    public void set(RecoveryWindow next) throws RefusedException {
        window = next;
        group.execute(new PartitionCommand.ApplySettings(
                BUCKET,
                PARTITION.partition(),
                new PartitionSettings(
                        versioning, ObjectLock.OFF, ++revision, PolicyChange.NONE, List.of(), window, false)));
    }

    HistoryReply history() throws RefusedException {
        return group.ask(new HistoryQuery.GetHistory(PARTITION));
    }

    /** The moment of the last command. */
    public long now() throws RefusedException {
        return history().clockMicros();
    }

    List<KeyDifference> differences(long moment, String prefix) throws RefusedException {
        List<KeyDifference> all = new ArrayList<>();
        DifferencesPage page = new DifferencesPage(all, "", 0);
        do {
            page = group.ask(new HistoryQuery.FindDifferences(
                    at(moment), prefix, false, page.nextKey(), page.below(), keepsDates));
            all.addAll(page.differences());
        } while (!page.nextKey().isEmpty());
        return all;
    }

    /** Returns the id of the rollback. */
    long beginRollback() throws RefusedException {
        set(window.withPins(window.pinnedMicros(), revision));
        return window.rollback();
    }

    RolledBackReply rollBack(long moment, List<KeyDifference> differences) throws RefusedException {
        return group.execute(
                new RollBackKeys(PARTITION, window.rollback(), moment, OWNER, false, differences, keepsDates));
    }
}
