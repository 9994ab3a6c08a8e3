package io.coffer.metaserver.machine;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static io.coffer.metaserver.machine.TestGroup.put;
import static io.coffer.metaserver.machine.TestGroup.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PartitionCommand.ApplySettings;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCommand.PurgePartition;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.metaserver.command.ChangesHash;
import io.coffer.metaserver.command.CommandBatch;
import io.coffer.metaserver.command.Failures;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.query.BucketGroupQueries;
import io.coffer.metaserver.rules.BucketGroupRules;
import io.coffer.metaserver.rules.GroupRules;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.StoreException;
import io.coffer.metaserver.store.StoreResources;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that the rules fail on: each is refused, and the group goes on. */
final class FailingRulesTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final Random RANDOM = new Random(7);

    /** The name of a bucket that these rules fail on, and of one for which the store does. */
    private static final String BUG = "bug";

    private static final String DISK = "disk";

    @TempDir
    private Path directory;

    // Rules that can fail

    @Test
    void aDefaultRetentionWithoutEndKeepsNobodyFromGoingOn() throws Exception {
        try (TestGroup group = TestGroup.bucket(directory)) {
            group.execute(locking(2_000_000_000, 1));
            assertThat(refusal(() -> group.execute(versioned("k")))).isEqualTo(Refusal.INVALID_ARGUMENT);
            group.execute(locking(1, 2));
            group.execute(versioned("k"));
            assertThat(group.body("k")).isEqualTo("k");
        }
    }

    private static ApplySettings locking(int years, long revision) {
        return new ApplySettings(
                BUCKET,
                PARTITION.partition(),
                new PartitionSettings(
                        Versioning.ENABLED,
                        new ObjectLock(true, new ObjectLock.DefaultRetention(RetentionMode.GOVERNANCE, 0, years)),
                        revision));
    }

    private static ObjectCommand.PutObject versioned(String key) {
        return put(key, key, WriteCondition.NONE, Versioning.ENABLED);
    }

    @Test
    void aPurgeOfNoVersionsChangesNothing() throws Exception {
        try (TestGroup group = TestGroup.bucket(directory)) {
            group.execute(versioned("k"));
            group.execute(versioned("k"));
            List<String> before = group.rows("requests");
            assertThat(refusal(() -> group.execute(
                            new PurgePartition(BUCKET, PARTITION.partition(), ByteBuffer.allocate(0), 0, 0))))
                    .isEqualTo(Refusal.INVALID_ARGUMENT);
            assertThat(group.rows("requests")).isEqualTo(before);
            group.execute(versioned("k"));
        }
    }

    // Any rule

    /** The usual rules, but for two commands. */
    private static final GroupRules RULES = new GroupRules() {
        private final GroupRules usual = new BucketGroupRules(TestGroup.GROUP);

        @Override
        public Reply apply(Transaction tx, Stamp stamp, RequestId request, Command<?> command)
                throws io.coffer.common.metadata.RefusedException {
            if (command instanceof ObjectCommand.PutObject put && put.key().equals(BUG)) {
                tx.put(Tables.NUMBERS, Tables.EXPIRED, 1L);
                throw new IllegalStateException("expected by this test");
            }
            if (command instanceof ObjectCommand.PutObject put && put.key().equals(DISK)) {
                throw new StoreException("expected by this test");
            }
            return usual.apply(tx, stamp, request, command);
        }
    };

    private static GroupMachine open(Path directory, StoreResources resources, GroupRules rules) {
        return new GroupMachine(
                GroupStore.open(directory.toString(), GroupKind.BUCKET, resources), rules, new BucketGroupQueries());
    }

    private static CommandBatch batch(Failures leader, CommandBatch.Envelope... envelopes) {
        return new CommandBatch(NOW * 1000, 0, leader, ChangesHash.NONE, List.of(envelopes));
    }

    private static CommandBatch.Envelope envelope(Command<?> command) {
        return new CommandBatch.Envelope(RequestId.create(NOW, RANDOM), command);
    }

    private static Refusal refusedWith(Outcome outcome) {
        return ((Outcome.Refused) outcome).why().refusal();
    }

    @Test
    void whatTheRulesFailOnIsRefusedForGoodAndTheRestOfItsEntryApplied() {
        CommandBatch.Envelope bug = envelope(put(BUG, ""));
        try (StoreResources resources = new StoreResources(64 << 20, 32 << 20);
                GroupMachine machine = open(directory.resolve("a"), resources, RULES)) {
            machine.applyBatch(1, 1, batch(Failures.UNKNOWN, envelope(TestGroup.openPartition("", ""))));
            List<Outcome> outcomes = machine.applyBatch(
                    1, 2, batch(Failures.UNKNOWN, envelope(put("a", "")), bug, envelope(put("b", ""))));
            assertThat(outcomes.get(0)).isInstanceOf(Outcome.Applied.class);
            assertThat(refusedWith(outcomes.get(1))).isEqualTo(Refusal.INVALID_ARGUMENT);
            assertThat(outcomes.get(2)).isInstanceOf(Outcome.Applied.class);
            assertThat(machine.applied().index()).isEqualTo(2);

            Failures once = machine.failures();
            assertThat(refusedWith(machine.applyBatch(1, 3, batch(once, bug)).getFirst()))
                    .isEqualTo(Refusal.INVALID_ARGUMENT);
            assertThat(machine.failures()).isEqualTo(new Failures(once.mark(), 3));
        }
    }

    @Test
    void aFailingStoreIsNoRefusal() {
        try (StoreResources resources = new StoreResources(64 << 20, 32 << 20);
                GroupMachine machine = open(directory.resolve("a"), resources, RULES)) {
            machine.applyBatch(1, 1, batch(Failures.UNKNOWN, envelope(TestGroup.openPartition("", ""))));
            assertThatThrownBy(() -> machine.applyBatch(1, 2, batch(Failures.UNKNOWN, envelope(put(DISK, "")))))
                    .isInstanceOf(StoreException.class);
            assertThat(machine.applied().index()).isEqualTo(1);
        }
    }

    /** The one has rules with a bug, the other has not: they would go on with different states. */
    @Test
    void aMemberThatFailedWhereItsLeaderDidNotStops() {
        try (StoreResources resources = new StoreResources(64 << 20, 32 << 20);
                GroupMachine failing = open(directory.resolve("a"), resources, RULES);
                GroupMachine mended = open(directory.resolve("b"), resources, new BucketGroupRules(TestGroup.GROUP))) {
            CommandBatch opening = batch(Failures.UNKNOWN, envelope(TestGroup.openPartition("", "")));
            CommandBatch bug = batch(Failures.UNKNOWN, envelope(put(BUG, "")));
            for (GroupMachine machine : List.of(failing, mended)) {
                machine.applyBatch(1, 1, opening);
                machine.applyBatch(1, 2, bug);
            }
            // On its way when the bug came.
            CommandBatch earlier = batch(new Failures(0, 1), envelope(put("a", "")));
            failing.applyBatch(1, 3, earlier);
            mended.applyBatch(1, 3, earlier);

            CommandBatch ofMended = batch(mended.failures(), envelope(put("b", "")));
            CommandBatch ofFailing = batch(failing.failures(), envelope(put("b", "")));
            assertThatThrownBy(() -> failing.applyBatch(1, 4, ofMended)).isInstanceOf(InvariantViolation.class);
            assertThatThrownBy(() -> mended.applyBatch(1, 4, ofFailing)).isInstanceOf(InvariantViolation.class);
            failing.applyBatch(1, 4, ofFailing);
            mended.applyBatch(1, 4, ofMended);
        }
    }

    /** The same when an operator had only some members pass over an entry. */
    @Test
    void aMemberThatSkippedWhatItsLeaderAppliedStops() {
        try (StoreResources resources = new StoreResources(64 << 20, 32 << 20)) {
            Failures leader = new Failures(0, 2);
            try (GroupMachine machine = open(directory.resolve("a"), resources, RULES)) {
                machine.applyBatch(1, 1, batch(Failures.UNKNOWN, envelope(TestGroup.openPartition("", ""))));
                machine.skip(1, 2);
                assertThat(machine.applied().index()).isEqualTo(2);
            }
            try (GroupMachine machine = open(directory.resolve("a"), resources, RULES)) {
                assertThatThrownBy(() -> machine.applyBatch(1, 3, batch(leader, envelope(put("b", "")))))
                        .isInstanceOf(InvariantViolation.class);
                machine.applyBatch(1, 3, batch(machine.failures(), envelope(put("b", ""))));
            }
        }
    }
}
