package io.coffer.metaserver.state.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ClusterMapDelta;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.AccountId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.DefaultPoliciesReply;
import io.coffer.common.metadata.bucket.ProtectionCommand.CreatePolicy;
import io.coffer.common.metadata.bucket.ProtectionCommand.DeletePolicy;
import io.coffer.common.metadata.bucket.ProtectionCommand.SetDefaultPolicy;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.wire.MapUpdates;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.state.StateLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProtectionRulesTest {
    private static final AccountId ANN = new AccountId("000000000001");
    private static final AccountId BOB = new AccountId("000000000002");
    private static final ProtectionPolicy ARCHIVE = policy("archive", "ec-8+3");

    private final List<ClusterMapDelta> deltas = new ArrayList<>();
    private TestGroup group;

    private static ProtectionPolicy policy(String name, String large) {
        return new ProtectionPolicy(
                name,
                ProtectionScheme.parse(large),
                ProtectionScheme.parse("replica-4"),
                128 << 10,
                FailureDomain.RACK);
    }

    @BeforeEach
    void open(@TempDir(factory = MemoryTempDirFactory.class) Path directory) throws RefusedException {
        group = TestGroup.system(directory, new MapListener() {
            @Override
            public void changed(ClusterMapDelta delta) {
                deltas.add(delta);
            }

            @Override
            public void opened(long revision) {}
        });
        group.execute(new AccountCommand.CreateAccount(ANN, "a", "ann", "", false));
        group.execute(new AccountCommand.CreateAccount(BOB, "b", "bob", "", false));
        group.execute(new CreatePolicy(ARCHIVE));
    }

    @AfterEach
    void close() {
        group.close();
    }

    private ClusterMap map() throws RefusedException {
        return group.ask(new ClusterQuery.GetClusterMap()).map();
    }

    private Bucket bucket(String name, AccountId owner, String policy) throws RefusedException {
        return group.execute(TestValues.createBucket(name, name, owner, "r", policy, BucketSettings.UNSET))
                .bucket();
    }

    private void assertInUse(String why) {
        assertThatThrownBy(() -> group.execute(new DeletePolicy("archive")))
                .isInstanceOfSatisfying(RefusedException.class, e -> {
                    assertThat(e.refusal()).isEqualTo(Refusal.POLICY_IN_USE);
                    assertThat(e.detail()).isEqualTo(why);
                });
    }

    @Test
    void aPolicyNeverChanges() throws RefusedException {
        ClusterMap before = map();
        group.execute(new CreatePolicy(ARCHIVE));
        assertThat(TestGroup.refusal(() -> group.execute(new CreatePolicy(policy("archive", "ec-8+4")))))
                .isEqualTo(Refusal.POLICY_EXISTS);
        assertThat(TestGroup.refusal(() -> group.execute(new CreatePolicy(policy("ec-4+2", "ec-8+4")))))
                .isEqualTo(Refusal.POLICY_EXISTS);
        group.restart();
        assertThat(map()).isEqualTo(before);
        assertThat(map().policy("archive")).contains(ARCHIVE);
    }

    @Test
    void watchersOfTheMapSeePoliciesComeAndGo() throws RefusedException {
        bucket("b", ANN, "ec-4+2");
        group.execute(new DeletePolicy("archive"));

        ClusterMap watched = ClusterMap.EMPTY;
        MapUpdates stream = new MapUpdates();
        for (ClusterMapDelta delta : deltas) {
            watched = stream.add(MapUpdates.encode(delta).getFirst())
                    .orElseThrow()
                    .applyTo(watched);
        }
        assertThat(watched).isEqualTo(map());
        assertThat(watched.policies()).containsOnlyKeys("ec-4+2");
        assertThat(deltas.stream().reduce(ClusterMapDelta::then).orElseThrow().applyTo(ClusterMap.EMPTY))
                .isEqualTo(watched);
        assertThat(ClusterMapDelta.full(watched).applyTo(ClusterMap.EMPTY)).isEqualTo(watched);
    }

    @Test
    void aBucketGetsWhatItAsksForElseItsAccountsDefaultElseTheClusters() throws RefusedException {
        assertThat(bucket("none", ANN, "").policy()).isEmpty();
        group.execute(new SetDefaultPolicy(null, "replica-2"));
        group.execute(new SetDefaultPolicy(ANN, "archive"));
        assertThat(bucket("asked", ANN, "replica-1").policy()).isEqualTo("replica-1");
        assertThat(bucket("anns", ANN, "").policy()).isEqualTo("archive");
        assertThat(bucket("bobs", BOB, "").policy()).isEqualTo("replica-2");
        assertThat(map().policies()).containsOnlyKeys("archive", "replica-1", "replica-2");
        assertThat(group.ask(new BucketQuery.GetBucket("none")).bucket().policy())
                .isEmpty();
        assertThat(group.ask(new BucketQuery.GetDefaultPolicies()))
                .isEqualTo(new DefaultPoliciesReply("replica-2", Map.of(ANN, "archive")));
    }

    @Test
    void anUnknownPolicyChangesNothing() throws RefusedException {
        ClusterMap before = map();
        for (String name : List.of("nope", "ec-21+2", "EC-4+2")) {
            assertThat(TestGroup.refusal(() -> bucket("b", ANN, name))).isEqualTo(Refusal.NO_SUCH_POLICY);
            assertThat(TestGroup.refusal(() -> group.execute(new SetDefaultPolicy(null, name))))
                    .isEqualTo(Refusal.NO_SUCH_POLICY);
            assertThat(TestGroup.refusal(() -> group.execute(new DeletePolicy(name))))
                    .isEqualTo(Refusal.NO_SUCH_POLICY);
        }
        assertThat(TestGroup.refusal(
                        () -> group.execute(new SetDefaultPolicy(new AccountId("000000000009"), "replica-2"))))
                .isEqualTo(Refusal.NO_SUCH_ACCOUNT);
        assertThat(TestGroup.refusal(() -> group.ask(new BucketQuery.GetBucket("b"))))
                .isEqualTo(Refusal.NO_SUCH_BUCKET);
        assertThat(map()).isEqualTo(before);
    }

    @Test
    void aPolicyIsDeletedOnlyWhenNothingNamesIt() throws RefusedException {
        group.execute(new SetDefaultPolicy(null, "archive"));
        group.execute(new SetDefaultPolicy(BOB, "archive"));
        Bucket unfinished = bucket("b", ANN, "");
        assertInUse("it is the default of the cluster");
        group.execute(new SetDefaultPolicy(null, ""));
        group.execute(new AccountCommand.SetAccountEnabled(BOB, false));
        assertInUse("it is the default of account bob");
        group.execute(new AccountCommand.DeleteAccount(BOB));
        assertInUse("bucket b has it");
        group.execute(new BucketCommand.BeginBucketDeletion(unfinished.id()));
        assertInUse("bucket b has it");
        group.execute(new BucketCommand.FinishBucketDeletion(unfinished.id()));

        group.execute(new DeletePolicy("archive"));
        assertThat(TestGroup.refusal(() -> bucket("late", ANN, "archive"))).isEqualTo(Refusal.NO_SUCH_POLICY);
    }

    @Test
    void anInterruptedCreationGoesOnWithThePolicyThatIsAskedForNow() throws RefusedException {
        Bucket first = bucket("b", ANN, "replica-1");
        assertThat(bucket("b", ANN, "archive")).isEqualTo(first.withPolicy("archive"));
        group.execute(new BucketCommand.ActivateBucket(first.id()));
        assertThat(TestGroup.refusal(() -> bucket("b", ANN, "replica-2"))).isEqualTo(Refusal.BUCKET_OWNED_BY_YOU);
        assertThat(group.ask(new BucketQuery.GetBucket("b")).bucket().policy()).isEqualTo("archive");
        assertThat(map().policies()).doesNotContainKey("replica-2");
    }

    @Test
    void definedPoliciesAreBoundedAndBuiltInOnesDoNotCount() throws RefusedException {
        bucket("b", ANN, "replica-1");
        for (int i = 1; i < StateLimits.MAX_POLICIES; i++) {
            group.execute(new CreatePolicy(policy("p" + i, "ec-4+2")));
        }
        assertThat(TestGroup.refusal(() -> group.execute(new CreatePolicy(policy("more", "ec-4+2")))))
                .isEqualTo(Refusal.INVALID_ARGUMENT);
        group.execute(new CreatePolicy(ARCHIVE));
    }
}
