package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the single nodes that each release has written. An older one is refused unchanged until it is migrated. */
@OwnStore
@Tag(Suite.UPGRADE)
class ArchivedStoresIT {
    private static final String QUICK = "0.1.0/node/killed";

    private static final long LONGEST_READ = 16 << 20;

    @TempDir
    private Path scratch;

    static Stream<String> others() throws IOException {
        return Archives.stores(".*(node|one-disk)/.*").filter(name -> !name.equals(QUICK));
    }

    @Tag(Suite.QUICK)
    @Test
    void theOldestOpens() throws Exception {
        open(QUICK);
    }

    @ParameterizedTest
    @MethodSource("others")
    void allOthersOpen(String name) throws Exception {
        open(name);
    }

    private void open(String name) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(name, scratch)) {
            if (Migration.isDue(store)) {
                Map<Path, String> before = contents(store.directory());
                List<String> command = Migration.startInVain(store);
                assertThat(contents(store.directory())).containsExactlyInAnyOrderEntriesOf(before);
                Migration.complete(store, command);
            } else {
                store.launch(CofferCommand.program());
            }
            Migration.requireServing(store);
        }
    }

    /** A checksum of each file. Segments of 256 MiB are mostly holes and slow to read, so the time of their last change stands for it. */
    private static Map<Path, String> contents(Path directory) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.toList()) {
                if (Files.isDirectory(path)) {
                    contents.put(path, "directory");
                } else if (Files.size(path) > LONGEST_READ) {
                    contents.put(path, "changed " + Files.getAttribute(path, "unix:ctime"));
                } else {
                    contents.put(path, "checksum " + Arrays.hashCode(Files.readAllBytes(path)));
                }
            }
        }
        return contents;
    }
}
