package io.coffer.metaserver.consensus;

import io.coffer.common.io.DamagedFileException;
import java.io.FileNotFoundException;
import java.io.IOException;

/** Verifies the files of a kind of {@link ReplicatedState}. A checkpoint is intact if its structure and each of its files are. Thread-safe. */
public interface StateCheck {
    /**
     * Reads a whole file and compares it with its checksums.
     *
     * @throws DamagedFileException if they differ
     * @throws FileNotFoundException if the file is not there
     */
    void verifyFile(String path) throws IOException;

    /**
     * Verifies that the files of a checkpoint are all there and can be opened as a state. It reads little.
     *
     * @throws DamagedFileException if they cannot
     */
    void verifyStructure(String directory) throws IOException;
}
