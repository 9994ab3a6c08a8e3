package io.coffer.deploy.mount;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.api.files.UploadRoom;
import io.coffer.gateway.feature.website.ContentTypes;
import java.io.IOException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * Creates, removes and renames files and folders. The kernel runs only one of these operations in a folder at a time. Thread-safe; blocks.
 */
final class Names {
    private static final Logger LOG = LoggerFactory.getLogger(Names.class);

    private final Tree tree;
    private final Contents contents;

    Names(Tree tree, Contents contents) {
        this.tree = tree;
        this.contents = contents;
    }

    /** @param atOnce whether the empty file must be in the bucket when this returns; otherwise it appears there with its first commit */
    Contents.Handle create(Inode folder, String name, boolean atOnce) throws IOException {
        try (Held _ = Held.paths(folder)) {
            String path = vacate(folder, name);
            Folders folders = folder.export.folders();
            if (tree.mayHave(folder, name) ? folders.find(path).isPresent() : folders.isFolder(path)) {
                throw exists(folder);
            }
            UploadRoom room = new UploadRoom(folders);
            String etag = "";
            try {
                // Both calls also refuse a file that another client has stored since the folder was listed.
                if (atOnce) {
                    etag = putEmpty(folders, path);
                } else {
                    room.require(path, UploadRoom.Condition.NEW, 0, false, 0);
                }
            } catch (FileException e) {
                throw e.reason() == Reason.CHANGED ? exists(folder) : e;
            }
            Inode file = tree.adopt(folder, new FileEntry(name, false, 0, tree.now(), etag));
            try (Held _ = Held.of(file.lock)) {
                if (!atOnce) {
                    contents.newDraft(file, room);
                }
                tree.publish(file);
            }
            tree.touch(folder, tree.now());
            return contents.hold(file, true);
        }
    }

    private static String putEmpty(Folders folders, String path) throws FileException {
        return translate(() -> folders.s3()
                        .putObject(
                                put -> put.bucket(folders.bucket())
                                        .key(path)
                                        .contentType(ContentTypes.guess(path))
                                        .contentMD5(Folders.EMPTY_MD5)
                                        .ifNoneMatch("*"),
                                RequestBody.empty()))
                .eTag();
    }

    Inode makeFolder(Inode folder, String name) throws IOException {
        try (Held _ = Held.paths(folder)) {
            try {
                folder.export.folders().makeFolder(vacate(folder, name));
            } catch (FileException e) {
                throw e.reason() == Reason.EXISTS ? exists(folder) : e;
            }
            Inode made = tree.adopt(folder, FileEntry.ofFolder(name));
            tree.publish(made);
            tree.touch(folder, tree.now());
            return made;
        }
    }

    /** Returns the path of a new name, and ends the node that a vanished file or folder has left there. */
    private String vacate(Inode folder, String name) throws IOException {
        folder.requireWritable();
        String path = tree.pathOf(folder, name);
        Inode known = tree.known(folder, name);
        if (known != null) {
            if (tree.verify(known)) {
                throw exists(folder);
            }
            if (!known.gone) {
                tree.retire(known, null);
            }
        }
        return path;
    }

    private FileException exists(Inode folder) {
        tree.forgetListing(folder);
        return new FileException(Reason.EXISTS, "A file or folder of this name exists.");
    }

    void removeFile(Inode folder, String name) throws IOException {
        folder.requireWritable();
        Inode file = tree.lookUp(folder, name);
        try (Held _ = Held.node(file)) {
            try {
                if (file.isStored()) {
                    folder.export.folders().removeFile(file.path());
                }
            } catch (FileException e) {
                // Another client may have deleted the object under a file that still shows.
                if (e.reason() != Reason.NOT_FOUND) {
                    throw e;
                }
            }
            contents.forgetLosses(file);
            tree.retire(file, null);
            tree.inodes.free(file.export, file.place);
            keep(folder);
        }
    }

    void removeFolder(Inode folder, String name) throws IOException {
        folder.requireWritable();
        try (Held _ = Held.paths(folder)) {
            Inode empty = tree.lookUp(folder, name);
            requireNoNewFiles(empty);
            folder.export.folders().removeFolder(empty.path());
            tree.retire(empty, null);
            tree.inodes.free(empty.export, empty.place);
            keep(folder);
        }
    }

    private void requireNoNewFiles(Inode folder) throws FileException {
        if (tree.unstoredIn(folder).findAny().isPresent()) {
            throw new FileException(Reason.NOT_EMPTY, "The folder is not empty.");
        }
    }

    /** A file is stored before it is renamed, so the file that it replaces is never lost for changes that turn out to be unstorable. */
    void rename(Inode from, String name, Inode to, String newName, boolean replace) throws IOException {
        from.requireWritable();
        if (!from.export.equals(to.export)) {
            throw new FileException(Reason.UNSUPPORTED, "A file cannot be renamed into another share.");
        }
        Inode source = tree.lookUp(from, name);
        try (Held held = source.isFolder() ? Held.of(source.paths.writeLock()) : Held.node(source)) {
            String path = tree.pathOf(to, newName);
            Inode target = tree.known(to, newName);
            if (source.equals(target)) {
                return;
            }
            contents.writers.requireNoOther(source);
            if (!source.isFolder()) {
                contents.commit(source);
            }
            source.requireAlive();
            if (target != null && target.isFolder()) {
                requireNoNewFiles(target);
            } else if (target != null) {
                held.and(target.lock);
            }
            try {
                from.export.folders().rename(source.path(), path, replace);
            } catch (FileException e) {
                // Some files of a folder may have moved.
                Stream.of(from, to, source).forEach(tree::forgetListing);
                throw e;
            }
            if (target != null) {
                tree.retire(target, null);
            }
            contents.forgetLosses(source);
            tree.move(source, to, newName);
            if (!from.equals(to)) {
                keep(from);
            }
            tree.touch(to, tree.now());
        }
    }

    /**
     * Creates a folder's marker if the folder would otherwise vanish with its last entry. A failure is only logged,
     * because the change that emptied the folder has already been made.
     */
    private void keep(Inode folder) throws IOException {
        Folders folders = folder.export.folders();
        try {
            if (folder.place.parent() != null && !folders.isFolder(folder.path())) {
                folders.makeFolder(folder.path());
            }
        } catch (FileException e) {
            LOG.warn(
                    "share {}: the empty folder '{}' cannot be kept: {}",
                    folder.export.name(),
                    folder.path(),
                    e.getMessage());
        }
        tree.touch(folder, tree.now());
    }
}
