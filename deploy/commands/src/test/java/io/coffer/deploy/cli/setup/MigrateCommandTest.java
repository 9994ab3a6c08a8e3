package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.id.GroupId;
import io.coffer.deploy.migration.MigrationPlan;
import io.coffer.deploy.single.OlderStore;
import io.coffer.deploy.single.StoreMigration;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MigrateCommandTest {
    @TempDir
    private Path temp;

    private FakeHost host;
    private List<String> store;

    @BeforeEach
    void makeOlderStore() throws Exception {
        host = new FakeHost(temp, "store-1");
        store = OlderStore.in(temp.resolve("store"));
    }

    @AfterEach
    void closeHost() throws Exception {
        host.close();
    }

    @Test
    void thePlanIsShownAndOnlyAYesCarriesItOut() throws Exception {
        FakeHost.Run unattended = host.migrate(store.getFirst());
        assertThat(unattended.out()).contains("from 1 to 8", "cannot be undone");
        assertThat(unattended.err()).contains("nothing was changed: add --yes");
        host.replies.addAll(List.of("", "y"));
        assertThat(host.migrate(store.getFirst()).exitCode()).isOne();
        assertThat(isDue()).isTrue();

        FakeHost.Run agreed = host.migrate(store.getFirst());

        assertThat(agreed.out()).contains("The store is migrated", "coffer admin upgrade finish");
        assertThat(agreed.exitCode()).isZero();
        assertThat(isDue()).isFalse();
        assertThat(host.migrate(store.getFirst(), "--json").out()).contains("\"changed\":false");
    }

    /** The defaults name only one directory of a single node, which must not be migrated without the others. */
    @Test
    void withoutDirectoriesOnlyAMetaserverIsTaken() throws Exception {
        host.write("etc/coffer/admin.properties", "key-directory=" + store.getFirst());

        FakeHost.Run refused = host.migrate("--yes");

        assertThat(refused.err()).contains("name the directories");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(isDue()).isTrue();
    }

    @Test
    void rootLeavesNoFilesInTheStoreOfAnotherUser() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a file away");
        Files.setOwner(
                temp.resolve("store/meta/identity"),
                FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));

        Path file = Files.writeString(temp.resolve("server.yaml"), "directories: [elsewhere]");

        FakeHost.Run refused = host.migrate(store.getFirst(), "--yes", "--accept-older-metadata", "--config=" + file);

        assertThat(refused.err())
                .contains("runuser -u nobody -- coffer migrate " + store.getFirst() + " --config " + file
                        + " --accept-older-metadata");
        assertThat(isDue()).isTrue();
    }

    @Test
    void theDocumentNamesEveryGroupThatWasLeftOut() {
        StringWriter out = new StringWriter();
        Dialogue dialogue = new Dialogue(new PrintWriter(out), true, Optional.empty());

        MigrateCommand.reportPending(dialogue, new GroupId(2));
        MigrateCommand.reportPending(dialogue, new GroupId(5));
        dialogue.end();

        assertThat(out.toString()).isEqualToIgnoringNewLines("{\"changed\":false,\"pendingGroups\":[2,5]}");
    }

    private boolean isDue() throws Exception {
        return StoreMigration.stored(store).map(MigrationPlan::isDue).orElseThrow();
    }
}
