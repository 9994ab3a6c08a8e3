package io.coffer.metaserver.state.bucket;

import static io.coffer.metaserver.machine.TestGroup.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cases that only direct commands can reach; {@code TenantNamesIT} tests the others through gateways. */
final class BucketNameRulesTest {
    private static final AccountId ANN = new AccountId("000000000001");

    private TestGroup group;

    @BeforeEach
    void open(@TempDir(factory = MemoryTempDirFactory.class) Path directory) throws RefusedException {
        group = TestGroup.system(directory);
        group.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_2));
        group.execute(new AccountCommand.CreateAccount(ANN, "a", "ann", "", false));
        group.execute(new IdentityCommand.PutTenant(new Tenant("campus", "", true, 0), true));
        group.execute(new IdentityCommand.SetAccountTenant(ANN, "campus"));
    }

    @AfterEach
    void close() {
        group.close();
    }

    private Bucket create(String qualifiedName, boolean anyCase) throws RefusedException {
        BucketName name = BucketName.parse(qualifiedName);
        return group.execute(new BucketCommand.CreateBucket(
                        name.name(), name.folded(), ANN, "r", "", BucketSettings.UNSET, name.tenant(), anyCase))
                .bucket();
    }

    @Test
    void howABucketIsFoundIsStoredWithIt() throws RefusedException {
        create("Photos", true);
        create("campus:videos", false);
        group.restart();
        assertThat(group.ask(new BucketQuery.GetBucket("photos")).bucket().isNamed("PHOTOS"))
                .isTrue();
        assertThat(group.ask(new BucketQuery.GetBucket("videos campus"))
                        .bucket()
                        .qualifiedName())
                .isEqualTo("campus:videos");
    }

    @Test
    void aGatewayThatHasNotHeardOfAMoveCreatesNothingInTheOldTenant() throws RefusedException {
        group.execute(new IdentityCommand.SetAccountTenant(ANN, ""));
        assertThat(refusal(() -> create("campus:videos", false))).isEqualTo(Refusal.INVALID_ARGUMENT);
    }

    @Test
    void anInterruptedCreationIsFinishedWhereItBeganAfterTheSwitchHasChanged() throws RefusedException {
        assertThat(create("campus:videos", false)).isEqualTo(create("videos", false));
        assertThat(create("photos", false)).isEqualTo(create("campus:photos", false));
    }
}
