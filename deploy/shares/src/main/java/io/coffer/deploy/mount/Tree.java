package io.coffer.deploy.mount;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.core.header.Keys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the files and folders of the shares their nodes, and keeps those in step with the buckets. A listing is only a hint: a node is given up only
 * after the bucket was asked under the node's lock, which no change of the mount itself can overtake. Thread-safe; blocks.
 */
final class Tree {
    /** The id of the folder that contains the shares. */
    static final long ROOT = 1;

    /** How long an answer of the store is used. */
    static final Duration CACHE_LIFE = Duration.ofSeconds(2);

    final Ticker ticker;
    final Inodes inodes;
    final Views views;
    private final NodeTable table;
    private final InstantSource clock;

    /** Ganesha does not check that a handle belongs to the export that it names, so ids must not be guessable. */
    private final SecureRandom random = new SecureRandom();

    private final Map<String, Inode> tops = new TreeMap<>();

    /** A node that is in use stays the only one of its id. The others are dropped when memory is short. */
    private final Cache<Long, Inode> nodes = Caffeine.newBuilder().softValues().build();

    /** The new files that are not in their buckets yet. */
    private final Set<Inode> unstored = ConcurrentHashMap.newKeySet();

    Tree(List<Export> exports, Views views, NodeTable table, Ticker ticker, InstantSource clock) throws IOException {
        this.views = views;
        this.table = table;
        this.ticker = ticker;
        this.clock = clock;
        this.inodes = new Inodes(table, this::newId);
        for (Export export : exports) {
            tops.put(export.name(), newTop(export));
        }
        table.sync();
    }

    private Inode newTop(Export export) throws IOException {
        long id = table.child(ROOT, export.storedName());
        Attributes kept = table.get(id)
                .map(NodeTable.Row::attributes)
                .filter(attributes -> attributes.etag().equals(export.identity()))
                .orElse(null);
        Inode top = new Inode(
                kept == null ? newId() : id,
                export,
                new Inode.Place(null, export.storedName()),
                kept == null ? new Attributes(true, export.identity(), 0, now(), now()) : kept);
        table.link(top.id, top.row());
        return Objects.requireNonNullElse(nodes.asMap().putIfAbsent(top.id, top), top);
    }

    /** The top folder of a share, or that of a user's view. */
    Inode top(String name, int user) throws IOException {
        Inode top = tops.get(name);
        return top != null
                ? top
                : topOfView(views.at(name, user)
                        .orElseThrow(() -> new FileException(Reason.NOT_FOUND, "There is no such share.")));
    }

    private synchronized Inode topOfView(Export view) throws IOException {
        Inode known = load(table.child(ROOT, view.storedName())).orElse(null);
        return known != null ? known : newTop(view);
    }

    /** The export with this {@link Export#storedName}. */
    Optional<Export> export(String name) {
        return Optional.ofNullable(tops.get(name)).map(top -> top.export).or(() -> views.stored(name));
    }

    List<String> shareNames() {
        return Stream.concat(tops.keySet().stream(), views.shareNames().stream())
                .toList();
    }

    Instant now() {
        return clock.instant();
    }

    Map<String, Inode> tops() {
        return Collections.unmodifiableMap(tops);
    }

    Inode node(long id) throws IOException {
        return load(id).orElseThrow(Inode::stale);
    }

    Optional<Inode> load(long id) throws IOException {
        Inode cached = nodes.getIfPresent(id);
        if (cached != null) {
            return Optional.of(cached);
        }
        NodeTable.Row row = table.get(id).orElse(null);
        if (row == null) {
            return Optional.empty();
        }
        Inode parent = load(row.parent()).orElse(null);
        Export export = parent != null ? parent.export : row.parent() == ROOT ? viewIn(row) : null;
        if (export == null) {
            return Optional.empty();
        }
        Inode loaded = new Inode(id, export, new Inode.Place(parent, row.name()), row.attributes());
        return Optional.of(Objects.requireNonNullElse(nodes.asMap().putIfAbsent(id, loaded), loaded));
    }

    private @Nullable Export viewIn(NodeTable.Row top) {
        return views.stored(top.name())
                .filter(view -> view.identity().equals(top.attributes().etag()))
                .orElse(null);
    }

    /** The node that a name has, whatever the bucket says. */
    @Nullable
    Inode known(Inode folder, String name) throws IOException {
        long id = table.child(folder.id, name);
        return id == 0 ? null : load(id).filter(node -> !node.gone).orElse(null);
    }

    Inode lookUp(Inode folder, String name) throws IOException {
        try (Held _ = Held.paths(folder)) {
            String path = pathOf(folder, name);
            Inode known = known(folder, name);
            if (known != null && isCurrent(known)) {
                return known;
            }
            Listing listing = fresh(folder);
            FileEntry entry = listing != null
                    ? listing.get(name)
                    : folder.export.folders().findName(path).orElse(null);
            if (entry == null) {
                throw new FileException(Reason.NOT_FOUND, "There is no such file or folder.");
            }
            Inode adopted = adopt(folder, entry);
            if (listing == null && adopted.matches(entry)) {
                confirm(adopted);
            }
            return adopted;
        }
    }

    /** False if a fresh listing of the folder lacks the name. */
    boolean mayHave(Inode folder, String name) {
        Listing listing = fresh(folder);
        return listing == null || listing.get(name) != null;
    }

    String pathOf(Inode folder, String name) throws FileException {
        folder.requireAlive();
        String path = folder.pathOf(name);
        if (!Listing.isPossible(name) || path.getBytes(StandardCharsets.UTF_8).length >= Keys.MAX_BYTES) {
            throw new FileException(Reason.INVALID_NAME, "The name or the path is too long.");
        }
        return path;
    }

    /**
     * The attributes that clients see. Like a deleted file, a node that is gone keeps them while it is open.
     */
    Attributes attributes(Inode node) throws IOException {
        if (node.isFolder()) {
            node.requireAlive();
            return node.attributes;
        }
        if (!isCurrent(node) && node.handles.get() == 0) {
            throw Inode.stale();
        }
        Draft draft = node.draft;
        Attributes own = node.attributes;
        return draft == null ? own : own.withContent(own.etag(), draft.size());
    }

    /** Whether the bucket has this node, or had it a moment ago. A file with changes hides what happens to its object. */
    boolean isCurrent(Inode node) throws IOException {
        Inode.Place place = node.place;
        Long confirmed = node.confirmedNanos;
        if (node.gone || place.parent() == null) {
            return !node.gone;
        }
        if (node.draft == null && inodes.isOutdated(node)) {
            return verify(node);
        }
        if (node.draft != null || confirmed != null && ticker.nanos() - confirmed < CACHE_LIFE.toNanos()) {
            return true;
        }
        Listing listing = fresh(place.parent());
        return listing != null && node.matches(listing.get(place.name())) || verify(node);
    }

    /** Asks the bucket, and gives up a node that it no longer has. A folder stays, because it returns with the next file in it. */
    boolean verify(Inode node) throws IOException {
        return verify(node, false);
    }

    /** @param readable whether a large object of Swift is refused */
    boolean verify(Inode node, boolean readable) throws IOException {
        try (Held _ = node.isFolder() ? Held.paths(node) : Held.node(node)) {
            if (node.gone || node.draft != null) {
                return !node.gone;
            }
            Folders folders = node.export.folders();
            FileEntry entry = (readable ? folders.find(node.path()) : folders.findName(node.path())).orElse(null);
            if (node.matches(entry)) {
                list(node.place, entry);
                confirm(node);
                return true;
            }
            if (entry == null && node.isFolder()) {
                list(node.place, null);
            } else {
                retire(node, entry);
            }
            return false;
        }
    }

    void confirm(Inode node) {
        node.confirmedNanos = ticker.nanos();
    }

    Listing listing(Inode folder) throws IOException {
        try (Held _ = Held.node(folder)) {
            folder.requireAlive();
            Listing listing = fresh(folder);
            if (listing == null) {
                listing = new Listing(folder.export.folders(), folder.path(), ticker);
                unstoredIn(folder).map(Inode::entry).forEach(listing::put);
                folder.listing = listing;
            }
            return listing;
        }
    }

    Stream<Inode> unstoredIn(Inode folder) {
        return unstored.stream().filter(file -> file.parentId() == folder.id);
    }

    private @Nullable Listing fresh(Inode folder) {
        Listing listing = folder.listing;
        return listing != null && listing.isFresh(ticker) ? listing : null;
    }

    /** The node of an entry, which is new unless the name has one. */
    Inode adopt(Inode folder, FileEntry entry) throws IOException {
        try (Held _ = Held.of(folder.lock)) {
            Inode known = known(folder, entry.name());
            if (known != null) {
                return known;
            }
            Inode node = new Inode(
                    newId(), folder.export, new Inode.Place(folder, entry.name()), inodes.of(folder, entry, now()));
            nodes.put(node.id, node);
            table.link(node.id, node.row());
            return node;
        }
    }

    /** Records a change that the mount has made to a node that it has locked. */
    void publish(Inode node) throws IOException {
        if (node.isStored()) {
            node.storedHere = true;
            unstored.remove(node);
        } else {
            unstored.add(node);
        }
        list(node.place, node.entry());
        confirm(node);
        save(node);
        if (node.isStored()) {
            table.sync();
        }
    }

    void save(Inode node) throws IOException {
        table.update(node.id, node.row());
        inodes.announce(node, now());
    }

    /** Sets the times of a node. */
    void touch(Inode node, Instant modified) throws IOException {
        try (Held _ = Held.node(node)) {
            if (!node.gone) {
                node.attributes = node.attributes.withTimes(modified, now());
                save(node);
            }
        }
    }

    /** Gives a locked node another name, after its objects were renamed. */
    void move(Inode node, Inode folder, String name) throws IOException {
        Inode.Place from = node.place;
        Inode.Place to = new Inode.Place(folder, name);
        list(from, null);
        inodes.pass(node, to);
        try (Held _ = Held.of(folder.lock)) {
            node.place = to;
            table.link(node.id, node.row());
        }
        inodes.free(node.export, from);
        release(node, from);
        publish(node);
    }

    /**
     * Ends a locked node, and drops its changes.
     *
     * @param successor the entry that now has its name in the bucket
     */
    void retire(Inode node, @Nullable FileEntry successor) throws IOException {
        Draft draft = node.draft;
        unstored.remove(node);
        list(node.place, successor);
        node.gone = true;
        node.draft = null;
        if (draft != null) {
            draft.close();
        }
        table.remove(node.id);
        release(node, node.place);
    }

    /** Lets the next request ask the store for a folder's entries. */
    void forgetListing(@Nullable Inode folder) {
        if (folder != null) {
            try (Held _ = Held.of(folder.lock)) {
                folder.listing = null;
            }
        }
    }

    private void release(Inode node, Inode.Place place) throws IOException {
        Inode folder = place.parent();
        if (folder != null) {
            try (Held _ = Held.of(folder.lock)) {
                table.unlink(node.id, folder.id, place.name());
            }
        }
    }

    /**
     * Updates an entry in its folder's cached listing, or removes it if {@code entry} is null. It waits for a listing
     * that is being fetched, which may have missed the change.
     */
    private void list(Inode.Place place, @Nullable FileEntry entry) {
        Inode folder = place.parent();
        if (folder != null) {
            try (Held _ = Held.of(folder.lock)) {
                Listing listing = folder.listing;
                if (listing != null && entry != null) {
                    listing.put(entry);
                } else if (listing != null) {
                    listing.remove(place.name());
                }
            }
        }
    }

    private long newId() {
        return random.nextLong(ROOT + 1, Long.MAX_VALUE);
    }
}
