package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.Reachability;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.recovery.DiskSeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts from {@code coffer setup} lose their system disks, and {@code coffer recover} and {@code coffer join} bring their cluster back. */
@Tag(Suite.UPGRADE)
final class RecoverCommandTest extends RecoveryHosts {
    @Test
    @Tag(Suite.CI)
    void theDataDisksAloneBringTheClusterBackInOtherHosts() throws Exception {
        found();
        assertThat(hosts.get(1).recover("--yes", "--key-file", keyFile).err()).contains("needs no recovery");
        awaitBackup();

        List<FakeHost> former = List.copyOf(hosts);
        stopHostByHostUnderWrites();
        hosts.set(0, reinstalled(former.get(0), disk(former.get(2), 2), disk(former.get(1), 1)));
        hosts.set(1, reinstalled(former.get(1), disk(former.get(0), 1), disk(former.get(2), 1)));
        hosts.set(2, reinstalled(former.get(2), disk(former.get(1), 2)));

        Path wrong = Files.writeString(
                directory.resolve("wrong.key"),
                RecoveryKey.make(new SecureRandom()).text());
        assertThat(hosts.get(2).recover("--yes", "--key-file", wrong.toString()).err())
                .contains("does not open");
        assertThat(hosts.get(2).recover("--yes").err()).contains("--key-file");
        assertThat(hosts.get(2).configuration().keySet()).noneMatch(file -> file.endsWith("node.yaml"));

        String report = recover(hosts.get(2), List.of(hosts.get(0), hosts.get(1)));
        assertThat(report)
                .contains(
                        "locks.longest-retention: 400", "Taking the backup on store-", "Nothing of the backup is lost");
        hosts.forEach(host -> assertThat(host.commands).noneMatch(line -> line.startsWith("mkfs")));
        assertThat(hosts.getFirst().root.resolve("etc/coffer/node.yaml"))
                .content()
                .contains("longest-retention: \"400");
        awaitWhole(5);
        assertThat(ask("recovery-key", "confirm", "--key-file", keyFile)).isNotNull();
    }

    /** The last host goes on acknowledging until the second one's metaserver has closed, after which no cut can be made. */
    private void stopHostByHostUnderWrites() throws Exception {
        AtomicInteger acknowledged = new AtomicInteger();
        Future<?> writes = writeUntilStopped(hosts.getLast(), acknowledged);
        for (FakeHost host : hosts.subList(0, 2)) {
            int before = acknowledged.get();
            eventually(() -> assertThat(acknowledged.get()).isGreaterThan(before + 10));
            host.close();
        }
        hosts.getLast().close();
        writes.get();
    }

    @Test
    void hostsThatStopAtOnceUnderWritesLoseNone() throws Exception {
        found();
        awaitBackup();
        AtomicInteger acknowledged = new AtomicInteger();
        List<Future<?>> work = new ArrayList<>();
        hosts.forEach(host -> work.add(writeUntilStopped(host, acknowledged)));
        eventually(() -> assertThat(acknowledged.get()).isGreaterThan(100));
        hosts.forEach(host -> work.add(background.submit(host::close)));
        for (Future<?> one : work) {
            one.get();
        }
        reinstallAll();

        assertThat(recover(hosts.get(1), List.of(hosts.get(0), hosts.get(2)))).contains("Taking the backup on store-");
        awaitWhole(6);
    }

    @Test
    void aNamedBackupSetsTheClusterBackDespiteItsMetaserversAndDisks() throws Exception {
        found();
        String outside = directory.resolve("outside").toString();
        String id = ask("backup", "create", outside, "--unencrypted")
                .findValuesAsString("id")
                .getFirst();
        store("later");
        succeed(hosts.getFirst().admin("backup", "create", outside, "--unencrypted"));
        FakeHost first = hosts.getFirst();
        assertThat(first.recover("--yes", "--backup", id).err()).contains("--from");
        assertThat(first.recover("--yes", "--from", outside, "--backup", "20200101t000000-00000000")
                        .err())
                .contains("there is no readable backup");
        assertThat(first.recover("--yes", "--from", outside, "--backup", id).err())
                .contains("stop every host first");
        hosts.forEach(FakeHost::close);

        assertThat(recover(first, hosts.subList(1, 3), "--yes", "--from", outside, "--backup", id + " "))
                .contains("goes back to the backup " + id, "Reading backup " + id);
        requireGone("later");
        awaitWhole(6);
    }

    @Test
    void aSurvivingMetaserverOnAnotherHostGivesTheLastWritesAndAnInterruptionCostsNothing() throws Exception {
        found();
        awaitBackup();
        store("last");
        hosts.get(1).close();
        hosts.get(2).close();
        for (int i = 1; i <= 2; i++) {
            hosts.set(i, reinstalled(hosts.get(i), disk(hosts.get(i), 1), disk(hosts.get(i), 2)));
        }
        erase(BackupLog.LOG);

        Path lineFile = directory.resolve("first.line");
        FakeHost declining = hosts.get(1);
        declining.replies.addAll(List.of("y", "n"));
        Future<FakeHost.Run> declined =
                background.submit(() -> declining.recover("--key-file", keyFile, "--line-file", lineFile.toString()));
        eventually(() -> assertThat(Files.exists(lineFile) || declined.isDone()).isTrue());
        succeed(hosts.get(2).join("--yes", "--line-file", lineFile.toString()));
        assertThat(succeed(hosts.get(0).join("--yes", "--line-file", lineFile.toString()))
                        .out())
                .contains("as one of its sources");
        assertThat(declined.get().err()).contains("not confirmed");

        assertThat(recover(hosts.get(1), List.of())).contains("Taking the metaserver store-1-metaserver");
        awaitWhole(6);
    }

    @Test
    void aReinstalledHostGetsItsNameAndDisksBackAndALateSurvivorItsMetaserver() throws Exception {
        found();
        FakeHost lost = hosts.get(2);
        lost.close();
        eventually(() -> assertThat(
                        ask("host", "show", "store-3").at("/host/state").asString())
                .isEqualTo("DOWN"));
        List<String> disks = ask("disk", "list").findValuesAsString("diskId");
        hosts.set(2, reinstalled(lost, disk(lost, 2), disk(lost, 1)));
        assertThat(succeed(hosts.get(2).join("--yes", newLine())).out()).contains("adopt", "locks.longest-retention");
        awaitWhole(6);
        assertThat(ask("disk", "list").findValuesAsString("diskId"))
                .hasSize(6)
                .containsExactlyInAnyOrderElementsOf(disks);

        // Two hosts are off, and the third recovers from its own metaserver. They return with their former ones.
        awaitBackup();
        hosts.get(1).close();
        hosts.get(2).close();
        Path lineFile = directory.resolve("line");
        Future<FakeHost.Run> recovery = background.submit(() -> hosts.get(0)
                .recover("--yes", "--key-file", keyFile, "--wait", "20s", "--line-file", lineFile.toString()));
        eventually(() -> assertThat(Files.exists(lineFile) || recovery.isDone()).isTrue());
        succeed(hosts.get(1).join("--yes", "--line-file", lineFile.toString()));
        assertThat(succeed(recovery.get()).out()).contains("2 of 3 hosts");
        assertThat(succeed(hosts.get(2).join("--yes", "--line-file", lineFile.toString()))
                        .out())
                .contains("lost track");
        awaitWhole(6);
    }

    @Test
    void aSurvivorAndAnOutsideBackupNeedNoRecoveryKey() throws Exception {
        found();
        for (int i = 1; i <= 2; i++) {
            hosts.get(i).close();
            hosts.set(i, reinstalled(hosts.get(i), disk(hosts.get(i), 1), disk(hosts.get(i), 2)));
        }
        FakeHost founder = hosts.getFirst();
        founder.replies.addAll(List.of("y", "n"));
        FakeHost.Run declined = founder.recover("--wait", "1s");
        assertThat(declined.err()).contains("not confirmed");
        assertThat(declined.out()).contains("is put back");
        assertThat(founder.root.resolve("var/lib/coffer/metaserver/keys/node.pem"))
                .exists();
        assertThat(recover(hosts.get(0), hosts.subList(1, 3), "--yes"))
                .contains("Taking the metaserver store-1-metaserver");
        awaitWhole(6);

        String outside = directory.resolve("outside").toString();
        succeed(hosts.getFirst().admin("backup", "create", outside, "--unencrypted"));
        hosts.forEach(FakeHost::close);
        for (int i = 0; i <= 2; i++) {
            hosts.set(i, reinstalled(hosts.get(i), disk(hosts.get(i), 1), disk(hosts.get(i), 2)));
            for (int number = 1; number <= 2; number++) {
                RealFileSystem.at(disk(hosts.get(i), number)).deleteRecursively("backup");
            }
        }
        assertThat(hosts.get(1).recover("--yes", "--key-file", keyFile).err()).contains("--from");
        assertThat(recover(hosts.get(1), List.of(hosts.get(0), hosts.get(2)), "--yes", "--from", outside))
                .contains(outside);
        awaitWhole(6);
    }

    @Test
    void formerMetaserversGetNoHostThatHasJoinedUnlessTheRecoveryIsDeclined() throws Exception {
        found();
        FakeHost fourth = machine("store-4");
        fourth.mounted("A", "disks/1");
        succeed(fourth.join("--yes", "--roles", "gateway,dataserver", newLine()));
        hosts.add(fourth);
        awaitWhole(7);
        RecoveryKey key = RecoveryKey.parse(Files.readString(Path.of(keyFile)));
        FakeHost first = hosts.getFirst();
        eventually(() -> assertThat(DiskSeeds.open(List.of(DiskSeeds.read(RealFileSystem.at(disk(first, 1)))), key))
                .hasValueSatisfying(seed -> assertThat(seed.map().disks()).hasSize(7)));
        List<FakeHost> majority = hosts.subList(1, 3);

        majority.forEach(FakeHost::close);
        first.replies.addAll(List.of("y", "n"));
        assertThat(attempt(first, List.of(fourth), "--key-file", keyFile, "--wait", "20s")
                        .err())
                .contains("not confirmed");
        hosts.subList(0, 3).forEach(FakeHost::start);
        eventually(() -> succeed(fourth.join("--yes", newLine())));
        awaitWhole(7);

        // The recovery is complete, but the former majority starts before its metaserver.
        majority.forEach(FakeHost::close);
        first.failing = line -> line.startsWith("systemctl restart");
        assertThat(attempt(first, List.of(fourth), "--yes", "--key-file", keyFile, "--wait", "20s")
                        .out())
                .contains("The metadata are recovered", "Keep clients away")
                .doesNotContain("The line has not run");
        majority.forEach(FakeHost::start);
        eventually(() -> assertThat(succeed(majority.getFirst().admin("host", "show", "store-4", "--json"))
                        .json()
                        .at("/host/state")
                        .asString())
                .isEqualTo("DOWN"));
        assertThat(fourth.root.resolve("var/lib/coffer/dataserver/awaits-recovery"))
                .exists();

        first.start();
        eventually(() ->
                assertThat(ask("host", "show", "store-4").at("/host/roles")).hasSize(2));
        for (FakeHost late : majority) {
            eventually(() -> assertThat(Reachability.problems(List.of(HostPlan.loopback(late.ports.get("rpc"))))
                            .join())
                    .as("the former metaserver ends by itself")
                    .isNotEmpty());
            succeed(late.join("--yes", "--line-file", directory.resolve("line").toString()));
        }
        awaitWhole(7);
    }

    @Test
    void aDiskThatTakesNoWriteIsLeftOutAndLateHostsGetTheirSettingsAtOnce() throws Exception {
        found();
        awaitBackup();
        List<FakeHost> former = List.copyOf(hosts);
        former.forEach(FakeHost::close);
        hosts.set(0, reinstalled(former.get(0), disk(former.get(0), 1), disk(former.get(1), 2)));
        hosts.set(1, reinstalled(former.get(1), disk(former.get(1), 1), disk(former.get(0), 2)));
        hosts.set(2, reinstalled(former.get(2), disk(former.get(2), 1), disk(former.get(2), 2)));
        // The backup does not need this one of the two disks.
        int spare = hasCopy(disk(hosts.get(1), 1)) ? 2 : 1;
        Files.createDirectory(disk(hosts.get(1), spare).resolve("identity.tmp"));

        assertThat(recover(hosts.get(0), List.of(hosts.get(1)), "--yes", "--key-file", keyFile, "--wait", "15s"))
                .contains("2 of 3 hosts and 3 of 6 disks");

        assertThat(ask("host", "show", "store-3").at("/host/state").asString()).isEqualTo("DOWN");
        assertThat(hosts.get(0)
                        .recover("--yes", "--key-file", keyFile, "--dry-run")
                        .err())
                .contains("needs no recovery");
        String line = Files.readString(directory.resolve("line"));
        succeed(hosts.get(2).join("--yes", line));
        FakeHost gateway = machine("store-4");
        eventually(() -> succeed(gateway.join("--yes", "--roles", "gateway", line)));
        assertThat(gateway.root.resolve("etc/coffer/node.yaml")).content().contains("longest-retention: \"400");
        eventually(() -> check(gateway));
    }

    private static boolean hasCopy(Path disk) throws IOException {
        return Files.exists(
                disk.resolve("backup/" + DiskSeeds.read(RealFileSystem.at(disk)).lastKey() + "/repository"));
    }

    @Test
    void aLaterBackupThatTheKeyDoesNotOpenIsSkippedOnlyOnRequest() throws Exception {
        found();
        awaitBackup();
        hosts.forEach(FakeHost::close);
        reinstallAll();
        Path later = Files.createDirectory(disk(hosts.get(2), 1).resolve("backup/" + System.currentTimeMillis()));
        Files.writeString(later.resolve(Seed.NAME), "sealed under another key");

        FakeHost.Run refused = attempt(hosts.getFirst(), hosts.subList(1, 3), "--yes", "--key-file", keyFile);
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("this recovery key does not open", "--skip-later-backup");

        assertThat(recover(hosts.getFirst(), List.of(), "--yes", "--key-file", keyFile, "--skip-later-backup"))
                .contains("WARNING: The disks have a later backup");
        awaitWhole(6);
    }

    @Test
    void anUnexpectedFailurePutsTheSurvivingMetaserverBack() throws Exception {
        found();
        awaitBackup();
        FakeHost first = hosts.getFirst();
        hosts.subList(1, 3).forEach(FakeHost::close);
        first.replies.add("y");
        first.onQuestion = () -> {
            if (first.replies.isEmpty()) {
                throw new IllegalStateException("a fault before the installation");
            }
        };

        FakeHost.Run failed = attempt(first, List.of(), "--key-file", keyFile, "--wait", "1s");

        assertThat(failed.err()).contains("a fault before the installation");
        assertThat(failed.out()).contains("put back as it was");
        hosts.forEach(FakeHost::start);
        awaitWhole(6);
    }
}
