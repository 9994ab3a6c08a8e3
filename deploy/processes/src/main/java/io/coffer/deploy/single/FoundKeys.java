package io.coffer.deploy.single;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.ClusterKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The whole cluster keys and the shares that a start finds. Reading them changes nothing. Used by one thread. */
final class FoundKeys {
    private static final Logger LOG = LoggerFactory.getLogger(FoundKeys.class);

    private final List<byte[]> whole = new ArrayList<>();
    private final List<KeyShare> shares = new ArrayList<>();

    /** The paths of the places with an intact share. */
    private final List<String> sharing = new ArrayList<>();

    private final List<String> unreadable = new ArrayList<>();
    private Optional<String> formerSystem = Optional.empty();
    private boolean damaged;

    /** Reads the directories, the given system place, and those that the shares name, because the last start may have had other variables. */
    static FoundKeys in(List<StoreDirectory> directories, Optional<String> system) {
        FoundKeys found = new FoundKeys();
        directories.forEach(directory -> found.read(directory.absolutePath(), directory.existing(StoreDirectory.KEYS)));
        found.formerSystem = found.newest().map(KeyShare::system).filter(path -> !path.isEmpty());
        Stream.concat(found.shares.stream().map(KeyShare::system), system.stream())
                .filter(path -> !path.isEmpty())
                .distinct()
                .toList()
                .forEach(path -> found.read(path, RealFileSystem.at(path)));
        return found;
    }

    void read(String path, FileSystem keys) {
        try {
            for (String name : keys.list("")) {
                if (name.equals(ClusterKey.FILE) || KeyShare.generationOf(name) > 0) {
                    KeyFiles.read(keys, name)
                            .ifPresentOrElse(
                                    content -> add(path, name, content),
                                    () -> unreadable.add("keys/" + name + " in " + path));
                }
            }
        } catch (IOException e) {
            LOG.debug("{} has no readable keys", path, e);
        }
    }

    private void add(String path, String name, byte[] content) {
        if (name.equals(ClusterKey.FILE)) {
            whole.add(content);
            return;
        }
        KeyShare.decode(content)
                .ifPresentOrElse(
                        share -> {
                            shares.add(share);
                            sharing.add(path);
                        },
                        () -> {
                            damaged = true;
                            LOG.warn("{} in {} is damaged", name, path);
                        });
    }

    /** The keys that two shares open, and the contents of the files with a whole key, which may be damaged. */
    List<byte[]> candidates() {
        List<byte[]> all = new ArrayList<>();
        Set<String> opened = new HashSet<>();
        for (KeyShare one : shares) {
            for (KeyShare other : shares) {
                String arrangement = one.generation() + " " + one.fingerprint();
                if (one.generation() == other.generation() && !opened.contains(arrangement)) {
                    one.openWith(other).ifPresent(key -> {
                        opened.add(arrangement);
                        all.add(key.bytes());
                    });
                }
            }
        }
        all.addAll(whole);
        return all;
    }

    boolean hasShares() {
        return !shares.isEmpty();
    }

    /** Whether a directory has a share of this key. */
    boolean hasShareOf(ClusterKey key) {
        return shares.stream().anyMatch(share -> KeyVersions.has(key, share.fingerprint()));
    }

    /** The system place that the newest share on the drives names. */
    Optional<String> formerSystem() {
        return formerSystem;
    }

    private Optional<KeyShare> newest() {
        return shares.stream().max(Comparator.comparingLong(KeyShare::generation));
    }

    List<String> unreadable() {
        return unreadable;
    }

    /** The message for an operator that explains why there is no key, and where to look for it. */
    String whyLost() {
        Optional<KeyShare> newest = newest();
        if (newest.isEmpty()) {
            return "keys/" + ClusterKey.FILE
                    + (whole.isEmpty() && !damaged
                            ? " is missing or unreadable"
                            : " is damaged, and no directory has an intact copy")
                    + ": bring it back";
        }
        String present = sharing.get(shares.indexOf(newest.get()));
        return "the cluster key needs two shares that belong together, and the one in " + present
                + " has no intact partner: bring back one of "
                + Stream.concat(
                                newest.get().directories().stream(),
                                Stream.of(newest.get().system()))
                        .filter(path -> !path.isEmpty() && !path.equals(present))
                        .collect(Collectors.joining(", "));
    }
}
