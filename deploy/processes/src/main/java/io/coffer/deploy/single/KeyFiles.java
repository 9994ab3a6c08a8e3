package io.coffer.deploy.single;

import io.coffer.common.io.Buffers;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.SmallFiles;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.deploy.config.RootCredentials;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files in a {@code keys/} directory besides the cluster key, by their plain names and contents, whether they are stored sealed or not. A plain
 * file takes precedence over a sealed one, because an operator may have put it there. Thread-safe.
 */
final class KeyFiles implements SmallFiles {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFiles.class);

    /** The last content of {@code cluster.key} that was overwritten. It may open secrets that an earlier release sealed with it. */
    static final String REPLACED_KEY = ClusterKey.FILE + ".replaced";

    private static final String SEALED = ".sealed";
    private static final String OWNER = "key-file/";

    /** The limit of a file's size. The longest file is a chain of certificates. */
    static final int MAX_BYTES = 1 << 20;

    private final FileSystem stored;
    private final Sealer sealer;
    private final Predicate<String> seals;

    /** @param seals whether the file of a name is to be stored sealed now */
    KeyFiles(FileSystem stored, Sealer sealer, Predicate<String> seals) {
        this.stored = stored;
        this.sealer = sealer;
        this.seals = seals;
    }

    /** Whether a name is that of the whole cluster key or a share, or of their remains after a crash. */
    static boolean isOfClusterKey(String name) {
        return name.equals(ClusterKey.FILE)
                || KeyShare.generationOf(name) > 0
                || name.startsWith(ClusterKey.FILE) && name.endsWith(FileSystem.TEMPORARY_SUFFIX);
    }

    /** Empty if the file is missing or unreadable. */
    static Optional<byte[]> read(SmallFiles keys, String name) {
        try {
            return Optional.of(keys.readSmall(name, MAX_BYTES));
        } catch (IOException e) {
            LOG.debug("can't read keys/{}", name, e);
            return Optional.empty();
        }
    }

    Optional<String> linkTarget(String name) throws IOException {
        return stored instanceof RealFileSystem real ? real.linkTarget(name) : Optional.empty();
    }

    /**
     * Seals or unseals the files that are stored in the wrong form. A link of an operator stays, because its content is not on this drive.
     *
     * @param rootFile the target of the link that stands for a sealed root pair
     */
    synchronized void conform(Optional<String> rootFile) throws IOException {
        for (String name : stored.list("")) {
            if (name.endsWith(FileSystem.TEMPORARY_SUFFIX) && seals.test(name)) {
                stored.destroy(name);
            }
        }
        for (String name : list()) {
            boolean isWrong =
                    seals.test(name) ? isPlain(name) && linkTarget(name).isEmpty() : stored.exists(name + SEALED);
            Optional<byte[]> content = isWrong ? read(this, name) : Optional.empty();
            if (content.isPresent()) {
                replace(name, content.get());
            }
        }
        String root = RootCredentials.FILE;
        if (stored instanceof RealFileSystem real
                && rootFile.isPresent()
                && stored.exists(root + SEALED)
                && !isPlain(root)
                && !real.linkTarget(root).equals(rootFile)) {
            real.link(root, rootFile.get());
        }
    }

    /** Whether the file is stored unsealed. The link beside a sealed root pair does not count, because it is only for other programs. */
    private boolean isPlain(String name) throws IOException {
        boolean isOwnLink =
                name.equals(RootCredentials.FILE) && linkTarget(name).isPresent() && stored.exists(name + SEALED);
        return !isOwnLink && stored.exists(name);
    }

    /** Whether a file is there only in a sealed form that is damaged or of another key. */
    synchronized boolean isUnopenable(String name) throws IOException {
        return !isPlain(name)
                && stored.exists(name + SEALED)
                && read(this, name).isEmpty();
    }

    @Override
    public synchronized boolean exists(String name) throws IOException {
        return name.isEmpty() ? stored.exists(name) : stored.exists(name + SEALED) || stored.exists(name);
    }

    /** The plain names, sorted. */
    synchronized List<String> list() throws IOException {
        return stored.list("").stream()
                .filter(name -> !name.endsWith(FileSystem.TEMPORARY_SUFFIX)
                        && !name.equals(StoreDirectory.LOST_AND_FOUND)
                        && !isOfClusterKey(name))
                .map(name -> name.endsWith(SEALED) ? name.substring(0, name.length() - SEALED.length()) : name)
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public synchronized byte[] readSmall(String name, int maxBytes) throws IOException {
        if (isPlain(name) || !stored.exists(name + SEALED)) {
            return stored.readSmall(name, maxBytes);
        }
        try {
            return sealer.open(OWNER + name, ByteBuffer.wrap(stored.readSmall(name + SEALED, 2 * MAX_BYTES)));
        } catch (GeneralSecurityException e) {
            throw new IOException("keys/" + name + SEALED + " is damaged, or sealed with another cluster key", e);
        }
    }

    @Override
    public synchronized void replace(String name, byte[] content) throws IOException {
        if (seals.test(name)) {
            stored.replace(name + SEALED, Buffers.bytes(sealer.seal(OWNER + name, content)));
            if (isPlain(name)) {
                stored.destroy(name);
            }
        } else {
            stored.replace(name, content);
            stored.destroy(name + SEALED);
        }
    }

    @Override
    public synchronized void delete(String name) throws IOException {
        stored.destroy(name);
        stored.destroy(name + SEALED);
    }

    @Override
    public void createDirectories(String path) throws IOException {
        stored.createDirectories(path);
    }
}
