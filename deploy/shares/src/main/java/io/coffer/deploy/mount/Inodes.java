package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.FileEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The only stored facts that the {@link Views} of a share have in common. A path has one inode number in all of them, because Samba keeps its locks and
 * share modes by that number. Its row also has the ETag and the time that a user has last stored there. A view uses them only for a file that the store
 * has shown to its own user. Outside views, the number is the node's id. Thread-safe.
 */
final class Inodes {
    private static final Attributes UNKNOWN = new Attributes(false, "", 0, Instant.EPOCH, Instant.EPOCH);

    private final NodeTable table;
    private final LongSupplier newNumbers;

    Inodes(NodeTable table, LongSupplier newNumbers) {
        this.table = table;
        this.newNumbers = newNumbers;
    }

    /** Another user may have renamed the file or a folder above it, so the number is looked up each time. */
    long of(Inode node) throws IOException {
        if (node.export.isView() && !node.gone) {
            NodeTable.Row row = row(node.export, node.place, UNKNOWN);
            long number = table.child(row.parent(), row.name());
            node.inode = number != 0 ? number : assign(row);
        }
        return node.inode;
    }

    private synchronized long assign(NodeTable.Row row) throws IOException {
        long number = table.child(row.parent(), row.name());
        if (number == 0) {
            number = newNumbers.getAsLong();
            table.link(number, row);
        }
        return number;
    }

    private NodeTable.Row row(Export export, Inode.Place place, Attributes attributes) throws IOException {
        Inode folder = place.parent();
        return folder == null
                ? new NodeTable.Row(Tree.ROOT, export.name() + Views.SEPARATOR, attributes)
                : new NodeTable.Row(of(folder), place.name(), attributes);
    }

    /** Gives a node's number to the place to which it is about to move. */
    synchronized void pass(Inode node, Inode.Place to) throws IOException {
        if (node.export.isView()) {
            long number = of(node);
            free(node.export, to);
            table.link(number, row(node.export, to, node.attributes));
        }
    }

    /**
     * Releases the inode number of a path after its file or folder was deleted or moved. A moved file or folder keeps
     * its row.
     */
    synchronized void free(Export export, Inode.Place place) throws IOException {
        if (export.isView()) {
            NodeTable.Row row = row(export, place, UNKNOWN);
            long number = table.child(row.parent(), row.name());
            table.unlink(number, row.parent(), row.name());
            if (table.get(number)
                    .filter(kept -> kept.parent() == row.parent() && kept.name().equals(row.name()))
                    .isPresent()) {
                table.remove(number);
            }
        }
    }

    /**
     * Publishes a file's ETag and time to the other views, if this view's user has stored it. A user who may only read
     * changes nothing for others.
     */
    void announce(Inode node, Instant now) throws IOException {
        if (node.export.isView() && node.storedHere && node.draft == null && !node.isFolder()) {
            Attributes own = node.attributes;
            table.update(of(node), row(node.export, node.place, own.withTimes(own.modified(), now)));
        }
    }

    /** Whether another user has stored other content since this node last changed. */
    boolean isOutdated(Inode node) throws IOException {
        Attributes own = node.attributes;
        return node.export.isView()
                && !own.folder()
                && announced(of(node))
                        .filter(last -> !last.etag().equals(own.etag())
                                && last.changed().isAfter(own.changed()))
                        .isPresent();
    }

    /** The attributes of a new node, with the modification time that the writer of its content has set. */
    Attributes of(Inode folder, FileEntry entry, Instant now) throws IOException {
        Attributes own = Attributes.of(entry, now);
        return folder.export.isView()
                ? announced(table.child(of(folder), entry.name()))
                        .filter(last -> last.etag().equals(own.etag()))
                        .map(last -> own.withTimes(last.modified(), now))
                        .orElse(own)
                : own;
    }

    private Optional<Attributes> announced(long number) throws IOException {
        return table.get(number)
                .map(NodeTable.Row::attributes)
                .filter(last -> !last.etag().isEmpty());
    }
}
