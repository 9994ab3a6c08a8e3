package io.coffer.gateway.feature.inventory;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Reads and changes the document that holds the inventories of a bucket, with the state of their reports. Thread-safe. */
final class StoredInventories {
    /** Every report rewrites the whole document a few times, so the limit is lower than Amazon's. It is also the size of Amazon's page. */
    static final int MAX_INVENTORIES = 100;

    private final BucketDocuments documents;
    private final BucketService buckets;

    /** The inventories by their ids. */
    record Document(List<Inventory> inventories) {
        static Document decode(ByteBuffer bytes) {
            return JsonMapper.shared()
                    .readValue(StandardCharsets.UTF_8.decode(bytes.duplicate()).toString(), Document.class);
        }

        ByteBuffer encode() {
            return ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(this));
        }
    }

    /** Null stands for no inventory on both sides. It is called again after a conflict. */
    @FunctionalInterface
    interface Change {
        @Nullable
        Inventory of(@Nullable Inventory stored) throws RequestException;
    }

    StoredInventories(BucketDocuments documents, BucketService buckets) {
        this.documents = documents;
        this.buckets = buckets;
    }

    List<Inventory> of(Bucket bucket) throws RequestException {
        Document found = documents.find(bucket, DocumentKind.INVENTORY, Document.class, Document::decode);
        return found == null ? List.of() : found.inventories();
    }

    /** Changes one inventory as it is stored by then, and returns the bucket with the change. */
    Bucket change(Bucket bucket, String id, Change change) throws RequestException {
        return buckets.change(bucket, DocumentKind.INVENTORY, before -> encode(changed(decode(before), id, change)));
    }

    /** The same for a client, who may expect a revision of all configurations. Returns their new revision. */
    String configure(Bucket bucket, String id, ExpectedRevision expected, Change change) throws RequestException {
        AtomicReference<String> revision = new AtomicReference<>();
        buckets.change(bucket, DocumentKind.INVENTORY, stored -> {
            List<Inventory> before = decode(stored);
            expected.require(Inventories.revisionOf(before));
            List<Inventory> after = changed(before, id, change);
            revision.set(Inventories.revisionOf(after));
            return encode(after);
        });
        return Objects.requireNonNull(revision.get());
    }

    private static List<Inventory> changed(List<Inventory> before, String id, Change change) throws RequestException {
        Map<String, Inventory> all = new TreeMap<>();
        before.forEach(one -> all.put(one.configuration().id(), one));
        Inventory changed = change.of(all.remove(id));
        if (changed != null) {
            all.put(id, changed);
        }
        if (all.size() > MAX_INVENTORIES) {
            throw new RequestException(
                    RequestError.TOO_MANY_CONFIGURATIONS,
                    "A bucket can have at most " + MAX_INVENTORIES + " inventories.");
        }
        return List.copyOf(all.values());
    }

    private static List<Inventory> decode(@Nullable ByteBuffer stored) {
        return stored == null ? List.of() : Document.decode(stored).inventories();
    }

    private static @Nullable ByteBuffer encode(List<Inventory> all) {
        return all.isEmpty() ? null : new Document(all).encode();
    }

    /** NoSuchConfiguration if there is none. */
    static Inventory require(Bucket bucket, @Nullable Inventory found) throws RequestException {
        if (found == null) {
            throw new RequestException(RequestError.NO_SUCH_CONFIGURATION).with("BucketName", bucket.name());
        }
        return found;
    }
}
