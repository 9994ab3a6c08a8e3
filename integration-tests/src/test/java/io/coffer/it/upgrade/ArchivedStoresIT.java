package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens a store of each earlier release from an archive, which takes seconds where building that release takes minutes. An archive also holds the
 * answers that its release gave. {@code -Dcoffer.stores=write} lets the releases write the archives that are missing.
 */
@OwnStore
@Tag(Suite.UPGRADE)
@Tag(Suite.QUICK)
class ArchivedStoresIT {
    private static final Map<String, String> ENVIRONMENT = Map.of("COFFER_ENCRYPTION_CUSTOMER_KEYS", "always");
    private static final String BEFORE_A_STOP = "stopped";
    private static final String BEFORE_A_KILL = "killed";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "0.1.0, " + EarlierRelease.FIRST,
        "0.2.0, " + EarlierRelease.SECOND,
        "0.3.0, " + EarlierRelease.THIRD,
        "0.4.0, " + EarlierRelease.FOURTH
    })
    void itsObjectsAreUnchangedAndItTakesNewOnes(String release, String commit, @TempDir Path scratch)
            throws Exception {
        Path archive = Checkout.directory().resolve("integration-tests/src/test/stores/" + release + ".tar.gz");
        if (!Files.exists(archive) && "write".equals(System.getProperty("coffer.stores"))) {
            write(EarlierRelease.program(commit), scratch);
            // Segments are allocated ahead, and their zeros would be most of the archive.
            run(scratch, "find", "disk", "-type", "f", "-size", "+1M", "-exec", "fallocate", "-d", "{}", ";");
            run(scratch, "tar", "-czSf", archive.toString(), "disk", BEFORE_A_STOP, BEFORE_A_KILL);
        }
        run(directory, "tar", "-xzf", archive.toString());

        try (StoreProcess process = start(CofferCommand.program(), directory);
                Store store = client(process)) {
            OneOfEach.write(store, "new", OneOfEach.Size.COMPACT);
            for (String name : List.of(BEFORE_A_STOP, BEFORE_A_KILL)) {
                assertThat(answers(store, name)).containsExactlyElementsOf(Files.readAllLines(directory.resolve(name)));
            }
            assertThat(process.stop()).as(process.output()).isZero();
            assertThat(process.output()).doesNotContain(" ERROR ");
        }
    }

    /** The second start ends with a kill, so its changes of the metadata are in the log alone. */
    private static void write(Path program, Path directory) throws Exception {
        for (String name : List.of(BEFORE_A_STOP, BEFORE_A_KILL)) {
            try (StoreProcess process = start(program, directory);
                    Store store = client(process)) {
                OneOfEach.write(store, name, OneOfEach.Size.COMPACT);
                Files.write(directory.resolve(name), answers(store, name));
                if (name.equals(BEFORE_A_STOP)) {
                    assertThat(process.stop()).as(process.output()).isZero();
                }
            }
        }
    }

    private static List<String> answers(Store store, String name) {
        return OneOfEach.answers(store, name);
    }

    private static StoreProcess start(Path program, Path directory) throws Exception {
        return StoreProcess.start(program, List.of(directory.resolve("disk")), ENVIRONMENT);
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static void run(Path directory, String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        List<String> output = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s said %s", command[0], output).isZero();
    }
}
