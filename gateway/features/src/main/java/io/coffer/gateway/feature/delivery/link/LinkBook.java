package io.coffer.gateway.feature.delivery.link;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.Resealer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bucket's signing keys and listed links, each by its id. It is stored as one sealed document; see
 * {@code docs/internals/formats/delivery-links.md}. Immutable.
 */
public record LinkBook(Map<String, SigningKey> keys, Map<String, ListedLink> links) {
    public static final LinkBook EMPTY = new LinkBook(Map.of(), Map.of());

    private static final Logger LOG = LoggerFactory.getLogger(LinkBook.class);
    private static final int FIRST_VERSION = 1;

    /** Written only if a link has a listing. */
    private static final int WITH_LISTINGS = 2;

    public LinkBook {
        keys = Collections.unmodifiableMap(new TreeMap<>(keys));
        links = Collections.unmodifiableMap(new TreeMap<>(links));
    }

    public LinkBook with(SigningKey key) {
        Map<String, SigningKey> more = new HashMap<>(keys);
        more.put(key.id(), key);
        return new LinkBook(more, links);
    }

    public LinkBook with(ListedLink link) {
        Map<String, ListedLink> more = new HashMap<>(links);
        more.put(link.id(), link);
        return new LinkBook(keys, more);
    }

    public LinkBook withoutKey(String id) {
        Map<String, SigningKey> fewer = new HashMap<>(keys);
        fewer.remove(id);
        return new LinkBook(fewer, links);
    }

    public LinkBook withoutLinks(Predicate<ListedLink> which) {
        Map<String, ListedLink> fewer = new HashMap<>(links);
        fewer.values().removeIf(which);
        return new LinkBook(keys, fewer);
    }

    public ByteBuffer seal(Sealer sealer, BucketId bucket) {
        return sealer.seal(sealedFor(bucket), encode());
    }

    /** The book of a bucket, as of the bucket's revision or later. */
    public static LinkBook of(Bucket bucket, BucketDocuments documents, Sealer sealer) throws RequestException {
        LinkBook book = documents.find(
                bucket, DocumentKind.DELIVERY, LinkBook.class, document -> open(sealer, bucket.id(), document));
        return book == null ? EMPTY : book;
    }

    /** InternalError if the document is not what was sealed for this bucket. */
    public static LinkBook open(Sealer sealer, BucketId bucket, ByteBuffer sealed) throws RequestException {
        try {
            return decode(sealer.open(sealedFor(bucket), sealed));
        } catch (GeneralSecurityException | IOException e) {
            LOG.error("the delivery links of bucket {} cannot be read: {}", bucket.value(), e.getMessage());
            throw new RequestException(RequestError.INTERNAL_ERROR);
        }
    }

    public static void resealAll(BucketService buckets, Resealer resealer) throws RefusedException, RequestException {
        buckets.resealAll(DocumentKind.DELIVERY, (bucket, book) -> resealer.bytes(sealedFor(bucket.id()), book));
    }

    /** Like {@link #of}, but a damaged book counts as empty, because none of its links works. */
    public static LinkBook readable(Bucket bucket, BucketDocuments documents, Sealer sealer) throws RequestException {
        try {
            return of(bucket, documents, sealer);
        } catch (RequestException e) {
            if (e.error() != RequestError.INTERNAL_ERROR) {
                throw e;
            }
            return EMPTY;
        }
    }

    private static String sealedFor(BucketId bucket) {
        return "delivery-links/" + bucket.value();
    }

    byte[] encode() {
        boolean listings = links.values().stream().anyMatch(link -> link.pass().listing());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(listings ? WITH_LISTINGS : FIRST_VERSION);
            out.writeInt(keys.size());
            for (SigningKey key : keys.values()) {
                out.writeUTF(key.id());
                out.writeUTF(key.secret());
                out.writeLong(key.createdMillis());
                out.writeUTF(key.maker());
                out.writeBoolean(key.managedKeys());
            }
            out.writeInt(links.size());
            for (ListedLink link : links.values()) {
                out.writeUTF(link.id());
                out.writeUTF(link.secret());
                write(link.pass(), out);
                if (listings) {
                    out.writeBoolean(link.pass().listing());
                }
                out.writeUTF(link.passwordHash());
                out.writeLong(link.createdMillis());
                out.writeUTF(link.maker());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(Pass pass, DataOutputStream out) throws IOException {
        out.writeUTF(pass.path());
        out.writeBoolean(pass.folder());
        out.writeLong(pass.expiresMillis());
        out.writeUTF(pass.address());
        out.writeBoolean(pass.shared());
        out.writeBoolean(pass.managedKeys());
    }

    static LinkBook decode(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        int version = in.readByte();
        if (version != FIRST_VERSION && version != WITH_LISTINGS) {
            throw new IOException("the document has an unknown version");
        }
        Map<String, SigningKey> keys = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            SigningKey key = new SigningKey(in.readUTF(), in.readUTF(), in.readLong(), in.readUTF(), in.readBoolean());
            keys.put(key.id(), key);
        }
        Map<String, ListedLink> links = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            ListedLink link = new ListedLink(
                    in.readUTF(), in.readUTF(), readPass(in, version), in.readUTF(), in.readLong(), in.readUTF());
            links.put(link.id(), link);
        }
        return new LinkBook(keys, links);
    }

    private static Pass readPass(DataInputStream in, int version) throws IOException {
        return new Pass(
                in.readUTF(),
                in.readBoolean(),
                in.readLong(),
                in.readUTF(),
                in.readBoolean(),
                in.readBoolean(),
                version == WITH_LISTINGS && in.readBoolean());
    }
}
