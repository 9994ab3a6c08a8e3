package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * No carrier of virtual threads and no event loop of a server may wait for a drive. {@code FileSystem} and {@code GivenFile} see to that for
 * their callers, so this test lists the classes that go around them, each with the reason why that is safe.
 */
final class DriveCallsTest {
    /** Commands and the daemons that serve no S3 request. */
    private static final Pattern OTHER_PROGRAMS =
            Pattern.compile("io\\.coffer\\.deploy\\.(cli|mount|share|trust|declared)\\..*");

    /** The calls that can reach a drive, each as its class, a space and its name. */
    private static final Pattern DRIVE_CALL = Pattern.compile(String.join(
            "|",
            "java\\.nio\\.file\\.(Files|FileStore) .*",
            "java\\.nio\\.file\\.Path toRealPath",
            "java\\.nio\\.channels\\.(Asynchronous)?FileChannel (open|map)",
            "java\\.io\\.(File(InputStream|OutputStream|Reader|Writer)|RandomAccessFile) <init>",
            "java\\.io\\.File (exists|is(File|Directory)|can.*|l(ength|ist.*|astModified)|get(.*Space|Canonical.*))",
            "java\\.io\\.File (create.*|delete|mkdirs?|renameTo|set.*)",
            "java\\.lang\\.foreign\\.Linker downcallHandle",
            "io\\.coffer\\.common\\.io\\.GivenFile open",
            "org\\.rocksdb\\.(RocksDB|RocksIterator|Checkpoint|SstFile.*) .*"));

    @Test
    void onlyTheListedClassesCallFilesOrNativeCodeThemselves() {
        Set<String> callers = new TreeSet<>();
        for (JavaClass user : ArchitectureTest.COFFER) {
            if (!OTHER_PROGRAMS.matcher(user.getName()).matches()
                    && user.getAccessesFromSelf().stream()
                            .anyMatch(use -> DRIVE_CALL
                                    .matcher(use.getTargetOwner().getName() + " " + use.getName())
                                    .matches())) {
                callers.add(user.getName().replaceAll(".*\\.|\\$.*", ""));
            }
        }
        assertThat(callers)
                .as("the callers that must use FileSystem or SharedThreads.avoid, or be listed here with their reason")
                .containsExactlyInAnyOrder(
                        "RealFileSystem", // It and the next ones pass SharedThreads, or their callers do.
                        "Libc",
                        "GivenFile",
                        "DirectoryNames",
                        "MountPoints",
                        "BackupPlace",
                        "SystemNetwork",
                        "AgentFiles",
                        "Sysfs",
                        "LocateSocket",
                        "NativeMemory", // It and the next ones use only memory, sockets or the files of tests.
                        "ArpTable",
                        "ProcessorMeter",
                        "LaneBuffers",
                        "NotifySocket",
                        "IndexMemory",
                        "StoreResources",
                        "ShiftedClock",
                        "RocksTable", // It and the next ones read only RocksDB's caches, unless a platform thread calls
                        // them.
                        "GroupStore",
                        "Snapshot",
                        "StoredRows",
                        "CheckpointCopy", // It and the next ones run in jobs, or on the threads of Raft and of copies
                        // and backups.
                        "CheckpointFiles",
                        "CheckpointInbox",
                        "CheckpointOffers",
                        "GroupImages",
                        "GroupScrub",
                        "StoreFiles",
                        "StoredFormat",
                        "BackupProof",
                        "BackupShelf",
                        "DirectoryDrains",
                        "DirectoryProbe",
                        "KeyPlaces",
                        "StatusFile",
                        "StoreDirectories",
                        "StoreDirectory",
                        "Certificates", // It and the next ones run only at a start, or in other programs.
                        "GatewayProcess",
                        "HardwareAgent",
                        "HealthProbe",
                        "Journal",
                        "ReturningHost",
                        "RootCredentials",
                        "SecretVariable",
                        "StandardStreams",
                        "StoreMigration");
    }
}
