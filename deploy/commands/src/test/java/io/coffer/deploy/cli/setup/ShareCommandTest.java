package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.Fifo;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.share.ShareConfig;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import software.amazon.awssdk.services.s3.S3Client;

/** The commands on a host in a directory, against a real store. */
final class ShareCommandTest {
    private static final Map<String, String> KEY =
            Map.of("COFFER_ACCESS_KEY", "AKIACOFFERTEST000000", "COFFER_SECRET_KEY", "a \"secret\": #for tests");

    @TempDir(factory = MemoryTempDirFactory.class)
    private static Path storeDirectory;

    private static CofferServer store;

    @TempDir
    private Path root;

    private final List<String> commands = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>(KEY);
    private String failing = "nothing";

    @BeforeAll
    static void startStore() throws Exception {
        String yaml = "directories: ['" + storeDirectory
                + "']\ns3:\n  address: 127.0.0.1:0\nadmin:\n  address: 127.0.0.1:0\n";
        String accessKey = KEY.get("COFFER_ACCESS_KEY");
        String secretKey = KEY.get("COFFER_SECRET_KEY");
        store = CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of())),
                Map.of("COFFER_ROOT_ACCESS_KEY", accessKey, "COFFER_ROOT_SECRET_KEY", secretKey),
                AcceptedLosses.NONE);
        ShareConfig any = new ShareConfig(
                store.s3().toString(),
                "us-east-1",
                "",
                "files",
                "",
                accessKey,
                secretKey,
                false,
                List.of("alice"),
                List.of(),
                1,
                Optional.empty());
        try (S3Client s3 = any.export("any").folders().s3()) {
            s3.createBucket(bucket -> bucket.bucket("files"));
        }
    }

    @AfterAll
    static void stopStore() {
        store.close();
    }

    @BeforeEach
    void install() throws IOException {
        for (String file : List.of("dev/fuse", "usr/lib64/libfuse3.so.3", "usr/lib64/ganesha/libfsalvfs.so")) {
            Files.createDirectories(root.resolve(file));
        }
    }

    private String run(String... words) {
        Programs programs = command -> {
            String line = String.join(" ", command);
            commands.add(line);
            return new Programs.Result(
                    line.startsWith(failing) ? 1 : 0,
                    line.contains("LoadState") ? "loaded" : "output of " + command.getFirst(),
                    "");
        };
        StringWriter out = new StringWriter();
        int code = new CommandLine(new ShareCommand(
                        new Machine(root, programs, List::of, WallClock.SYSTEM, environment, Optional.empty())))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(words);
        return code + " " + out;
    }

    private String add(String name, String... options) {
        return run(Stream.concat(
                        Stream.of("add", name, "--endpoint", store.s3().toString(), "--bucket", "files"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private Map<String, ShareConfig> shares() throws Exception {
        return ShareConfig.loadAll(root.resolve("etc/coffer-share"));
    }

    @Test
    void aShareIsAddedReplacedAndRemovedAndItsSecretStaysInItsFile() throws Exception {
        String said = add("scans", "--prefix", "a: b/ü/", "--smb-user", "alice");
        assertThat(said).startsWith("0 ");
        assertThat(said + commands + shares()).doesNotContain("for tests");
        assertThat(Files.getPosixFilePermissions(root.resolve("etc/coffer-share/scans.yaml")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(commands)
                .endsWith("systemctl enable coffer-share.service", "systemctl restart coffer-share.service");
        ShareConfig first = shares().get("scans");
        assertThat(first.prefix()).isEqualTo("a: b/ü");

        assertThat(add("scans", "--nfs-client", "192.0.2.0/24"))
                .startsWith("1 ")
                .contains("--replace");
        assertThat(add("scans", "--nfs-client", "192.0.2.0/24,2001:db8::1", "--replace"))
                .startsWith("0 ");
        assertThat(shares().get("scans").smbUsers()).isEmpty();
        assertThat(shares().get("scans").exportId()).isEqualTo(first.exportId());

        assertThat(run("remove", "scans")).startsWith("0 ");
        assertThat(commands).endsWith("systemctl disable --now coffer-share.service");
        assertThat(run("remove", "scans")).startsWith("1 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "scans|--read-only",
                "global|--smb-user=alice",
                "../x|--smb-user=alice",
                "scans|--smb-user=@staff",
                "scans|--smb-user=%U",
                "scans|--smb-user=alice\nguest ok = yes",
                "scans|--nfs-client=*",
                "scans|--nfs-client=0.0.0.0",
                "scans|--nfs-client=10.0.0.0/0",
                "scans|--nfs-client=::/0",
                "scans|--nfs-client=192.0.2.0/2",
                "scans|--nfs-client=010.0.0.1",
                "scans|--nfs-client=192.0.2.1; }",
                "scans|--smb-user=alice|--prefix=a/../b"
            })
    void aShareForEverybodyOrWithSyntaxInItsValuesIsRefused(String line) throws Exception {
        String[] words = line.split("\\|");
        assertThat(add(words[0], Arrays.copyOfRange(words, 1, words.length))).startsWith("2 ");
        assertThat(root.resolve("etc")).doesNotExist();
    }

    @Test
    void anAuthorityFromAPipeIsKeptForTheService() throws Exception {
        TlsIdentity.loadOrMake(RealFileSystem.at(root.toString()), List.of("localhost"), Instant.now());
        byte[] pem = Files.readAllBytes(root.resolve(TlsIdentity.CERTIFICATE_FILE));

        assertThat(add("scans", "--smb-user", "alice", "--ca-file", Fifo.with(root.resolve("pipe"), pem)))
                .startsWith("0 ");

        Path kept = Path.of(shares().get("scans").caFile());
        assertThat(kept).isRegularFile().hasBinaryContent(pem);
        assertThat(run("remove", "scans")).startsWith("0 ");
        assertThat(kept).doesNotExist();
    }

    @Test
    void anAuthorityThatTheServiceCannotSeeIsRefused() throws Exception {
        Path hidden =
                Files.createFile(Files.createDirectory(root.resolve("root")).resolve("ca.pem"));
        for (Path file : List.of(hidden, Files.createSymbolicLink(root.resolve("link.pem"), hidden))) {
            assertThat(add("scans", "--smb-user", "alice", "--ca-file", file.toString()))
                    .startsWith("1 ")
                    .contains("copy " + file, "the service cannot see");
        }
        assertThat(shares()).isEmpty();
    }

    @Test
    void aFailedCheckNamesItsCauseAndChangesNothing() throws Exception {
        failing = "smbd";
        assertThat(add("scans", "--smb-user", "alice")).startsWith("1 ").contains("install samba");
        failing = "id";
        assertThat(add("scans", "--smb-user", "alice")).startsWith("1 ").contains("useradd");
        environment.put("COFFER_SECRET_KEY", "wrong");
        assertThat(add("scans", "--nfs-client", "192.0.2.1"))
                .startsWith("1 ")
                .contains("the key cannot list", "signature");
        Files.delete(root.resolve("usr/lib64/ganesha/libfsalvfs.so"));
        assertThat(add("scans", "--nfs-client", "192.0.2.1")).contains("install nfs-ganesha-vfs");
        environment.clear();
        assertThat(add("scans", "--nfs-client", "192.0.2.1")).startsWith("2 ").contains("COFFER_ACCESS_KEY");
        assertThat(shares()).isEmpty();
    }

    @Test
    void aJoinThatCannotWorkNamesItsCauseAndLeavesNoPassword() throws Exception {
        String[] join = {"join", "example.org", "--user", "admin", "--name", "files", "--state", root + "/s"};
        assertThat(add("scans", "--domain-users")).startsWith("1 ").contains("coffer share join");
        assertThat(run(join)).startsWith("2 ").contains("COFFER_DOMAIN_PASSWORD");
        environment.put("COFFER_DOMAIN_PASSWORD", "hunter2");
        assertThat(run("join", "a.org\nguest ok = yes", "--user", "admin", "--name", "files"))
                .startsWith("2 ");
        assertThat(run(join)).startsWith("1 ").contains("nsswitch.conf");
        Files.writeString(
                Files.createDirectories(root.resolve("etc")).resolve("nsswitch.conf"),
                "passwd: files winbind\ngroup: files winbind\n");
        assertThat(run(join)).startsWith("1 ").contains("no controller of EXAMPLE.ORG answers");
        Files.createFile(root.resolve("etc/krb5.keytab"));
        assertThat(run("join", "example.org", "--user", "admin"))
                .startsWith("1 ")
                .contains("--name");

        assertThat(commands.toString()).doesNotContain("hunter2");
        assertThat(root.resolve("run")).isEmptyDirectory();
        assertThat(run("leave")).startsWith("1 ").contains("has joined no domain");
    }

    @Test
    void theFreeSpaceIsKnownBeforeTheFirstStart() {
        assertThat(add("scans", "--smb-user", "alice")).startsWith("0 ");
        assertThat(run("check", "--state", root + "/not/yet"))
                .contains(" free for ")
                .doesNotContain("has 0 B free");
    }

    @Test
    void aServiceThatDoesNotStartShowsItsLog() {
        failing = "systemctl restart";
        assertThat(add("scans", "--smb-user", "alice")).startsWith("1 ").contains("output of journalctl");
    }
}
