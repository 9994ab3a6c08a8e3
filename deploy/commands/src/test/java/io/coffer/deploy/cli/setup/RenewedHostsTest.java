package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.recovery.DiskSeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts return from a renewal of the secrets that has left them out, and a recovery works during and after a renewal. */
@Tag(Suite.UPGRADE)
final class RenewedHostsTest extends RecoveryHosts {
    private static final List<String> ROLES = List.of("metaserver", "gateway", "dataserver");

    @Test
    void aHostThatWasLeftOutReturnsAsTheSameNodesWithALineOrAToken() throws Exception {
        found();
        store("before");
        List<String> nodes = ask("node", "list").findValuesAsString("nodeId");
        assertThat(nodes).hasSize(9);
        String formerLine = newLine();
        FakeHost third = hosts.get(2);
        renew("store-1,store-2");
        assertThat(hosts.get(1).join("--yes", formerLine).exitCode()).isOne();

        third.write("var/lib/coffer/gateway/keys/renewal.node", "of an earlier attempt");
        assertThat(succeed(third.join("--yes", newLine())).out()).contains("without this host", "former metadata stay");
        assertThat(third.root.resolve("var/lib/coffer/gateway/keys/renewal.node"))
                .doesNotExist();
        hasTheSecretsOfTheFirst(third);
        awaitWhole(6);

        // The second host restarts with the token of its first join, and the third with a new one.
        renew("store-1,store-2");
        third.close();
        String token = succeed(hosts.getFirst().admin("token", "create", "--role", "metaserver", "--bare"))
                .out();
        third.write("etc/coffer/node.token", token);
        third.start();
        eventually(() -> hasTheSecretsOfTheFirst(third));
        awaitWhole(6);
        hosts.get(1).close();
        hosts.get(1).start();
        awaitWhole(6);
        assertThat(ask("node", "list").findValuesAsString("nodeId")).containsExactlyInAnyOrderElementsOf(nodes);
    }

    @Test
    void theFormerKeyNeverSetsTheClusterBackAndTheNewOneRecoversIt() throws Exception {
        found();
        awaitBackup();
        String formerKey = keyFile;
        FakeHost leftOut = hosts.get(2);
        renew("store-1,store-2");
        X509Certificate renewed = authorityOf(hosts.getFirst(), "metaserver");
        assertThat(leftOut.recover("--yes", "--key-file", formerKey).err()).contains("needs no recovery");

        hosts.forEach(FakeHost::close);
        reinstall(0, 1);
        assertThat(hosts.getFirst().recover("--yes", "--key-file", formerKey).err())
                .contains("does not open");
        assertThat(attempt(leftOut, hosts.subList(0, 2), "--yes", "--key-file", formerKey)
                        .err())
                .contains("this recovery key does not open", "--skip-later-backup");
        assertThat(attempt(leftOut, List.of(), "--yes").err()).contains("needs --key-file", "--skip-later-backup");

        String report = recover(hosts.getFirst(), hosts.subList(1, 3));
        assertThat(report)
                .contains("coffer admin secrets renew --trust store-1,store-2,store-3")
                .doesNotContain("work again");
        awaitWhole(6);
        assertThat(authorityOf(hosts.getFirst(), "metaserver")).isEqualTo(renewed);
        hosts.forEach(this::hasTheSecretsOfTheFirst);
        // The first backup under the new key is taken before the last steps of the renewal.
        assertThat(ask("secrets", "status").path("renewed").asString().isEmpty())
                .isEqualTo(report.contains("had not finished in this state"));
    }

    @Test
    void anOutsideBackupFromBeforeARenewalRecoversSurvivingHosts() throws Exception {
        found();
        store("before");
        String outside = directory.resolve("outside").toString();
        succeed(hosts.getFirst().admin("backup", "create", outside, "--unencrypted"));
        List<String> formerRoot = List.of(accessKey, secretKey);
        renew("store-1,store-2,store-3");
        assertThat(hosts.getFirst()
                        .admin("backup", "create", outside, "--unencrypted")
                        .err())
                .contains("a new location and a new passphrase");

        // Only the seeds and the third host's certificates are left of the renewal.
        hosts.forEach(FakeHost::close);
        reinstall(0, 1);
        RealFileSystem.at(hosts.get(2).root).deleteRecursively("var/lib/coffer/metaserver/meta");
        for (FakeHost host : hosts) {
            for (int number = 1; number <= 2; number++) {
                RealFileSystem disk = RealFileSystem.at(disk(host, number));
                disk.deleteRecursively("backup/" + DiskSeeds.read(disk).lastKey() + "/backups");
            }
        }
        assertThat(recover(hosts.getFirst(), hosts.subList(1, 3), "--yes", "--key-file", keyFile, "--from", outside))
                .contains("work again");
        accessKey = formerRoot.get(0);
        secretKey = formerRoot.get(1);
        awaitWhole(6);
        hosts.forEach(this::hasTheSecretsOfTheFirst);
        assertThat(JoinLine.parse(newLine()).token().isFrom(authorityOf(hosts.get(2), "gateway")))
                .isTrue();
    }

    @Test
    void theFormerKeyRecoversTheStateBeforeThePauseAndAPersonCanRenewAtOnce() throws Exception {
        found();
        awaitBackup();
        hosts.forEach(FakeHost::close);
        // The third host has stopped with the new cluster key, and before the new recovery key.
        ClusterKey former = keyOf(hosts.get(2), "metaserver");
        ClusterKey shared = former.with(ClusterKey.make(new SecureRandom()));
        for (String role : List.of("metaserver", "gateway")) {
            shared.save(keys(hosts.get(2), role));
            keys(hosts.get(2), role).replace("renewal.node", new byte[1]);
        }
        reinstall(0, 1);

        assertThat(recover(hosts.getFirst(), hosts.subList(1, 3)))
                .contains("Taking the backup on")
                .doesNotContain("the metaserver store-3");
        awaitWhole(6);
        assertThat(keyOf(hosts.get(2), "gateway")).isEqualTo(former);

        hosts.forEach(FakeHost::close);
        FakeHost first = hosts.getFirst();
        first.answersFromFile = false;
        first.replies.addAll(List.of("y", "y", "y"));
        assertThat(recover(first, hosts.subList(1, 3), "--key-file", keyFile))
                .as("the renewal shows its plan, and has no terminal to confirm it")
                .contains("Waiting for the hosts to start", "confirm with --yes", "not renewed yet");
        assertThat(first.questions.getLast()).contains("Run it now?");
    }

    private void renew(String trusted) throws Exception {
        FakeHost first = hosts.getFirst();
        succeed(first.admin("secrets", "renew", "--trust", trusted, "--yes"));
        Path saved;
        try (Stream<Path> files = Files.list(first.root)) {
            saved = files.filter(file -> file.getFileName().toString().startsWith("coffer-secrets-"))
                    .findFirst()
                    .orElseThrow();
        }
        List<String> lines = Files.readAllLines(saved);
        accessKey = field(lines, "access-key: ");
        secretKey = field(lines, "secret-key: ");
        keyFile = Files.move(saved, directory.resolve(saved.getFileName())).toString();
        assertThat(DiskSeeds.open(
                        List.of(DiskSeeds.read(RealFileSystem.at(disk(first, 1)))),
                        RecoveryKey.parse(Files.readString(Path.of(keyFile)))))
                .isPresent();
    }

    private static String field(List<String> lines, String label) {
        return lines.stream()
                .filter(line -> line.startsWith(label))
                .findFirst()
                .orElseThrow()
                .substring(label.length());
    }

    private void reinstall(int... positions) throws IOException {
        for (int at : positions) {
            FakeHost former = hosts.get(at);
            hosts.set(at, reinstalled(former, disk(former, 1), disk(former, 2)));
        }
    }

    private void hasTheSecretsOfTheFirst(FakeHost host) {
        try {
            for (String role : ROLES) {
                assertThat(authorityOf(host, role)).isEqualTo(authorityOf(hosts.getFirst(), "metaserver"));
            }
            assertThat(keyOf(host, "gateway")).isEqualTo(keyOf(hosts.getFirst(), "metaserver"));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static X509Certificate authorityOf(FakeHost host, String role) throws IOException {
        return NodeIdentity.load(keys(host, role)).orElseThrow().authority();
    }

    private static ClusterKey keyOf(FakeHost host, String role) throws IOException {
        return ClusterKey.load(keys(host, role)).orElseThrow();
    }

    private static RealFileSystem keys(FakeHost host, String role) {
        return RealFileSystem.at(host.root.resolve("var/lib/coffer/" + role + "/keys"));
    }
}
