package io.coffer.common.io;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stored file is not what was written: it has a wrong checksum or a bad sector, or it is missing. Another attempt will not help. */
public final class DamagedFileException extends IOException {
    /** The system's text of EIO: neither Java nor RocksDB keeps the number. */
    private static final String BAD_SECTOR = "input/output error";

    /** The texts of EUCLEAN and EBADMSG, with which XFS and ext4 report their own damaged structures and wrong checksums. */
    private static final List<String> DAMAGED_FILE_SYSTEM = List.of("Structure needs cleaning", "Bad message");

    static final String REPAIR_ADVICE =
            "the file system is damaged, so unmount it and repair it with xfs_repair or e2fsck";

    private final String path;
    private final String problem;

    /** @param path the path of the file, or of its directory if the file is not known */
    public DamagedFileException(String path, String problem, @Nullable Throwable cause) {
        super(path + " is damaged: " + withAdvice(problem), cause);
        this.path = path;
        this.problem = problem;
    }

    public DamagedFileException(String path, String problem) {
        this(path, problem, null);
    }

    private static String withAdvice(String problem) {
        return namesDamagedFileSystem(problem) && !problem.contains(REPAIR_ADVICE)
                ? problem + "; " + REPAIR_ADVICE
                : problem;
    }

    private static boolean namesDamagedFileSystem(String message) {
        return DAMAGED_FILE_SYSTEM.stream().anyMatch(message::contains);
    }

    public String path() {
        return path;
    }

    /** The same damage in a temporary copy, reported with the name by which an operator knows that directory. */
    public DamagedFileException renamed(String directory, String name) {
        return new DamagedFileException(path.replace(directory, name), problem.replace(directory, name), this);
    }

    /** The damage that has caused a failure, if any. */
    public static Optional<DamagedFileException> behind(@Nullable Throwable failure) {
        for (Throwable e = failure; e != null; e = e.getCause()) {
            if (e instanceof DamagedFileException damage) {
                return Optional.of(damage);
            }
        }
        return Optional.empty();
    }

    /** Whether a read has failed on the medium or on a damaged file system, and not for a passing reason such as a lack of descriptors. */
    public static boolean isBadSector(@Nullable Throwable readFailure) {
        for (Throwable e = readFailure; e != null; e = e.getCause()) {
            String message = String.valueOf(e.getMessage());
            if (message.toLowerCase(Locale.ROOT).contains(BAD_SECTOR) || namesDamagedFileSystem(message)) {
                return true;
            }
        }
        return false;
    }
}
