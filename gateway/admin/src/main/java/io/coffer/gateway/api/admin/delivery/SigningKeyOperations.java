package io.coffer.gateway.api.admin.delivery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.work.Issuers;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.feature.delivery.link.SigningKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The keys with which applications sign a bucket's links. To rotate one, make another, give it to the application, and delete the first. Thread-safe. */
public final class SigningKeyOperations {
    static final int MAX_KEYS = 8;

    private static final int ID_BYTES = 4;
    private static final int SECRET_BYTES = 32;

    private final AdminDependencies dependencies;
    private final Callers callers;
    private final LinkBooks books;
    private final Issuers issuers;

    /** A signing key, without its secret. */
    public record ShownSigningKey(
            String id,

            @Meaning("Whether its links open objects under SSE-KMS.")
            boolean opensKmsObjects,

            String created,
            String createdBy,

            @Meaning(
                    "The access key with which it ends; empty after a login, for the key of a host, and if it was created before release 0.6.0.")
            String createdWith,

            @Meaning(
                    "Whether it opens nothing, because its creator, or the creator's key or login, is gone or disabled.")
            boolean orphaned) {}

    /** A new signing key. */
    record MadeSigningKey(
            String id, @Meaning("It is not shown again.") String secret) {
        @Override
        public String toString() {
            return "signing key " + id;
        }
    }

    SigningKeyOperations(AdminDependencies dependencies, Callers callers, LinkBooks books, Issuers issuers) {
        this.issuers = issuers;
        this.dependencies = dependencies;
        this.callers = callers;
        this.books = books;
    }

    MadeSigningKey create(AdminRequest request) throws AdminException, RequestException {
        Callers.Call call = callers.of(request).managing();
        if (!call.readsAll("")) {
            throw Callers.lacking("s3:GetObject on every key of the bucket, whatever its tags");
        }
        call.switches().require(Switch.DELIVERY);
        SigningKey key = new SigningKey(
                books.random(ID_BYTES),
                books.random(SECRET_BYTES),
                dependencies.clock().millis(),
                call.asIssuer(issuers),
                call.decryptsAll());
        books.change(call.bucket(), book -> {
            if (book.keys().size() >= MAX_KEYS) {
                throw new RequestException(
                        RequestError.LIMIT_EXCEEDED, "A bucket has at most " + MAX_KEYS + " signing keys.");
            }
            return book.with(key);
        });
        request.note("signingKey", key.id());
        return new MadeSigningKey(key.id(), key.secret());
    }

    Page<ShownSigningKey> list(AdminRequest request) throws AdminException, RequestException {
        List<SigningKey> keys = new ArrayList<>(
                books.read(callers.of(request).managing().bucket()).keys().values());
        keys.sort(Comparator.comparingLong(SigningKey::createdMillis));
        List<ShownSigningKey> shown = new ArrayList<>();
        for (SigningKey key : keys) {
            Issuers.Stored issuer = key.issuer();
            shown.add(new ShownSigningKey(
                    key.id(),
                    key.managedKeys(),
                    Times.text(key.createdMillis()),
                    issuer.arn(),
                    issuer.accessKey(),
                    issuers.find(issuer).isEmpty()));
        }
        return Page.all(shown);
    }

    void delete(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = callers.of(request).managing().bucket();
        String id = request.path("signingKey").strip().toLowerCase(Locale.ROOT);
        if (!books.read(bucket).keys().containsKey(id)) {
            throw new AdminException(404, "NoSuchSigningKey", "the bucket has no signing key with this id");
        }
        books.change(bucket, book -> book.withoutKey(id));
    }
}
