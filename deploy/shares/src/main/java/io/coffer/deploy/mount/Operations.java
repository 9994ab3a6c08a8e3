package io.coffer.deploy.mount;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The callbacks of libfuse's low-level interface. The numbers in the calls of {@link Request} are the positions of their C arguments. Thread-safe. */
final class Operations {
    private static final Logger LOG = LoggerFactory.getLogger(Operations.class);

    /** The members of {@code struct fuse_lowlevel_ops}, up to the last one that is used. */
    private static final List<String> MEMBERS = List.of(
            ("init destroy lookup forget getattr setattr readlink mknod mkdir unlink rmdir symlink rename link open read write"
                            + " flush release fsync opendir readdir releasedir fsyncdir statfs setxattr getxattr listxattr removexattr access create")
                    .split(" "));

    /** The offset of {@code want} in {@code struct fuse_conn_info}. */
    private static final int WANTED = 24;

    private static final int EXPORT_SUPPORT = 1 << 4;
    private static final int SET_SIZE = 1 << 3;
    private static final int SET_MODIFIED = 1 << 5;
    private static final int SET_MODIFIED_NOW = 1 << 8;
    private static final int O_ACCMODE = 3;
    private static final int O_TRUNC = 01000;
    private static final int RENAME_NOREPLACE = 1;
    private static final int EIO = 5;
    private static final int EXDEV = 18;
    private static final int EINVAL = 22;
    private static final int ENOTSUP = 95;

    @FunctionalInterface
    private interface Operation {
        /** Replies as its last step, unless it throws. */
        void run(Request request) throws IOException;
    }

    /** @param byNfs is noted at the open, because Samba's threads may write as root */
    private record Opened(Contents.Handle handle, boolean byNfs) {}

    private final Native c;
    private final Tree tree;
    private final Names names;
    private final Contents contents;
    private final Attributes root;
    private final Map<Long, Opened> handles = new ConcurrentHashMap<>();
    private final AtomicLong lastHandle = new AtomicLong();

    Operations(Native c, Tree tree, Contents contents) {
        this.c = c;
        this.tree = tree;
        this.names = new Names(tree, contents);
        this.contents = contents;
        this.root = new Attributes(true, "", 0, tree.now(), tree.now());
    }

    /** A {@code struct fuse_lowlevel_ops}. libfuse answers for the members that stay empty. */
    MemorySegment table(Arena arena) {
        Map<String, Operation> all = new HashMap<>();
        all.put("lookup", this::lookUp);
        all.put("getattr", this::getAttributes);
        all.put("setattr", this::setAttributes);
        all.put("mkdir", this::makeFolder);
        all.put("unlink", this::removeFile);
        all.put("rmdir", this::removeFolder);
        all.put("rename", this::rename);
        all.put("create", this::create);
        all.put("open", this::open);
        all.put(
                "read",
                request -> request.replyBytes(
                        contents.read(handle(request, 4).file(), request.number(3), (int) request.number(2))));
        all.put("write", this::write);
        all.put("flush", this::flush);
        all.put("fsync", this::sync);
        all.put("release", this::release);
        all.put("readdir", this::list);
        all.put("statfs", Request::replySpace);
        List.of("mknod", "symlink", "link").forEach(name -> all.put(name, request -> request.reply(ENOTSUP)));

        MemorySegment table = arena.allocate(JAVA_LONG, MEMBERS.size());
        all.forEach((name, operation) -> table.setAtIndex(
                JAVA_LONG, MEMBERS.indexOf(name), c.address(arguments -> run(name, operation, arguments))));
        table.setAtIndex(JAVA_LONG, MEMBERS.indexOf("init"), c.address(arguments -> {
            MemorySegment connection = Native.at(arguments[1], WANTED + Integer.BYTES);
            connection.set(JAVA_INT, WANTED, connection.get(JAVA_INT, WANTED) | EXPORT_SUPPORT);
        }));
        return table;
    }

    private void run(String name, Operation operation, long[] arguments) {
        try (Request request = new Request(c, arguments)) {
            try {
                operation.run(request);
            } catch (FileException e) {
                if (e.reason() == Reason.FAILED || e.reason() == Reason.NO_SPACE) {
                    LOG.warn("{} has failed: {}", name, e.getMessage());
                }
                // EXDEV makes a program such as mv copy the files instead of renaming them.
                request.reply(e.reason() == Reason.UNSUPPORTED && name.equals("rename") ? EXDEV : errno(e.reason()));
            } catch (CharacterCodingException e) {
                request.reply(EINVAL);
            } catch (IOException | RuntimeException e) {
                LOG.error("{} has failed", name, e);
                request.reply(EIO);
            }
        }
    }

    private static int errno(Reason reason) {
        return switch (reason) {
            case NOT_FOUND -> 2;
            case FAILED -> EIO;
            case DENIED -> 13;
            case EXISTS -> 17;
            case NOT_FOLDER -> 20;
            case IS_FOLDER -> 21;
            case TOO_LARGE -> 27;
            case NO_SPACE -> 28;
            case INVALID_NAME -> 36;
            case NOT_EMPTY -> 39;
            case UNSUPPORTED -> ENOTSUP;
            case CHANGED -> 116;
            case QUOTA -> 122;
        };
    }

    /**
     * Whether a creation or truncation must be stored at once. NFS promises that, and has no close that could report a failure later. Its clients
     * report a failed commit, so their writes need no check. Ganesha acts as root or as the owner, and Samba as its users.
     */
    private static boolean isNfs(Request request) {
        return request.user() == 0 || request.user() == Mount.OWNER;
    }

    /**
     * Returns a node after checking that the request's user may access it. Open files skip this check, because it was
     * made when they were opened.
     */
    private Inode node(Request request, long id) throws IOException {
        Inode node = tree.node(id);
        node.requireOpenTo(request.user());
        return node;
    }

    /** Samba also reads attributes as root. Root can do nothing else in a view, because Ganesha acts as root too. */
    private Request.Entry entry(Request request, long id) throws IOException {
        if (id <= Tree.ROOT) {
            return new Request.Entry(id, id, root, id == Tree.ROOT);
        }
        Inode node = request.user() == 0 ? tree.node(id) : node(request, id);
        return entry(node, tree.attributes(node));
    }

    /** The top folder of a view depends on the sender of its lookup, so the kernel must not keep it. */
    private Request.Entry entry(Inode node, Attributes attributes) throws IOException {
        boolean personal = node.export.isView() && node.place.parent() == null;
        return new Request.Entry(node.id, tree.inodes.of(node), attributes, attributes.folder() && !personal);
    }

    /** The kernel keeps no attributes, so each server gets its own answer. */
    private void getAttributes(Request request) throws IOException {
        Request.Entry entry = entry(request, request.id());
        Attributes shown = isNfs(request) ? entry.attributes().forNfs(tree.now()) : entry.attributes();
        request.replyAttributes(new Request.Entry(entry.id(), entry.inode(), shown, entry.kept()));
    }

    /** The kernel resolves an NFS handle by looking up {@code .} in its node, and {@code ..} in a folder. */
    private void lookUp(Request request) throws IOException {
        String name = request.name(2);
        long id;
        if (name.equals(".")) {
            id = request.id();
        } else if (name.equals("..")) {
            id = parentOf(request.id());
        } else if (request.id() == Tree.ROOT) {
            // Samba examines a share's folder as root before its user enters it. Root then finds a stand-in, whose id
            // is negative.
            id = request.user() == 0 && tree.views.isVacant(name)
                    ? -Listing.position(name)
                    : tree.top(name, request.user()).id;
        } else {
            id = tree.lookUp(node(request, request.id()), name).id;
        }
        request.replyEntry(entry(request, id));
    }

    private long parentOf(long id) throws IOException {
        return id == Tree.ROOT ? id : tree.node(id).parentId();
    }

    /** Changes of the owner and the mode are accepted and ignored, because many programs make them after each copy. */
    private void setAttributes(Request request) throws IOException {
        Inode node = node(request, request.id());
        int wanted = (int) request.number(3);
        if ((wanted & SET_SIZE) != 0) {
            contents.truncate(node, request.size(2), isNfs(request) || request.number(4) == 0);
        }
        if ((wanted & SET_MODIFIED) != 0) {
            contents.setModified(node, (wanted & SET_MODIFIED_NOW) != 0 ? tree.now() : request.modified(2));
        }
        request.replyAttributes(entry(node, tree.attributes(node)));
    }

    private void makeFolder(Request request) throws IOException {
        Inode made = names.makeFolder(node(request, request.id()), request.name(2));
        request.replyEntry(entry(made, made.attributes));
    }

    private void removeFile(Request request) throws IOException {
        names.removeFile(node(request, request.id()), request.name(2));
        request.reply(0);
    }

    private void removeFolder(Request request) throws IOException {
        names.removeFolder(node(request, request.id()), request.name(2));
        request.reply(0);
    }

    private void rename(Request request) throws IOException {
        int flags = (int) request.number(5);
        if ((flags & ~RENAME_NOREPLACE) != 0) {
            request.reply(EINVAL);
            return;
        }
        names.rename(
                node(request, request.id()),
                request.name(2),
                node(request, request.number(3)),
                request.name(4),
                flags == 0);
        request.reply(0);
    }

    private void create(Request request) throws IOException {
        Contents.Handle handle = names.create(node(request, request.id()), request.name(2), isNfs(request));
        request.replyCreated(entry(handle.file(), handle.file().attributes), 4, register(handle, request));
    }

    private void open(Request request) throws IOException {
        int flags = request.openFlags(2);
        Contents.Handle handle = contents.open(node(request, request.id()), (flags & (O_ACCMODE | O_TRUNC)) != 0);
        if ((flags & O_TRUNC) != 0) {
            try {
                contents.truncate(handle.file(), 0, isNfs(request));
            } catch (IOException e) {
                contents.release(handle);
                throw e;
            }
        }
        request.replyOpened(2, register(handle, request));
    }

    private long register(Contents.Handle handle, Request request) {
        long number = lastHandle.incrementAndGet();
        handles.put(number, new Opened(handle, isNfs(request)));
        return number;
    }

    private Contents.Handle handle(Request request, int fileInfo) {
        return opened(request, fileInfo).handle();
    }

    private Opened opened(Request request, int fileInfo) {
        return Objects.requireNonNull(handles.get(request.handle(fileInfo)));
    }

    private void write(Request request) throws IOException {
        Opened opened = opened(request, 5);
        contents.write(opened.handle().file(), request.number(4), request.bytes(2), !opened.byNfs());
        request.replyWritten(request.number(3));
    }

    /** The kernel sends this for each close, and gives its result to the caller. */
    private void flush(Request request) throws IOException {
        contents.flush(handle(request, 2));
        request.reply(0);
    }

    private void sync(Request request) throws IOException {
        Opened opened = opened(request, 3);
        if (!opened.byNfs()) {
            contents.requireNoLostChanges(opened.handle().file());
        }
        contents.commit(opened.handle().file());
        request.reply(0);
    }

    private void release(Request request) throws IOException {
        contents.release(
                Objects.requireNonNull(handles.remove(request.handle(2))).handle());
        request.reply(0);
    }

    private void list(Request request) throws IOException {
        Request.Entries entries = request.entries(request.number(2));
        long after = request.number(3);
        if (after < 1) {
            entries.add(".", request.id(), true, 1);
        }
        if (after < 2) {
            entries.add("..", parentOf(request.id()), true, 2);
        }
        if (request.id() == Tree.ROOT) {
            long position = 2;
            for (Inode top : tree.tops().values()) {
                if (++position > after && !entries.add(top.export.name(), top.id, true, position)) {
                    break;
                }
            }
        } else {
            listFolder(node(request, request.id()), after, entries);
        }
        entries.reply();
    }

    /** The kernel finds the name of a folder's handle by its id in this list. The id of any other entry is never used. */
    private void listFolder(Inode folder, long after, Request.Entries entries) throws IOException {
        for (Map.Entry<Long, FileEntry> next : tree.listing(folder).after(after).entrySet()) {
            FileEntry entry = next.getValue();
            Inode known = entry.folder() ? tree.known(folder, entry.name()) : null;
            if (!entries.add(entry.name(), known == null ? next.getKey() : known.id, entry.folder(), next.getKey())) {
                return;
            }
        }
    }
}
