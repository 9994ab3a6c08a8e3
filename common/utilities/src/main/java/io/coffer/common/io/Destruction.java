package io.coffer.common.io;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of {@link FileSystem#destroy} and {@link FileSystem#replaceSecret}, for the file systems that implement them. */
public final class Destruction {
    private static final Logger LOG = LoggerFactory.getLogger(Destruction.class);

    /** The treatment that a directory entry needs before it is deleted. */
    public enum Entry {
        ABSENT,
        DIRECTORY,
        /** A regular file with no other name. */
        FILE,
        /** A symbolic link, a special file, or one of several hard links. Its content is left alone. */
        LINK
    }

    /** Examines an entry without following a symbolic link. */
    public interface Examiner {
        Entry examine(String path) throws IOException;
    }

    private Destruction() {}

    public static void destroy(FileSystem files, String path, Examiner examiner) throws IOException {
        StoragePaths.requireBelowRoot(path);
        String parent = StoragePaths.parent(path);
        String temporary = path.endsWith(FileSystem.TEMPORARY_SUFFIX) ? path : path + FileSystem.TEMPORARY_SUFFIX;
        boolean changed = overwriteAndDelete(files, temporary, examiner);
        if (examiner.examine(path) != Entry.ABSENT) {
            files.rename(path, temporary);
            files.syncDirectory(parent);
            changed = overwriteAndDelete(files, temporary, examiner);
        }
        if (changed) {
            files.syncDirectory(parent);
        }
    }

    /** A former file that cannot be overwritten, such as one of another user or on a bad sector, is still replaced. */
    static void replace(FileSystem files, String path, byte[] content, Examiner examiner) throws IOException {
        try (StorageFile former = openFormer(files, path, examiner)) {
            files.replace(path, content);
            try {
                if (former != null) {
                    overwrite(former);
                }
            } catch (IOException e) {
                warnOfRemains(path, e);
            }
        }
    }

    private static @Nullable StorageFile openFormer(FileSystem files, String path, Examiner examiner) {
        try {
            return examiner.examine(path) == Entry.FILE ? files.open(path, OpenMode.READ_WRITE) : null;
        } catch (IOException e) {
            warnOfRemains(path, e);
            return null;
        }
    }

    private static void warnOfRemains(String path, IOException why) {
        LOG.warn("the former content of {} may stay readable on its drive: {}", path, why.getMessage());
    }

    /** Durably replaces the content of a file with zeros. A file that a rename has replaced can be reached only in this way. */
    public static void overwrite(StorageFile file) throws IOException {
        Zeros.write(file, 0, file.size());
        file.sync();
    }

    /** Returns whether the path existed. */
    private static boolean overwriteAndDelete(FileSystem files, String path, Examiner examiner) throws IOException {
        switch (examiner.examine(path)) {
            case ABSENT -> {
                return false;
            }
            case DIRECTORY -> {
                for (String name : files.list(path)) {
                    overwriteAndDelete(files, StoragePaths.join(path, name), examiner);
                }
            }
            case FILE -> {
                try (StorageFile file = files.open(path, OpenMode.READ_WRITE)) {
                    overwrite(file);
                }
            }
            case LINK -> {}
        }
        files.delete(path);
        return true;
    }
}
