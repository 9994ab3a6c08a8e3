package io.coffer.deploy.single;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two directories with all kinds of keys; the metadata of the first are in use. */
final class StoreKeysTest {
    private final SecureRandom random = new SecureRandom();
    private final ClusterKey key = ClusterKey.make(random);
    private final KeyChecks checks = new KeyChecks(List.of(sealed("ROOT", key)));

    private boolean shared;
    private String neededVersion = "";

    @TempDir
    private Path temp;

    private AccessKey sealed(String name, ClusterKey with) {
        return new AccessKey(
                name,
                new AccountId("000000000001"),
                with.sealer(random).seal(name, "a-secret".getBytes(UTF_8)),
                "",
                true,
                0);
    }

    private StoreDirectory directory(String name) throws StartException {
        return StoreDirectory.at(temp.resolve(name).toString());
    }

    private StoreKeys.Start look(List<StoreDirectory> others) throws Exception {
        return new StoreKeys.Start(
                directory("a"),
                others,
                FoundKeys.in(List.of(directory("a"), directory("b")), Optional.empty()),
                "configured"::equals,
                neededVersion);
    }

    private StoreKeys start(KeyChecks with) throws Exception {
        return arrange(StoreKeys.choose(look(List.of(directory("b"))), Optional.empty(), with));
    }

    /** Stores the cluster key as if each directory were on a drive of its own, and has the holder's other files follow. */
    private StoreKeys arrange(StoreKeys keys) throws Exception {
        List<KeyShares.Place> places = new ArrayList<>();
        for (String name : List.of("a", "b")) {
            places.add(new KeyShares.Place(
                    name, directory(name).inside(StoreDirectory.KEYS), Set.of(name), false, PendingCalls.Action::run));
        }
        new KeyShares(keys.clusterKey(), 0, false, random)
                .arrange(
                        places, Optional.empty(), (_, _) -> Optional.of("whole").filter(_ -> !shared), _ -> {});
        keys.follow(shared, Optional.of(RealFileSystem.at(temp.resolve("system"))));
        keys.repair();
        return keys;
    }

    @BeforeEach
    void fill() throws Exception {
        FileSystem files = directory("a").inside(StoreDirectory.KEYS);
        directory("a").write(new StoreDirectory.Identity(new ClusterId(new UUID(1, 1)), new NodeId(new UUID(2, 2))));
        key.save(files);
        new RootCredentials("ROOT", "a-secret", false).save(files);
        TlsIdentity.loadOrMake(files, List.of("localhost"), Instant.now());
        start(checks).copyTo(directory("b"));
    }

    private static void flip(Path file, int at) throws IOException {
        byte[] content = Files.readAllBytes(file);
        content[at] ^= 1;
        Files.write(file, content);
    }

    @ParameterizedTest
    @CsvSource({"cluster.key, 0", "root, 0", "root, 13", "root, 32", "key.pem, 85", "certificate.pem, 60"})
    void aDamagedFileIsReplacedAndReachesNeitherCopiesNorBackups(String name, int at) throws Exception {
        Path inUse = temp.resolve("a/keys").resolve(name);
        Path copy = temp.resolve("b/keys").resolve(name);
        byte[] intact = Files.readAllBytes(inUse);

        flip(inUse, at);
        StoreKeys keys = start(checks);
        assertThat(inUse).as("after a start").hasBinaryContent(intact);

        flip(inUse, at);
        keys.copyTo(directory("b"));
        assertThat(copy).hasBinaryContent(intact);
        assertThat(keys.belongings())
                .containsEntry("keys/" + name, intact)
                .containsOnlyKeys("store", "keys/cluster.key", "keys/root", "keys/key.pem", "keys/certificate.pem");
        arrange(keys);
        assertThat(inUse).hasBinaryContent(intact);

        flip(copy, at);
        start(checks).copyTo(directory("b"));
        assertThat(inUse).hasBinaryContent(intact);
        assertThat(copy).hasBinaryContent(intact);
    }

    @Test
    void aCertificateWithADamagedNameIsNotTakenForOneOfAnAuthority() throws Exception {
        List<String> lines = Files.readAllLines(temp.resolve("a/keys/certificate.pem"));
        byte[] encoded = Base64.getDecoder().decode(String.join("", lines.subList(1, lines.size() - 1)));
        encoded[new String(encoded, ISO_8859_1).indexOf("localhost")] ^= 1;
        String damaged =
                String.join("\n", lines.getFirst(), Base64.getMimeEncoder().encodeToString(encoded), lines.getLast());
        assertThat(TlsIdentity.isIntact(damaged.getBytes(UTF_8), Files.readAllBytes(temp.resolve("a/keys/key.pem"))))
                .isFalse();
    }

    @Test
    void aRenewedCertificateIsCopied() throws Exception {
        Path file = temp.resolve("a/keys/certificate.pem");
        Files.delete(file);
        StoreKeys keys = start(checks);
        assertThat(file).doesNotExist();
        TlsIdentity.loadOrMake(keys.files(), List.of("other"), Instant.now());
        byte[] renewed = Files.readAllBytes(file);
        keys.repair();
        keys.copyTo(directory("b"));
        assertThat(temp.resolve("b/keys/certificate.pem")).hasBinaryContent(renewed);
    }

    @Test
    void aKeyThatOpensSomeSecretsIsSetAsideForOneThatOpensMore() throws Exception {
        ClusterKey damaged = ClusterKey.make(random);
        damaged.save(directory("a").existing(StoreDirectory.KEYS));
        KeyChecks mixed = new KeyChecks(List.of(sealed("ROOT", damaged), sealed("ONE", key), sealed("TWO", key)));
        assertThat(start(mixed).clusterKey()).isEqualTo(key);
        assertThat(temp.resolve("a/keys/cluster.key.replaced")).hasBinaryContent(damaged.bytes());
    }

    private void save(ClusterKey state, String name) throws Exception {
        state.save(directory(name).existing(StoreDirectory.KEYS));
    }

    @ParameterizedTest
    @CsvSource({"a", "b"})
    void aStartTakesTheRenewedKeyFromAnyDirectory(String name) throws Exception {
        ClusterKey renewed = key.with(ClusterKey.make(random)).sealingWithNewest();
        save(renewed, name);
        assertThat(start(checks).live().get()).isEqualTo(renewed);
        assertThat(stored("a")).containsExactlyElementsOf(stored("b")).doesNotContain(KeyFiles.REPLACED_KEY);
    }

    @Test
    void aKeyFromBeforeTheRenewalOfTheMetadataNeedsAnAcceptedLoss() throws Exception {
        neededVersion = KeyVersions.fingerprint(ClusterKey.make(random));
        assertThatThrownBy(() -> start(checks)).hasMessageContaining("--accept-lost-key");
        assertThat(startAcceptingLoss().clusterKey()).isEqualTo(key);
    }

    @Test
    void aPreparedVersionSealsIfTheMetadataNeedIt() throws Exception {
        ClusterKey version = ClusterKey.make(random);
        save(key.with(version), "b");
        neededVersion = KeyVersions.fingerprint(version);
        assertThat(start(checks).live().get().sealing()).isEqualTo(version);
    }

    @Test
    void twoRenewalsOfOneKeyAreCombinedAndThatOfTheMetadataSeals() throws Exception {
        ClusterKey other = ClusterKey.make(random);
        ClusterKey own = ClusterKey.make(random);
        save(key.with(other).sealingWithNewest(), "a");
        save(key.with(own).sealingWithNewest(), "b");
        neededVersion = KeyVersions.fingerprint(own);
        assertThat(start(checks).live().get())
                .isEqualTo(key.with(other).with(own).sealingWithNewest());
    }

    @Test
    void aPreparedVersionOutlastsAStartAndNeitherSealsNorReachesABackup() throws Exception {
        ClusterKey abandoned = ClusterKey.make(random);
        ClusterKey version = ClusterKey.make(random);
        StoreKeys keys = start(checks);
        keys.prepare(abandoned);
        arrange(keys);
        keys.prepare(version);
        arrange(keys);

        keys = start(checks);
        assertThat(keys.clusterKey().versions()).containsExactly(key, version);
        assertThat(keys.belongings()).containsEntry("keys/cluster.key", key.bytes());
        keys.promote(version);
        assertThat(arrange(keys).live().get()).isEqualTo(key.with(version));
        keys.usePromoted();
        assertThat(keys.live().get())
                .isEqualTo(key.with(version).sealingWithNewest())
                .isEqualTo(start(checks).live().get());
    }

    @Test
    void aDeletedRootPairDoesNotComeBackFromAnotherDirectory() throws Exception {
        Files.delete(temp.resolve("a/keys/root"));
        StoreKeys keys = start(checks);
        RootCredentials made = RootCredentials.find(Map.of(), keys.files(), random);
        keys.repair();
        keys.copyTo(directory("b"));
        for (String name : List.of("a", "b")) {
            assertThat(RootCredentials.keptIn(temp.resolve(name).toString()).map(RootCredentials::accessKey))
                    .contains(made.accessKey());
        }
    }

    @Test
    void aPairThatTheFileCannotHoldRevokesTheKeptOneInEveryDirectory() throws Exception {
        StoreKeys keys = start(checks);
        keys.noteRoot(new RootCredentials("ROOT", "a secret with spaces", false));
        keys.copyTo(directory("b"));
        assertThat(temp.resolve("a/keys/root")).doesNotExist();
        assertThat(temp.resolve("b/keys/root")).doesNotExist();
    }

    private StoreKeys startAcceptingLoss() throws Exception {
        return arrange(StoreKeys.chooseAcceptingLoss(look(List.of(directory("b"))), checks, random));
    }

    @Test
    void acceptingTheLossOfTheKeyDestroysNoCopyOfIt() throws Exception {
        Path first = temp.resolve("a/keys/cluster.key");
        Path second = temp.resolve("b/keys/cluster.key");
        flip(first, 0);
        assertThat(startAcceptingLoss().clusterKey()).isEqualTo(key);

        Files.write(first, new byte[] {1});
        Files.delete(second);
        Files.createDirectory(second);
        assertThatThrownBy(this::startAcceptingLoss).hasMessageContaining("cannot be read");

        Files.delete(second);
        assertThat(startAcceptingLoss().clusterKey().bytes()).isEqualTo(Files.readAllBytes(first));
        assertThat(temp.resolve("a/keys/cluster.key.replaced")).hasBinaryContent(new byte[] {1});
    }

    @Test
    void missingKeysComeBack() throws Exception {
        directory("a").existing("").deleteRecursively(StoreDirectory.KEYS);
        start(checks);
        for (String name : List.of("cluster.key", "root", "key.pem", "certificate.pem")) {
            assertThat(temp.resolve("a/keys/" + name)).hasSameBinaryContentAs(temp.resolve("b/keys/" + name));
        }
    }

    @Test
    void aRootPairThatWasChangedInEveryDirectoryStays() throws Exception {
        RootCredentials changed = new RootCredentials("OTHER", "another-secret", false);
        StoreKeys alone = StoreKeys.choose(look(List.of()), Optional.empty(), checks);
        changed.save(alone.files());
        alone.repair();
        changed.save(directory("b").existing(StoreDirectory.KEYS));
        start(checks);
        assertThat(RootCredentials.keptIn(temp.resolve("a").toString())).contains(changed);
    }

    private StoreKeys share() throws Exception {
        shared = true;
        StoreKeys keys = start(checks);
        keys.copyTo(directory("b"));
        return keys;
    }

    private List<String> stored(String name) throws Exception {
        return directory(name).existing(StoreDirectory.KEYS).list("");
    }

    @Test
    void whileTheKeyIsSharedSecretsAreSealedAndBackupsStayTheSame() throws Exception {
        for (String name : List.of("own", "configured", "cluster.key.replaced")) {
            Files.writeString(temp.resolve("a/keys/" + name), name);
        }
        Map<String, byte[]> backup = start(checks).belongings();
        List<String> plain = stored("a");

        StoreKeys keys = share();
        assertThat(stored("b"))
                .containsExactly(
                        "certificate.pem",
                        "cluster.key.share-1",
                        "configured",
                        "key.pem.sealed",
                        "own",
                        "root",
                        "root.sealed");
        assertThat(stored("a"))
                .containsAll(stored("b"))
                .contains("cluster.key.replaced.sealed")
                .hasSize(8);
        assertThat(keys.belongings()).usingRecursiveComparison().isEqualTo(backup);
        for (String name : List.of("a", "b")) {
            assertThat(Files.readSymbolicLink(temp.resolve(name + "/keys/root")))
                    .isEqualTo(temp.resolve("system/root"));
        }
        Files.delete(temp.resolve("system/root"));
        keys = share();
        assertThat(temp.resolve("b/keys/root")).hasBinaryContent(backup.get("keys/root"));

        shared = false;
        arrange(keys).copyTo(directory("b"));
        assertThat(stored("a")).isEqualTo(plain);
        assertThat(temp.resolve("system")).isEmptyDirectory();
        backup.forEach((path, content) -> assertThat(temp.resolve("b/" + path)).hasBinaryContent(content));
    }

    @ParameterizedTest
    @CsvSource({"root", "key.pem"})
    void aDamagedSealedFileIsTakenFromAnotherDirectory(String name) throws Exception {
        byte[] intact = share().files().readSmall(name, 4096);
        flip(temp.resolve("a/keys/" + name + ".sealed"), 20);
        assertThat(share().files().readSmall(name, 4096)).isEqualTo(intact);
    }

    @Test
    void aLinkOfAnOperatorAndItsTargetStay() throws Exception {
        Path target = Files.move(temp.resolve("a/keys/key.pem"), temp.resolve("renewed.pem"));
        byte[] content = Files.readAllBytes(target);
        Files.createSymbolicLink(temp.resolve("a/keys/key.pem"), target);
        share();
        assertThat(temp.resolve("a/keys/key.pem")).isSymbolicLink().hasBinaryContent(content);
        assertThat(stored("b")).contains("key.pem.sealed").doesNotContain("key.pem");
    }

    @Test
    void aSingleShareNamesTheOthersAndOutlastsTheAcceptedLoss() throws Exception {
        share();
        Path aside = Files.move(temp.resolve("b/keys"), temp.resolve("aside"));
        assertThatThrownBy(() -> start(checks))
                .hasMessageContainingAll("bring back one of", "b", "all objects", "--accept-lost-key");
        assertThat(StoreKeys.choose(look(List.of()), Optional.of(key), checks).clusterKey())
                .as("in a failover")
                .isEqualTo(key);

        StoreKeys lost = startAcceptingLoss();
        assertThat(lost.clusterKey()).isNotEqualTo(key);
        assertThat(RootCredentials.find(Map.of(), lost.files(), random).made()).isTrue();

        directory("b").existing("").deleteRecursively(StoreDirectory.KEYS);
        Files.move(aside, temp.resolve("b/keys"));
        assertThat(start(checks).clusterKey()).isEqualTo(key);
    }

    @Test
    void aFileIsReadableAfterACrashAtAnyStepOfSealingOrUnsealing() throws Exception {
        byte[] content = "a private key".getBytes(UTF_8);
        for (boolean seals : List.of(true, false)) {
            boolean crashed = true;
            for (int step = 1; crashed; step++) {
                CrashableFileSystem disk = new CrashableFileSystem();
                new KeyFiles(disk, key.sealer(random), _ -> !seals).replace("key.pem", content);
                KeyFiles files = new KeyFiles(disk, key.sealer(random), _ -> seals);
                disk.powerOffAtOperation(disk.operations() + step);
                crashed = catchThrowable(() -> files.conform(Optional.empty())) != null;
                disk.crash(new Random(step));
                assertThat(files.readSmall("key.pem", 99)).isEqualTo(content);
                files.conform(Optional.empty());
                assertThat(disk.list(""))
                        .filteredOn(name -> seals || !name.endsWith(FileSystem.TEMPORARY_SUFFIX))
                        .containsExactly(seals ? "key.pem.sealed" : "key.pem");
            }
        }
    }
}
