package io.coffer.gateway.api.admin.delivery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.delivery.link.LinkBook;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Reads and changes the signing keys and links of buckets. Thread-safe. */
final class LinkBooks {
    /** Below what the metadata take for a document, which a thousand links with long keys could exceed. */
    private static final int MAX_BYTES = 1_000_000;

    private final AdminDependencies dependencies;
    private final DeliveryDependencies delivery;
    private final Sealer sealer;

    @FunctionalInterface
    interface Change {
        LinkBook of(LinkBook before) throws RequestException;
    }

    LinkBooks(AdminDependencies dependencies, DeliveryDependencies delivery) {
        this.dependencies = dependencies;
        this.delivery = delivery;
        this.sealer = delivery.sealer();
    }

    /** Without the links that have ended. */
    LinkBook read(Bucket bucket) throws RequestException {
        return live(LinkBook.of(bucket, delivery.documents(), sealer));
    }

    /** Changes the book as it is stored by then, and drops the links that have ended. */
    void change(Bucket bucket, Change change) throws RequestException {
        dependencies.buckets().change(bucket, DocumentKind.DELIVERY, before -> {
            LinkBook after =
                    change.of(before == null ? LinkBook.EMPTY : live(LinkBook.open(sealer, bucket.id(), before)));
            ByteBuffer sealed = after.seal(sealer, bucket.id());
            if (sealed.remaining() > MAX_BYTES) {
                throw new RequestException(RequestError.LIMIT_EXCEEDED, "The bucket has no room for more links.");
            }
            return sealed;
        });
    }

    private LinkBook live(LinkBook book) {
        long now = dependencies.clock().millis();
        return book.withoutLinks(link -> link.pass().expiresMillis() <= now);
    }

    /** So many random bytes, in hexadecimal digits. */
    String random(int bytes) {
        byte[] random = new byte[bytes];
        dependencies.secrets().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
