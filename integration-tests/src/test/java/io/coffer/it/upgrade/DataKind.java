package io.coffer.it.upgrade;

import io.coffer.it.store.Store;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * A kind of stored data that one release writes and a later one checks. Archives list their kinds by name, so a name and its check must never
 * change their meaning. A check signs with the store's clock, and so uses no command line.
 */
enum DataKind {
    VERSION_5(DataOfVersion5::write, DataOfVersion5::check),
    VERSION_6(DataOfVersion6::write, DataOfVersion6::check),
    PACKS(DataOfVersion6::writePacks, DataOfVersion6::checkPacks),
    SPLIT(DataOfVersion6::writeSplit, DataOfVersion6::checkSplit),
    REMOTES(DataOfVersion6::writeRemotes, DataOfVersion6::checkRemotes),
    /** Only release 0.3.0 has left such adoptions, so they exist in its archives alone. */
    SECOND_ADOPTIONS(null, SecondAdoptions::check),
    VERSION_7(DataOfVersion7::write, DataOfVersion7::check),
    VERSION_8(DataOfVersion8::write, DataOfVersion8::check),
    DISK_BACKUP(DataOfVersion8::writeDiskBackup, DataOfVersion8::checkDiskBackup);

    private final @Nullable Step write;
    private final Step check;

    private interface Step {
        void run(TestData data) throws Exception;
    }

    DataKind(@Nullable Step write, Step check) {
        this.write = write;
        this.check = check;
    }

    /** @param facts gets the keys and ids that the check needs */
    void write(Store store, Properties facts) throws Exception {
        Objects.requireNonNull(write, "no release writes this kind").run(new TestData(store, facts));
    }

    void check(Store store, Properties facts) throws Exception {
        check.run(new TestData(store, facts));
    }
}
