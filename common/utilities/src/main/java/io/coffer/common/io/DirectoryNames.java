package io.coffer.common.io;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the directory that an operator has named. The JVM encodes file names by the locale, and {@link File} silently writes a question mark for a
 * character that the locale lacks, which would open another directory.
 */
public final class DirectoryNames {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryNames.class);

    /** Stands for bytes of an argument or a variable that the JVM could not decode. */
    private static final char UNDECODED = '\uFFFD';

    private DirectoryNames() {}

    /**
     * Returns the absolute path without links. The directory need not exist, and its disk need not work.
     *
     * @throws IOException if the locale cannot encode the name
     */
    public static String canonical(String path) throws IOException {
        Charset names = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);
        return SharedThreads.avoid(() -> {
            String chosen = choose(new File(path).getAbsolutePath(), names, DirectoryNames::hasFiles);
            return withoutLinks(new File(chosen)).getPath();
        });
    }

    /**
     * Resolves the links in a path as far as its disk allows. A failing disk is reported when it is used, and must not
     * stop code that only needs its name.
     */
    private static File withoutLinks(File file) throws IOException {
        try {
            return file.getCanonicalFile();
        } catch (IOException e) {
            File parent = file.getParentFile();
            if (parent == null) {
                throw e;
            }
            LOG.debug("cannot tell whether {} is a link", file, e);
            return new File(withoutLinks(parent), file.getName());
        }
    }

    /** Earlier releases, started without a locale, kept their files under the name with question marks. Such a directory stays in use. */
    static String choose(String path, Charset names, Predicate<String> hasFiles) throws IOException {
        if (!names.newEncoder().canEncode(path)) {
            throw unencodable(path, names);
        }
        for (String former : formerSpellings(path)) {
            if (former.equals(path) || !hasFiles.test(former)) {
                continue;
            }
            if (hasFiles.test(path)) {
                LOG.warn("{} is in use, but a start without a locale has left files in {} too", path, former);
                return path;
            }
            LOG.warn("using {} in place of {}, because a start without a locale has created it", former, path);
            return former;
        }
        if (path.indexOf(UNDECODED) >= 0 && !hasFiles.test(path)) {
            throw unencodable(path, names);
        }
        return path;
    }

    /** A name from a file got a question mark for each character, and a name from an argument or a variable got one for each byte. */
    private static List<String> formerSpellings(String path) {
        String bytes = new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return List.of(path.replaceAll("\\P{ASCII}", "?"), bytes.replaceAll("\\P{ASCII}", "?"));
    }

    private static boolean hasFiles(String path) {
        String[] names = new File(path).list((directory, name) -> !name.equals("lost+found"));
        return names != null && names.length > 0;
    }

    private static IOException unencodable(String path, Charset names) {
        return new IOException(
                "the name " + path + " cannot be written in " + names
                        + ", the encoding of this process's locale: set LC_ALL to a locale that fits the name, such as C.UTF-8");
    }

    /** Whether two paths lead to one existing directory, also through links or bind mounts. */
    public static boolean isSame(String one, String other) throws IOException {
        try {
            return SharedThreads.avoid(() -> Files.isSameFile(Path.of(one), Path.of(other)));
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
