package io.coffer.deploy.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupListing;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.restore.RestoreProgress;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RestoreSourceTest {
    private static final Instant NOW = Instant.parse("2026-12-21T00:00:00Z");

    /** Lists a backup for each age in minutes, which is also its id. */
    private static BackupListing aged(int... minutes) {
        return new BackupListing(
                IntStream.of(minutes)
                        .mapToObj(age -> new BackupSummary(
                                Integer.toString(age),
                                NOW.minus(Duration.ofMinutes(age)),
                                new ClusterId(new UUID(1, 1)),
                                new ClusterPoint("1", 1, new TreeMap<>()),
                                0,
                                0,
                                0))
                        .toList(),
                new TreeMap<>());
    }

    @Test
    void aBackupThatIsDatedInTheFutureIsNotTakenForTheNewest() {
        assertThatThrownBy(() -> RestoreSource.newest(aged(-600, 1), NOW))
                .hasMessageContainingAll("-600", "future", "--backup");
    }

    @Test
    void aRestoredTrustPolicyLosesItsGrantsToDeletedUsers(@TempDir Path temp) throws Exception {
        AccountId lab = new AccountId("555555555555");
        String trust = """
                {"Statement":{"Effect":"Allow","Action":"sts:AssumeRole",
                "Principal":{"AWS":["arn:aws:iam::%1$s:user/gone","arn:aws:iam::%1$s:user/ann"]}}}
                """.formatted(lab);
        try (RestoredMetadata states = RestoredMetadata.open(
                Map.of(GroupId.SYSTEM, temp.resolve("0").toString()),
                temp.resolve("scratch").toString(),
                temp.resolve("listings").toString(),
                new RestoreProgress(_ -> {}, WallClock.SYSTEM))) {
            states.apply(new AccountCommand.CreateAccount(lab, "5".repeat(64), "lab", "", false));
            states.apply(new IdentityCommand.PutEntity(
                    new User(new EntityInfo("AIDA1", lab, "ann", "/", "", Map.of(), 1, 1, 0))));
            states.apply(new IdentityCommand.PutEntity(
                    new Role(new EntityInfo("AROA1", lab, "backup", "/", "", Map.of(), 1, 1, 0), trust)));

            RestoreSource.endUnheldGrants(states);

            Role role = (Role) states.ask(new IdentityQuery.GetEntities(List.of("AROA1")))
                    .entities()
                    .getFirst();
            assertThat(role.trustPolicy()).contains("user/gone#AIDA0", "user/ann\"");
        }
    }

    @Test
    void clocksMayDifferALittleAndTheOnlyBackupIsTheNewest() throws Exception {
        assertThat(RestoreSource.newest(aged(-1, 60), NOW)).isEqualTo("-1");
        assertThat(RestoreSource.newest(aged(-600), NOW)).isEqualTo("-600");
    }
}
