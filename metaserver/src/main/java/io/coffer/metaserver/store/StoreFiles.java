package io.coffer.metaserver.store;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/**
 * Verifies the files of a store by the checksums in them, and changes nothing. A closed store is intact if {@link #verifyStructure} accepts its directory
 * and {@link #verifyFile} each file. Thread-safe.
 */
public final class StoreFiles {
    static {
        RocksDB.loadLibrary();
    }

    private static final String TABLE = ".sst";
    private static final String BLOBS = ".blob";
    private static final String CURRENT = "CURRENT";
    private static final Pattern CURRENT_CONTENT = Pattern.compile("MANIFEST-\\d+\n");
    private static final int MAX_CURRENT_BYTES = 64;

    /** RocksDB's minimum, so that it opens few tables. */
    private static final int MAX_OPEN_FILES = 20;

    private StoreFiles() {}

    /** Whether a file holds rows. Such a file never changes once it is written. */
    public static boolean holdsRows(String name) {
        return name.endsWith(TABLE) || name.endsWith(BLOBS);
    }

    /**
     * Reads all of a table or a blob file. Other files are left to {@link #verifyStructure}.
     *
     * @throws DamagedFileException if it is not what was written
     * @throws FileNotFoundException if it is not there
     */
    public static void verifyFile(String path) throws IOException {
        try {
            if (path.endsWith(TABLE)) {
                verifyTable(path);
            } else if (path.endsWith(BLOBS)) {
                try (StorageFile file = open(path)) {
                    new RecordChecksums(file, path).verifyBlobs();
                }
            }
        } catch (IOException e) {
            throw classified(path, e);
        }
    }

    private static void verifyTable(String path) throws IOException {
        // verifyChecksum skips the partitions of the filter. With a filter policy, opening reads and verifies them.
        try (BloomFilter filter = new BloomFilter();
                Options options =
                        new Options().setTableFormatConfig(new BlockBasedTableConfig().setFilterPolicy(filter));
                SstFileReader table = new SstFileReader(options)) {
            table.open(path);
            table.verifyChecksum();
        } catch (RocksDBException e) {
            throw new File(path).exists() ? failure(path, e) : new FileNotFoundException(path);
        }
    }

    /**
     * Verifies the manifest of a store that nobody has open, and that the store opens with all files that the manifest names.
     *
     * @throws DamagedFileException if it does not; it names a file where one is to blame, and the manifest otherwise
     */
    public static void verifyStructure(String directory) throws IOException {
        try {
            String manifest = directory + "/" + manifestName(directory);
            verifyManifest(manifest, new File(manifest).length());
            try {
                verifyNamedFiles(directory);
            } catch (RocksDBException | FileNotFoundException e) {
                for (String name : RealFileSystem.at(directory).list("")) {
                    verifyFile(directory + "/" + name);
                }
                throw failure(manifest, e);
            }
        } catch (FileNotFoundException e) {
            throw new DamagedFileException(directory, "a file is missing: " + e.getMessage(), e);
        } catch (IOException e) {
            throw classified(directory, e);
        }
    }

    /** Verifies the records in the first bytes of a manifest. */
    static void verifyManifest(String path, long length) throws IOException {
        try (StorageFile file = open(path)) {
            new RecordChecksums(file, path).verifyManifest(length);
        } catch (IOException e) {
            throw classified(path, e);
        }
    }

    /** The manifest that the file {@code CURRENT} names. */
    static String manifestName(String directory) throws IOException {
        FileSystem files = RealFileSystem.at(directory);
        String path = directory + "/" + CURRENT;
        String content = !files.exists(CURRENT) || new File(path).length() > MAX_CURRENT_BYTES
                ? ""
                : new String(files.readSmall(CURRENT, MAX_CURRENT_BYTES), StandardCharsets.US_ASCII);
        if (!CURRENT_CONTENT.matcher(content).matches() || !files.exists(content.strip())) {
            throw new DamagedFileException(path, "it names no manifest");
        }
        return content.strip();
    }

    private static void verifyNamedFiles(String directory) throws RocksDBException, IOException {
        try (Options listing = new Options();
                DBOptions options = new DBOptions().setMaxOpenFiles(MAX_OPEN_FILES);
                ColumnFamilyOptions familyOptions = new ColumnFamilyOptions()) {
            List<ColumnFamilyDescriptor> families = RocksDB.listColumnFamilies(listing, directory).stream()
                    .map(name -> new ColumnFamilyDescriptor(name, familyOptions))
                    .toList();
            List<ColumnFamilyHandle> handles = new ArrayList<>();
            try (RocksDB db = RocksDB.openReadOnly(options, directory, families, handles)) {
                try {
                    List<Integer> withBlobs = familiesWithBlobs(handles);
                    for (String name : db.getLiveFiles(false).files) {
                        if (holdsRows(name)) {
                            requireFile(directory + name, withBlobs);
                        }
                    }
                } finally {
                    handles.forEach(ColumnFamilyHandle::close);
                }
            }
        }
    }

    private static List<Integer> familiesWithBlobs(List<ColumnFamilyHandle> handles) throws RocksDBException {
        List<Integer> numbers = new ArrayList<>();
        for (ColumnFamilyHandle handle : handles) {
            String name = new String(handle.getName(), StandardCharsets.UTF_8);
            for (Family family : Family.values()) {
                if (family.shape() == Family.Shape.BYTES
                        && family.columnFamily().equals(name)) {
                    numbers.add(handle.getID());
                }
            }
        }
        return numbers;
    }

    private static void requireFile(String path, List<Integer> familiesWithBlobs) throws IOException {
        try (StorageFile file = open(path)) {
            if (path.endsWith(BLOBS) && !familiesWithBlobs.contains(new RecordChecksums(file, path).blobFamily())) {
                throw new DamagedFileException(path, "its header names a wrong column family");
            }
        }
    }

    private static StorageFile open(String path) throws IOException {
        File file = new File(path).getAbsoluteFile();
        return RealFileSystem.at(file.getParent()).open(file.getName(), OpenMode.READ);
    }

    /** A failed system call says nothing about the file, unless a sector is bad or a file is missing. */
    private static IOException failure(String path, Exception e) {
        String problem = String.valueOf(e.getMessage());
        boolean ofSystem = e instanceof RocksDBException rocks
                && rocks.getStatus() != null
                && rocks.getStatus().getCode() == Status.Code.IOError
                && !problem.contains("No such file");
        return ofSystem
                ? new IOException("can't verify " + path + ": " + problem, e)
                : new DamagedFileException(path, problem, e);
    }

    private static IOException classified(String path, IOException e) {
        return !(e instanceof DamagedFileException) && DamagedFileException.isBadSector(e)
                ? new DamagedFileException(path, String.valueOf(e.getMessage()), e)
                : e;
    }
}
