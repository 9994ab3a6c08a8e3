package io.coffer.metaserver.state.rewrite;

import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.state.content.StoredAssembly;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.object.ChainRules;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives a key its own rows of parts and pieces before their runs are moved. Copies share these rows, and a copy may be in a bucket with another
 * policy. The extents stay shared.
 */
final class PrivateContent {
    private final PartitionScope scope;
    private final Transaction tx;

    /** The chains that only versions which move together use. The check reads all pieces, so a command makes it once. */
    private final Set<Long> privateChains = new HashSet<>();

    PrivateContent(PartitionScope scope) {
        this.scope = scope;
        this.tx = scope.tx();
    }

    /** Returns the assembly if it has only the caller's reference. Otherwise that reference moves to a copy, which the caller stores. */
    Content.Assembly of(Content.Assembly content, String key) throws RefusedException {
        UploadId upload = content.upload();
        StoredAssembly assembly = ContentReader.assembly(tx, upload);
        if (assembly.references() == 1) {
            return content;
        }
        UploadId copy = new UploadId(upload.high(), scope.stamp().tick());
        for (Map.Entry<byte[], StoredPart> row :
                rows(ContentRows.PARTS, ContentRows.assembly(upload)).entrySet()) {
            StoredPart part = row.getValue();
            tx.put(
                    ContentRows.PARTS,
                    ContentRows.part(copy, ContentRows.partNumber(row.getKey())),
                    part.withContent((Content.Runs) share(part.content())));
        }
        tx.put(
                ContentRows.ASSEMBLIES,
                ContentRows.assembly(copy),
                new StoredAssembly(1, assembly.layout(), scope.bucket(), key, assembly.completion()));
        ContentRules.countAssembly(tx, upload, -1);
        return new Content.Assembly(copy);
    }

    /** Returns the chain if only the selected versions of this key use it. Otherwise all those versions get one copy of it, and are stored. */
    Content.Chain of(Content.Chain chain, String key, Predicate<StoredVersion> movesAlong) throws RefusedException {
        if (privateChains.contains(chain.id())) {
            return chain;
        }
        Map<byte[], StoredPiece> pieces = rows(ContentRows.PIECES, Keys.number(chain.id()));
        long references =
                pieces.values().stream().mapToLong(StoredPiece::references).sum();
        List<User> users = references == 1
                ? List.of()
                : users(chain.id(), key).stream()
                        .filter(user -> movesAlong.test(user.version()))
                        .toList();
        long id = references == 1 || references == users.size() ? chain.id() : copy(pieces, users);
        privateChains.add(id);
        return new Content.Chain(id, chain.length(), chain.parts());
    }

    private record User(Table<StoredVersion> table, ByteBuffer row, StoredVersion version, Content.Chain chain) {}

    private List<User> users(long id, String key) {
        List<User> users = new ArrayList<>();
        byte[] object = ObjectRows.object(scope.bucket(), key);
        addUsers(ObjectRows.OBJECTS, object, Keys.after(object), id, users);
        byte[] versions = Keys.escaped(scope.bucket(), Keys.utf8(key));
        addUsers(ObjectRows.VERSIONS, versions, Keys.successor(versions), id, users);
        if (Histories.find(tx, scope.bucket()) != null) {
            byte[] kept = HistoryRows.kept(versions);
            addUsers(HistoryRows.KEPT, kept, Keys.successor(kept), id, users);
        }
        return users;
    }

    private void addUsers(Table<StoredVersion> table, byte[] from, byte @Nullable [] to, long id, List<User> users) {
        try (Rows<StoredVersion> rows = tx.scan(table, from, to)) {
            for (; rows.valid(); rows.next()) {
                StoredVersion version = rows.value();
                if (version.content() instanceof Content.Chain chain && chain.id() == id) {
                    users.add(new User(table, ByteBuffer.wrap(rows.key()), version, chain));
                }
            }
        }
    }

    /** Returns the id of the copy. */
    private long copy(Map<byte[], StoredPiece> pieces, List<User> users) throws RefusedException {
        long id = scope.stamp().tick();
        long longest =
                users.stream().mapToLong(user -> user.chain().length()).max().orElseThrow();
        for (Map.Entry<byte[], StoredPiece> row : pieces.entrySet()) {
            StoredPiece piece = row.getValue();
            if (piece.offset() < longest) {
                tx.put(
                        ContentRows.PIECES,
                        ContentRows.piece(id, ContentRows.pieceEnd(row.getKey())),
                        new StoredPiece(piece.offset(), share(piece.content()), 0));
            }
        }
        for (User user : users) {
            Content.Chain own =
                    new Content.Chain(id, user.chain().length(), user.chain().parts());
            ChainRules.count(tx, own, 1);
            tx.put(
                    user.table(),
                    ScalarRows.BYTES.encode(user.row()),
                    user.version().withContent(own));
            ContentRules.retireReplaced(tx, scope.stamp(), user.chain());
        }
        return id;
    }

    private Content share(Content content) throws RefusedException {
        SealFences.moved(tx, content);
        return ContentRules.share(scope, content);
    }

    private <V> Map<byte[], V> rows(Table<V> table, byte[] prefix) {
        Map<byte[], V> found = new TreeMap<>(Arrays::compareUnsigned);
        try (Rows<V> rows = tx.scanPrefix(table, prefix)) {
            for (; rows.valid(); rows.next()) {
                found.put(rows.key(), rows.value());
            }
        }
        return found;
    }
}
