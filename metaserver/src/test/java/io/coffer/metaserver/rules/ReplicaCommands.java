package io.coffer.metaserver.rules;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.metaserver.machine.TestGroup;
import java.util.List;
import java.util.SplittableRandom;

/** The commands of replication and adoption, aimed at a version. */
final class ReplicaCommands {
    private ReplicaCommands() {}

    /** The replica has the version's id or a later one, no lock, and stamps that win. */
    static ReplicaCommand<?> at(
            TestGroup group, SplittableRandom random, Class<?> type, String key, VersionSelector version)
            throws RefusedException {
        ObjectVersion found = group.get(key, version, Window.NONE).version();
        if (type == ReplicaCommand.DropAbsent.class) {
            return new ReplicaCommand.DropAbsent(TestGroup.PARTITION, key, found.version());
        }
        if (type == ReplicaCommand.NoteReceipts.class) {
            Provenance.Receipt receipt = new Provenance.Receipt(1, 1, 0, false, null, "");
            return new ReplicaCommand.NoteReceipts(
                    TestGroup.PARTITION,
                    List.of(new ReplicaCommand.VersionReceipt(key, found.version(), receipt)),
                    List.of());
        }
        long stamp = (group.nowMillis() + 1000) * 1000;
        boolean adopts = random.nextInt(3) == 0;
        Provenance provenance = Provenance.of(
                        adopts || random.nextBoolean() ? Provenance.Source.ADOPTION : Provenance.Source.COFFER,
                        adopts ? "null " + stamp : "")
                .withAbsent(adopts)
                .with(new Provenance.Stamps(stamp, stamp, stamp));
        VersionLock lock = random.nextBoolean()
                ? VersionLock.NONE
                : new VersionLock(RetentionMode.GOVERNANCE, Long.MAX_VALUE / 2, false);
        ObjectVersion replica = new ObjectVersion(
                key,
                random.nextBoolean() ? found.version() : new VersionId(stamp),
                random.nextBoolean(),
                false,
                false,
                TestGroup.OWNER,
                found.etag(),
                found.size(),
                0,
                0,
                null,
                ObjectAttributes.EMPTY.withLock(lock),
                0,
                provenance);
        return new ReplicaCommand.PutReplica(
                TestGroup.PARTITION,
                replica,
                adopts || random.nextBoolean() ? null : new Payload.Extents(List.of(group.extent(found.size()))),
                adopts);
    }
}
