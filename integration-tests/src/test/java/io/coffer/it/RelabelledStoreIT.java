package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The automatic protection of a single-node deployment after its disks were forced into another class. */
@OwnStore
@Tag(Suite.STORAGE)
final class RelabelledStoreIT {
    @Test
    void aRestartKeepsTheNumberOfCopiesAndWarnsOfANewDiskWithoutAClass(@TempDir Path temp) throws Exception {
        List<Path> directories = List.of(temp.resolve("a"), temp.resolve("b"));
        try (StoreProcess process = StoreProcess.start(directories)) {
            String admin = process.admin().toString();
            String disk = CofferCommand.admin(admin, "disk", "list")
                    .findValuesAsString("diskId")
                    .getFirst();
            CofferCommand.admin(admin, "disk", "class", disk, "flash", "--force");
            process.stop();
        }
        try (StoreProcess process = StoreProcess.start(directories);
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            assertThat(process.output()).contains("protection: replica-2");
            KnownObjects objects = new KnownObjects(store, store.newBucket());
            objects.put("k", 200_000);
            objects.checkAll();
            process.stop();
        }
        try (StoreProcess process =
                StoreProcess.start(List.of(temp.resolve("a"), temp.resolve("b"), temp.resolve("c")))) {
            assertThat(process.output()).contains("protection: replica-2").containsOnlyOnce("its class is a guess");
        }
    }
}
