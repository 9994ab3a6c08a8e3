package io.coffer.common.io;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells an empty mount point from a plain directory, by comparing {@code /etc/fstab} with the mounted file systems. Thread-safe. */
public final class MountPoints {
    /** The system property by which tests name another file than {@code /etc/fstab}. */
    public static final String FSTAB_PROPERTY = "coffer.fstab";

    private static final Logger LOG = LoggerFactory.getLogger(MountPoints.class);

    /** Both tables write a space, a tab or a backslash in a path as three octal digits. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\([01][0-7]{2})");

    private MountPoints() {}

    /**
     * If the file system of a path is not mounted, returns a sentence with the cause and the remedy. A host without the two tables has no such paths.
     *
     * @param path absolute and without links; it need not exist
     */
    public static Optional<String> whyUnmounted(String path) {
        String fstab = System.getProperty(FSTAB_PROPERTY, "/etc/fstab");
        try {
            return unmounted(path, read(fstab), read("/proc/self/mounts"))
                    .map(
                            point -> fstab + " lists " + point
                                    + ", but nothing is mounted there: mount it, or remove its line to use the directory as it is");
        } catch (IOException e) {
            LOG.debug("cannot tell whether {} is mounted", path, e);
            return Optional.empty();
        }
    }

    private static String read(String file) throws IOException {
        return new String(SharedThreads.avoid(() -> Files.readAllBytes(Path.of(file))), StandardCharsets.UTF_8);
    }

    /** Returns the nearest mount point at or above the path if it is only listed. The root always counts as mounted. */
    static Optional<String> unmounted(String path, String fstab, String mounts) {
        Set<String> mounted = points(mounts);
        // Links are not resolved for mounted file systems, because one of them may hang.
        Set<String> listed = points(fstab).stream()
                .filter(point -> !mounted.contains(point))
                .map(MountPoints::withoutLinks)
                .collect(Collectors.toSet());
        for (File at = new File(path); at.getParent() != null; at = at.getParentFile()) {
            if (mounted.contains(at.getPath())) {
                break;
            }
            if (listed.contains(at.getPath())) {
                return Optional.of(at.getPath());
            }
        }
        return Optional.empty();
    }

    /** The second field of each line. Swap space has no path there. */
    private static Set<String> points(String table) {
        return table.lines()
                .map(line -> line.strip().split("\\s+", 3))
                .filter(fields -> fields.length > 1 && !fields[0].startsWith("#") && fields[1].startsWith("/"))
                .map(fields -> new File(unescape(fields[1])).getPath())
                .collect(Collectors.toSet());
    }

    /** Decodes a path from a table of mounts. */
    public static String unescape(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    private static String withoutLinks(String point) {
        try {
            return new File(point).getCanonicalPath();
        } catch (IOException e) {
            return point;
        }
    }
}
