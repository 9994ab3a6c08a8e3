package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.dataserver.format.DiskIdentity;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The checks, the disks and the plan. No node starts: {@code systemctl enable} fails. */
final class SetupCommandTest {
    private static final String ENABLE = "systemctl enable";

    @TempDir
    private Path directory;

    private FakeHost host;

    @BeforeEach
    void createHost() throws IOException {
        host = new FakeHost(directory, "store-1");
        host.failing = command -> command.startsWith(ENABLE);
    }

    private void assertRefused(String message, String... options) throws IOException {
        Map<Path, Object> before = host.configuration();
        FakeHost.Run run = host.setup(options);
        assertThat(run.err()).contains(message);
        assertThat(run.exitCode()).isNotZero();
        assertThat(host.configuration()).isEqualTo(before);
        assertThat(host.commands).noneMatch(command -> command.matches("(mkfs|wipefs|mount|chown|systemctl enable).*"));
    }

    @Test
    void aDriveWithTheKeysIsNotTakenByDefault() throws IOException {
        host.mounted("EMPTY", "disks/1");
        Path beside = Files.createDirectories(host.root.resolve("disks/2"));
        host.device("KEYS").putArray("mountpoints").add("/var/lib/coffer").add(beside.toString());

        assertThat(host.setup("--dry-run", "--json").json().path("disks").valueStream())
                .filteredOn(disk -> disk.path("serial").asString().equals("KEYS"))
                .extracting(disk -> disk.path("reason").asString())
                .containsExactly("it is a system disk");
    }

    @Test
    void everyDiskIsListedWithItsReasonAndADryRunChangesNothing() throws IOException {
        host.mounted("EMPTY", "disks/1");
        Files.writeString(host.mounted("FULL", "disks/2").resolve("photo.jpg"), "");
        UUID other = new UUID(1, 2);
        Files.write(
                host.mounted("OTHER", "disks/3").resolve("identity"),
                new DiskIdentity(new ClusterId(other), new NodeId(other), new DiskId(other), 1).encode());
        Path elsewhere = host.mounted("ELSEWHERE", "mnt/backup");
        host.device("BLANK");
        host.device("NAMED");
        host.device("USED").put("fstype", "ntfs");
        host.device("FORMER").put("fstype", "xfs").put("label", "coffer");
        host.device("RAID")
                .putArray("children")
                .addObject()
                .put("name", "/dev/md0")
                .put("type", "raid1");
        Files.createDirectory(host.root.resolve("disks/9"));
        Map<Path, Object> before = host.configuration();

        JsonNode plan = host.setup("--dry-run", "--json", "--format", "NAMED").json();

        assertThat(plan.path("disks")
                        .valueStream()
                        .collect(Collectors.toMap(
                                disk -> disk.path("serial").asString(),
                                disk -> disk.path("action").asString() + ": "
                                        + disk.path("reason").asString())))
                .isEqualTo(Map.ofEntries(
                        Map.entry("SYSTEM", "leave: it is a system disk"),
                        Map.entry("EMPTY", "take: it is mounted and empty"),
                        Map.entry("FULL", "leave: it is not empty"),
                        Map.entry("OTHER", "leave: it has data of the cluster " + other),
                        Map.entry(
                                "ELSEWHERE",
                                "leave: it is mounted at " + elsewhere + " and empty; --disk " + elsewhere
                                        + " takes it"),
                        Map.entry("BLANK", "leave: it is blank; --format BLANK takes it"),
                        Map.entry("NAMED", "format: it is blank, and its serial number is named"),
                        Map.entry("USED", "leave: it has a file system or signature (ntfs); --wipe USED erases it"),
                        Map.entry(
                                "FORMER",
                                "leave: it was formatted for a Coffer cluster, and may have its data; --wipe FORMER erases it"),
                        Map.entry("RAID", "leave: it is in use by /dev/md0 (raid1)"),
                        Map.entry("", "leave: nothing is mounted there")));
        assertThat(plan.toString()).contains(host.root + "/disks/4", "and should have 2");
        assertThat(host.configuration()).isEqualTo(before);
        assertThat(host.commands).noneMatch(command -> command.matches("(mkfs|wipefs|mount|chown).*"));
    }

    @ParameterizedTest
    @CsvSource({"3, 1, replica-3, 1, 1", "3, 4, ec-4+2, 6, 1", "6, 2, ec-4+2, 6, 2", "2, 1, replica-2, 1, 0"})
    void thePlanTellsProtectionCapacityAndFaultTolerance(
            int hosts, int disks, String scheme, long tebibytes, int hostLosses) throws IOException {
        List<String> serials = List.of("A", "B", "C", "D").subList(0, disks);
        serials.forEach(host::device);

        JsonNode plan = host.setup("--dry-run", "--json", "--hosts", "" + hosts, "--format", String.join(",", serials))
                .json();

        assertThat(plan.path("protection").asString()).as("%s", plan).isEqualTo(scheme);
        assertThat(Math.round(plan.path("usableBytes").asDouble() / (1L << 40))).isEqualTo(tebibytes);
        assertThat(plan.path("hostLosses").asInt()).isEqualTo(hostLosses);
    }

    @Test
    void badAnswersChangeNothing() throws IOException {
        assertRefused("no disk can be taken", "--yes");
        host.mounted("EMPTY", "disks/1");
        assertRefused("add --yes");
        assertRefused("ec-8+3 needs 11 disks", "--yes", "--protection", "ec-8+3");
        assertRefused("the name must have", "--yes", "--name", "a\"b");
        assertRefused("the location must be", "--yes", "--location", "rack-1");
        assertRefused("the number of hosts", "--yes", "--hosts", "0");
        assertRefused("the ports are called", "--yes", "--port", "web=8080");
        assertRefused("is not a directory", "--yes", "--disk", host.root + "/missing");
        assertRefused("it is not empty", "--yes", "--disk", host.root + "/proc");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertRefused("--port rpc=NUMBER names another", "--yes", "--port", "rpc=" + taken.getLocalPort());
        }
        host.write("etc/coffer/node.yaml", "initialize: true\n");
        assertRefused("was written by hand", "--yes");
    }

    @Test
    void aDiskInUseIsNeverFormatted() throws IOException {
        host.mounted("MOUNTED", "mnt/data");
        host.device("USED").put("fstype", "ext4").put("uuid", "1234");
        host.device("TWIN");
        host.device("TWIN");
        host.device("LOCKED").put("ro", true);
        host.device("");
        host.device("MEMBER")
                .putArray("children")
                .addObject()
                .put("name", "/dev/mapper/secret")
                .put("type", "crypt");
        assertRefused("it is read-only", "--yes", "--wipe", "LOCKED");
        assertRefused("no disk has the serial number ''", "--yes", "--wipe", "");
        assertRefused("it is in use by /dev/mapper/secret", "--yes", "--wipe", "MEMBER");
        assertRefused("it is a system disk", "--yes", "--wipe", "SYSTEM");
        assertRefused("it is mounted at", "--yes", "--wipe", "MOUNTED");
        assertRefused("--wipe USED erases it", "--yes", "--format", "USED");
        assertRefused("may be paths to one drive", "--yes", "--format", "TWIN");
        assertRefused("no disk has the serial number 'sdb'", "--yes", "--format", "sdb");
        host.write("etc/fstab", "UUID=1234 /old ext4 defaults 0 2\n");
        assertRefused("remove that line first", "--yes", "--wipe", "USED");
    }

    @ParameterizedTest
    @CsvSource({
        "/dev/disk/by-id/ata-USED-part1, by-id/ata-USED-part1",
        "PARTUUID=12-01, by-partuuid/12-01",
        "PARTLABEL=old, by-partlabel/old"
    })
    void aDiskThatFstabNamesThroughALinkIsNotWiped(String source, String link) throws IOException {
        Path partition = host.write("dev/sdb1", "");
        host.device("USED")
                .putArray("children")
                .addObject()
                .put("name", partition.toString())
                .put("type", "part");
        Path path = host.root.resolve("dev/disk/" + link);
        Files.createDirectories(path.getParent());
        Files.createSymbolicLink(path, Path.of("../../sdb1"));
        host.write("etc/fstab", source + " /old ext4 defaults 0 2\n");

        assertRefused("remove that line first", "--yes", "--wipe", "USED");
    }

    @ParameterizedTest
    @CsvSource({"tmp/disk", "var/tmp/disk", "home/anna/disk", "root/disk"})
    void aDirectoryThatTheServiceCannotSeeIsRefused(String path) throws IOException {
        Path disk = Files.createDirectories(host.root.resolve(path));

        assertRefused("the service cannot see", "--yes", "--disk", disk.toString());
    }

    @Test
    void aSharedAddressThatCannotWorkIsRefused() throws IOException {
        host.mounted("EMPTY", "disks/1");

        assertRefused("must be an IPv4 address", "--yes", "--shared-address", "192.0.2.100/24");
        assertRefused("must be a host name", "--yes", "--shared-name", "https://s3.example.test");
        assertRefused("S3 listens only at 127.0.0.1", "--yes", "--shared-address", "192.0.2.100");
        Path answers = host.write(
                "answers.yaml", "listen: 127.0.0.1\nshared-addresses: [192.0.2.100]\nshared-name: s3.example.test\n");
        assertThat(host.setupByHand(withPorts("--dry-run", "--answers", answers.toString()))
                        .err())
                .contains("shared address 192.0.2.100");
    }

    @Test
    void aSerialNumberInAFileIsNotReadAsANumber() throws IOException {
        List.of("0012", "12", "10", "1E3", "1000.0").forEach(host::device);
        Path answers = host.write("answers.yaml", "listen: 127.0.0.1\nwipe: [0012, 1E3]\n");

        JsonNode plan = host.setupByHand(withPorts("--dry-run", "--json", "--answers", answers.toString()))
                .json();

        assertThat(plan.path("disks").valueStream())
                .as("%s", plan)
                .filteredOn(disk -> disk.path("action").asString().equals("wipe"))
                .extracting(disk -> disk.path("serial").asString())
                .containsExactly("0012", "1E3");
    }

    private String[] withPorts(String... options) {
        return Stream.concat(host.ports.entrySet().stream().map(port -> "--port=" + port), Stream.of(options))
                .toArray(String[]::new);
    }

    @Test
    void aDiskIsNotMountedOverAnotherOneAfterAnInterruptedRun() throws IOException {
        host.device("NEW");
        host.failing = command -> command.startsWith("mount");
        assertThat(host.setup("--yes", "--format", "NEW").err()).contains("it broke");
        host.commands.clear();
        host.failing = command -> command.startsWith(ENABLE);
        host.mounted("OTHER", "disks/1");

        assertRefused("disks/1 is in use", "--yes", "--format", "NEW");
    }

    @Test
    void whatChangesWhileTheOperatorReadsThePlanIsNoticed() throws IOException {
        ObjectNode disk = host.device("USED").put("fstype", "ext4");

        host.replies.add("y");
        host.onQuestion = () -> disk.putArray("mountpoints").add("/mnt/rescue");
        assertRefused("it is mounted at /mnt/rescue", "--wipe", "USED");

        disk.remove("mountpoints");
        host.replies.add("y");
        host.onQuestion =
                () -> assertThat(host.root.resolve("disks/1/photos").toFile().mkdirs())
                        .isTrue();
        assertRefused("disks/1 is in use", "--wipe", "USED");
    }

    @Test
    void aPathThatNeedsQuotingAndTheRemainsOfANodeAreRefused() throws IOException {
        Path disk = Files.createDirectory(host.root.resolve("a\"\nUser=root"));
        assertRefused("its path has other characters", "--yes", "--disk", disk.toString());

        host.device("USED").put("fstype", "xfs");
        host.write("var/lib/coffer/dataserver/keys/node.pem", "");
        assertRefused("belongs to a node of a cluster", "--yes", "--wipe", "USED");
    }

    @Test
    void neitherAPartOfASystemDiskNorTheMountPointOfAnAbsentDiskIsTaken() throws IOException {
        host.device("BOOT")
                .putArray("mountpoints")
                .add("/boot")
                .add(Files.createDirectories(host.root.resolve("disks/1")).toString());
        assertRefused("no disk can be taken", "--yes");

        host.device("NEW");
        host.write("etc/fstab", "UUID=1234 " + host.root + "/disks/2 xfs nofail 0 0\n");
        assertThat(host.setup("--dry-run", "--format", "NEW").out()).contains(host.root + "/disks/3");
    }

    @Test
    void aDiskWithDataIsNotMistakenForTheWorkOfAnInterruptedRun() throws IOException {
        host.device("NEW");
        host.failing = command -> command.startsWith("mount");
        assertThat(host.setup("--yes", "--format", "NEW").err()).contains("it broke");
        host.commands.clear();

        host.write("etc/machine-id", "reinstalled");
        assertRefused("it was formatted for a Coffer cluster", "--yes", "--format", "NEW");

        host.write("etc/machine-id", "store-1");
        host.failing = command -> {
            if (command.startsWith("mount")) {
                assertThat(host.root.resolve("disks/1/volumes").toFile().mkdir())
                        .isTrue();
            }
            return command.startsWith(ENABLE);
        };
        assertThat(host.setup("--yes", "--format", "NEW").err()).contains("it is not empty");
        assertThat(host.root.resolve("etc/coffer")).doesNotExist();
    }

    @Test
    void betweenTwoAddressesTheOperatorChooses() throws IOException {
        host.mounted("EMPTY", "disks/1");
        host.addresses = List.of(InetAddress.ofLiteral("192.0.2.1"), InetAddress.ofLiteral("198.51.100.1"));
        assertRefused("several addresses (192.0.2.1, 198.51.100.1)", "--yes");
        assertRefused("localhost (127.0.0.1) is not a network address of this host", "--yes", "--address", "localhost");

        host.replies.addAll(List.of("store-7", "", "198.51.100.1", "", "", "", "n"));
        FakeHost.Run run = host.setupByHand(withPorts());

        assertThat(host.questions)
                .hasSize(7)
                .anyMatch(question -> question.endsWith("(it has 192.0.2.1, 198.51.100.1): "));
        assertThat(run.out()).containsPattern("Address +198.51.100.1").contains("site-1/rack-1/store-7");
        assertThat(run.err()).contains("the plan was declined");
        assertThat(host.root.resolve("etc/coffer")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"mount", "chown"})
    void anInterruptedRunFormatsADiskOnlyOnce(String step) throws IOException {
        host.device("NEW");
        host.write("etc/fstab", "UUID=1 / ext4 defaults 0 1");
        host.failing = command -> command.startsWith(step);
        FakeHost.Run failed = host.setup("--yes", "--json", "--format", "NEW");
        assertThat(failed.json().path("error").asString()).contains(step, "it broke");
        assertThat(failed.json().path("changed").asBoolean()).isTrue();

        host.failing = command -> command.startsWith(ENABLE);
        assertThat(host.setup("--yes", "--format", "NEW").err()).contains(ENABLE);

        assertThat(host.commands)
                .filteredOn(command -> command.startsWith("mkfs.xfs -q"))
                .hasSize(1);
        assertThat(Files.readAllLines(host.root.resolve("etc/fstab")))
                .hasSize(2)
                .last()
                .asString()
                .matches("UUID=[0-9a-f-]{36} " + host.root + "/disks/1 auto noatime,nofail 0 0");
        assertThat(host.root.resolve("etc/systemd/system/coffer-node.service.d/disks.conf"))
                .as("the order that nofail does not give")
                .content()
                .containsPattern("(?m)^After=.*-disks-1\\.mount$");
        assertThat(host.root.resolve("etc/coffer/node.yaml"))
                .content()
                .contains("disks: [\"" + host.root + "/disks/1\"]");
    }

    @ParameterizedTest
    @CsvSource({"xfs", "ext4"})
    void theRealProgramsFormatOnlyABlankImageUnlessItIsWiped(String type) throws Exception {
        assumeTrue(Programs.execute(List.of("mkfs.xfs", "-V")).exitCode() == 0, "needs xfsprogs");
        String image = host.device("IMAGE").path("name").asString();
        try (RandomAccessFile file = new RandomAccessFile(image, "rw")) {
            file.setLength(320L << 20);
        }
        Programs programs = Programs::execute;
        programs.run("mkswap", image);
        host.formatsImages = true;
        host.failing = command -> command.startsWith(ENABLE) || (type.equals("ext4") && command.startsWith("mkfs.xfs"));

        assertThat(host.setup("--yes", "--format", "IMAGE").err()).contains("it is not blank");
        assertThat(host.setup("--yes", "--wipe", "IMAGE").err()).contains(ENABLE);

        String uuid = Files.readString(host.root.resolve("etc/fstab")).split(" ", -1)[0];
        assertThat(programs.run("blkid", "--probe", "--output", "export", image))
                .contains(uuid, "TYPE=" + type, "LABEL=coffer");
    }

    @Test
    void aMistypedReplyIsExplainedAndAskedForAgain() throws IOException {
        host.device("NEW");
        host.replies.addAll(List.of("Store 1", "store-1", "rack1", "", "no name", "127.0.0.2", ""));
        host.replies.addAll(
                List.of("OLD", "NEW", "three", "3", "raid", "ec-8+3", "", "192.0.2.100/24", "192.0.2.100", ""));

        FakeHost.Run run = host.setupByHand(withPorts("--dry-run"));

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(host.replies).isEmpty();
        assertThat(run.out())
                .containsSubsequence(
                        "not 'Store 1'",
                        "not 'rack1'",
                        "'no name' is neither",
                        "127.0.0.2 is not a network address",
                        "serial number 'OLD'",
                        "not 'three'",
                        "raid",
                        "ec-8+3 needs 11 disks",
                        "must be an IPv4 address",
                        "shared address 192.0.2.100",
                        "replica-3");
    }

    @Test
    void theQuestionForBlankDisksIsRepeatedAndAllTakesOnlyThose() {
        List.of("A", "B", "").forEach(host::device);
        host.device("USED").put("fstype", "ext4");
        host.replies.addAll(List.of("store-1", "", "", "", "all", "", "", ""));

        FakeHost.Run run = host.setupByHand(withPorts("--dry-run"));

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("Try again: this host has no other disk");
        assertThat(host.setupByHand(withPorts("--dry-run", "--json", "--format", "all"))
                        .json()
                        .path("disks")
                        .valueStream())
                .filteredOn(disk -> !disk.path("action").asString().equals("leave"))
                .extracting(disk -> disk.path("serial").asString())
                .containsExactly("A", "B");
    }

    @Test
    void aWrongOptionAndTheEndOfTheInputAreNotAskedForAgain() {
        host.replies.add("Store 1");
        assertThat(host.setupByHand("--name", "a b").err()).contains("not 'a b'");
        assertThat(host.questions).isEmpty();
        assertThat(host.setupByHand().err()).contains("the input has ended");
    }

    @Test
    void aHostNameThatLeadsElsewhereIsNotDroppedSilently() throws IOException {
        host.mounted("EMPTY", "disks/1");
        assertThat(host.setup("--dry-run").out()).doesNotContain("warning  name");

        host.addresses = List.of(InetAddress.ofLiteral("127.0.0.2"));
        assertThat(host.setup("--dry-run").out())
                .contains("warning  name    localhost resolves to 127.0.0.1", "/etc/hosts", "cannot change")
                .containsPattern("Address +127.0.0.2");
        assertThat(host.setup("--dry-run", "--address", "127.0.0.2").out()).doesNotContain("warning  name");
    }

    @Test
    void theFirstHostIsNotAdvisedToDoWithoutDisks() throws IOException {
        assertThat(host.setup("--yes").err())
                .contains("mount an empty file system below /disks")
                .doesNotContain("--roles");
    }

    @Test
    void aHostWithoutAKeySaysWhereNoneIsNeeded() throws IOException {
        host.write("etc/coffer/admin.properties", "address=https://127.0.0.1:" + host.ports.get("console"));

        assertThat(host.admin("status").err())
                .contains("Root on a host with a metaserver needs no key", "key create --account root")
                .doesNotContain("A store of one process");
    }

    private void addBothKinds() {
        List.of("H1", "H2").forEach(serial -> host.device(serial).put("rota", true));
        host.device("F").put("rota", "0").put("size", 100L << 30);
    }

    @Test
    void classesAreProposedToAPersonButNeedAnOptionOtherwise() throws IOException {
        addBothKinds();
        JsonNode unattended =
                host.setup("--dry-run", "--json", "--format", "all").json();
        assertThat(unattended.findValuesAsString("diskClass")).containsOnly("default");
        assertThat(unattended.path("protection").asString()).isEqualTo("ec-4+2");
        assertThat(unattended.toString()).contains("--disk-class auto");

        host.replies.addAll(List.of("yes", "all=flash", "H2=archive", "", ""));
        String asked = host.setupByHand(withPorts(
                        "--dry-run",
                        "--format=all",
                        "--name=a",
                        "--location=s/r/a",
                        "--address=127.0.0.1",
                        "--hosts=3"))
                .out();
        assertThat(asked)
                .containsPattern("F +flash +flash")
                .contains(
                        "not 'yes'",
                        "Try again: no disk is in the class default",
                        "class archive stays empty",
                        "policy 'mixed'");

        JsonNode plan = host.setup("--yes", "--json", "--format", "all", "--disk-class", "auto")
                .json();
        assertThat(plan.path("protection").asString()).isEqualTo("replica-3");
        assertThat(plan.path("usableBytes").asLong())
                .as("with room to rebuild one of a host's two drives")
                .isBetween(900L << 30, 1L << 40);
        assertThat(plan.path("smallUsableBytes").asLong()).isBetween(70L << 30, 80L << 30);
        assertThat(host.root.resolve("disks/3/class")).hasContent("flash");
        assertThat(host.root.resolve("etc/coffer/node.yaml")).content().contains("small-class: flash");
    }

    @Test
    void badClassesChangeNothingAndTooLittleFlashGetsNoPolicy() throws IOException {
        addBothKinds();
        assertRefused("'X' is not the serial number", "--yes", "--format=all", "--disk-class=X=flash");
        assertRefused("not the name of a disk class", "--yes", "--format=all", "--disk-class=F=");
        assertRefused("no disk is in the class default", "--yes", "--format=all", "--disk-class=all=flash");
        assertThat(host.setup("--dry-run", "--format=all", "--hosts=1", "--disk-class=auto")
                        .out())
                .contains("class flash stays empty", "needs 2 disks")
                .doesNotContain("mixed");
    }

    @Test
    void thePlanWarnsIfSmallObjectsWillNotBePacked() throws IOException {
        addBothKinds();
        String plan = host.setup("--dry-run", "--format=all", "--disk-class=auto", "--protection=ec-4+2")
                .out();
        assertThat(plan).contains("are not packed");
    }

    private void addBelow(String serial, boolean rotates, String mountPoint) throws IOException {
        host.device(serial)
                .put("rota", rotates)
                .putArray("children")
                .addObject()
                .put("type", "part")
                .putArray("children")
                .addObject()
                .put("type", "lvm")
                .put("rota", false)
                .putArray("mountpoints")
                .add(Files.createDirectories(host.root.resolve(mountPoint)).toString());
    }

    @Test
    void aVolumeIsFlashOnlyIfAllItsDrivesAre() throws IOException {
        addBelow("CACHE", false, "disks/1");
        addBelow("ORIGIN", true, "disks/1");
        addBelow("FAST", false, "disks/2");
        addBelow("STATE", true, "var");
        JsonNode plan = host.setup("--dry-run", "--json", "--disk-class=auto").json();
        assertThat(plan.findValuesAsString("diskClass")).containsExactly("default", "flash");
        assertThat(plan.toString()).contains("the metadata would be on a hard disk");
    }

    private ObjectNode device(String name, String serial, String wwn) {
        return host.device(serial).put("name", "/dev/" + name).put("wwn", wwn);
    }

    private void mount(ObjectNode device, int number) throws IOException {
        device.put(
                "mountpoint",
                Files.createDirectories(host.root.resolve("disks/" + number)).toString());
    }

    @Test
    void twoPathsToOneDriveAreNeitherFormattedNorTakenTwice() throws IOException {
        ObjectNode first = device("path1", "SAS", "0x5000c");
        ObjectNode second = device("path2", "SAS", "0x5000c");
        assertRefused("/dev/path1, /dev/path2 are paths to one drive: let multipathd", "--yes", "--format", "all");
        mount(first, 1);
        assertRefused("are paths to one drive", "--yes", "--wipe", "SAS");
        assertThat(host.setup("--dry-run").out()).containsOnlyOnce(" take ").doesNotContain("--format SAS");
        mount(second, 2);
        assertRefused("is mounted twice", "--yes");
    }

    @Test
    void aMultipathDeviceIsFormattedOnceInPlaceOfItsPaths() throws IOException {
        for (String path : List.of("path1", "path2")) {
            device(path, "SAS", "0x5000c")
                    .put("fstype", "mpath_member")
                    .putArray("children")
                    .addObject()
                    .put("name", "/dev/mapper/mpatha")
                    .put("type", "mpath")
                    .put("size", 1L << 40);
        }
        host.setup("--yes", "--format", "all");
        host.setup("--yes", "--format", "all");
        assertThat(host.commands)
                .filteredOn(command -> command.matches("(mkfs.xfs -q|mount) .*"))
                .hasSize(2)
                .allMatch(command -> command.contains(" /dev/mapper/mpatha"));
    }

    @Test
    void thePlanCountsTheNamespacesOfADriveOnce() throws IOException {
        for (int i = 0; i < 4; i++) {
            mount(device("nvme" + i / 2 + "n" + (i % 2 + 1), "DRIVE-" + i / 2, "eui." + i), i);
        }
        JsonNode plan = host.setup("--dry-run", "--json", "--hosts", "1").json();
        assertThat(plan.path("protection").asString()).isEqualTo("replica-2");
        assertThat(plan.path("checks").toString()).contains("disks/1 are parts of the drive DRIVE-0", "DRIVE-1");
    }
}
