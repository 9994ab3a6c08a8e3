package io.coffer.metaserver;

import io.coffer.common.backup.log.LogChain;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.metaserver.consensus.GroupImages;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.restore.RestoreProgress;
import io.coffer.metaserver.restore.RestoredMetadata;
import io.coffer.metaserver.store.StoreFiles;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Founds the metadata of a metaserver anew, in a directory that has none, from the files of {@link MetadataImages}. Nothing counts before
 * {@link #finish}: until then closing this leaves the directory as it was, unless it is told to {@link #keep} its work. Used by one thread.
 */
public final class MetadataRestore implements Closeable {
    private static final String DIRECTORY = "restoring";

    private static final String SCRATCH = "survey";
    private static final String LISTINGS = "listings";

    /** Names the backup to which the other files belong. */
    private static final String BACKUP = "backup-";

    /** The entries that a directory without metadata may have; the record of copies says nothing about its content. */
    private static final Set<String> HARMLESS = Set.of(DIRECTORY, "lost+found", "lock", "copies", MetaServer.FOUNDED);

    private final FileSystem metadata;
    private final FileSystem images;
    private RestoreProgress progress = RestoreProgress.silent();
    private boolean kept;

    private MetadataRestore(FileSystem metadata) {
        this.metadata = metadata;
        this.images = metadata.subdirectory(DIRECTORY);
    }

    /** Whether a directory has anything that a metaserver, or somebody else, may still need. */
    public static boolean isInUse(FileSystem metadata) throws IOException {
        return metadata.exists("") && !HARMLESS.containsAll(metadata.list(""));
    }

    /** Begins in a directory that isn't in use. */
    public static MetadataRestore begin(FileSystem metadata) throws IOException {
        MetadataRestore begun = new MetadataRestore(metadata);

        begun.images.createDirectories("");
        return begun;
    }

    /**
     * Deletes the remains of an interrupted restore, except the listings and the groups' files if it was of the same backup. The caller must check
     * those files, which may be incomplete or changed.
     *
     * @return whether there was such a restore
     */
    public boolean resume(String backup, RestoreProgress told) throws IOException {
        progress = told;
        boolean same = images.exists(BACKUP + backup);
        for (String name : images.list("")) {
            if (!same || !(name.startsWith(BACKUP) || name.startsWith(LISTINGS) || name.matches("[0-9]+"))) {
                images.deleteRecursively(name);
            }
        }
        images.syncDirectory("");
        images.replace(BACKUP + backup, new byte[0]);
        return same;
    }

    /** Makes {@link #close} leave the files for the next attempt. */
    public void keep() {
        kept = true;
    }

    /** Where the files go, under their relative paths. */
    public FileSystem files() {
        return images;
    }

    /**
     * Verifies every file of the states that are there now by its own checksums.
     *
     * @throws DamagedFileException if one is damaged
     */
    public void verify(Set<GroupId> groups) throws IOException {
        List<String> files = new ArrayList<>();
        for (GroupId group : groups) {
            String state = images.realPath(GroupImages.stateOf(group)).orElseThrow();
            if (!images.exists(GroupImages.stateOf(group))) {
                throw new DamagedFileException(state, "it is missing");
            }
            StoreFiles.verifyStructure(state);
            for (String file : images.list(GroupImages.stateOf(group))) {
                files.add(state + "/" + file);
            }
        }
        progress.expect(RestoreProgress.Stage.CHECKSUMS, files.size());
        Parallel.forEach("restore", RestoredMetadata.THREADS, files, file -> {
            StoreFiles.verifyFile(file);
            progress.advance(1);
        });
    }

    /**
     * Applies a log to the verified states.
     *
     * @return the groups at its end
     */
    public Set<GroupId> replay(Set<GroupId> groups, LogChain chain) throws IOException {
        return chain.length() == 0 ? groups : LogReplay.run(images, groups, chain, progress);
    }

    /** Opens the states that are there now. Close them before {@link #finish}. */
    public RestoredMetadata open(Set<GroupId> groups) throws IOException {
        Map<GroupId, String> states = new TreeMap<>();
        for (GroupId group : groups) {
            states.put(group, images.realPath(GroupImages.stateOf(group)).orElseThrow());
        }
        return RestoredMetadata.open(
                states,
                images.realPath(SCRATCH).orElseThrow(),
                images.realPath(LISTINGS).orElseThrow(),
                progress);
    }

    /**
     * From now on they are the metaserver's groups.
     *
     * @param raftAddress at which other metaservers will reach it; empty for a store of one process
     */
    public void finish(MetaServerIdentity identity, String raftAddress, Map<GroupId, LogPosition> positions)
            throws IOException {
        if (!raftAddress.isEmpty()) {
            metadata.replace(MetaServer.FOUNDED, new byte[0]);
        }
        GroupImages.install(metadata, DIRECTORY, identity.cluster(), new Peer(identity.node(), raftAddress), positions);
        identity.claim(metadata);
        close();
    }

    @Override
    public void close() throws IOException {
        if (!kept) {
            metadata.deleteRecursively(DIRECTORY);
        }
    }
}
