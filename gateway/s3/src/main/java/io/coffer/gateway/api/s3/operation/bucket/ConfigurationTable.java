package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the GET, PUT and DELETE operations of bucket configurations from their codecs. Used by one thread, at the start. */
public final class ConfigurationTable {
    private static final int OK = 200;
    private static final int NO_CONTENT = 204;

    private final Buckets buckets;
    private final List<Row> rows = new ArrayList<>();

    /**
     * An operation.
     *
     * @param limits the parts of the operation that are not offered; empty if all are
     */
    public record Row(Operation operation, String limits) {}

    public ConfigurationTable(Buckets buckets) {
        this.buckets = buckets;
    }

    public List<Row> rows() {
        return List.copyOf(rows);
    }

    /** Begins the entry of a configuration, which has no operations yet. */
    public <T> Entry<T> entry(String subresource, ConfigurationCodec<T> codec) {
        return new Entry<>(subresource, codec);
    }

    /**
     * An entry whose configuration can be taken back.
     *
     * @param deletion the name of the operation that does it
     */
    public <T> Entry<T> removable(String subresource, RemovableCodec<T> codec, String deletion, String action) {
        return entry(subresource, codec).add("DELETE", deletion, action, BodyPolicy.NONE, (bucket, request) -> {
            codec.remove(unchanged(bucket, codec, request), request);
            return S3Response.empty(NO_CONTENT, Headers.EMPTY);
        });
    }

    /** The bucket to write to. PreconditionFailed if the request expects another revision of its configuration. */
    private <T> Bucket unchanged(Bucket named, ConfigurationCodec<T> codec, Request request) throws RequestException {
        ExpectedRevision expected = ExpectedRevision.of(request.headers());
        if (!expected.isGiven()) {
            return named;
        }
        Bucket bucket = buckets.again(named);
        expected.require(codec.revisionIn(bucket, codec.find(bucket)));
        return bucket;
    }

    /** How a document is read: whether the client has to promise what is in it. */
    @FunctionalInterface
    public interface Reading {
        ByteBuffer of(Request request) throws RequestException, IOException;
    }

    /** Adds the operations of one configuration. */
    public final class Entry<T> {
        private final String subresource;
        private final ConfigurationCodec<T> codec;

        private Entry(String subresource, ConfigurationCodec<T> codec) {
            this.subresource = subresource;
            this.codec = codec;
        }

        /** @param missing the answer where there is none; null for what every bucket has */
        public Entry<T> get(String name, String action, @Nullable RequestError missing) {
            return add("GET", name, action, BodyPolicy.NONE, (bucket, _) -> {
                T found = codec.find(bucket);
                if (found == null) {
                    throw new RequestException(missing == null ? RequestError.NO_SUCH_CONFIGURATION : missing)
                            .with("BucketName", bucket.name());
                }
                return S3Response.xml(OK, headers(found, codec.revisionIn(bucket, found)), codec.toXml(found));
            });
        }

        public Entry<T> put(String name, String action, Reading document, int maxBytes) {
            return put(name, action, document, maxBytes, OK);
        }

        public Entry<T> put(String name, String action, Reading document, int maxBytes, int status) {
            return add("PUT", name, action, BodyPolicy.document(maxBytes), (bucket, request) -> {
                T asked = codec.parse(document.of(request), request);
                codec.put(unchanged(bucket, codec, request), asked, request);
                return S3Response.empty(status, headers(asked, codec.revision(asked)));
            });
        }

        /** Says what of the last operation isn't offered. */
        public Entry<T> but(String limits) {
            rows.add(new Row(rows.removeLast().operation(), limits));
            return this;
        }

        private Headers headers(T told, String revision) {
            return new Headers.Builder()
                    .addAll(codec.headers(told))
                    .add(Revisions.HEADER, revision)
                    .build();
        }

        private Entry<T> add(
                String method, String name, String action, BodyPolicy body, ConfigurationOperation.Work work) {
            OperationSpec spec =
                    new OperationSpec(name, Route.of(method, Route.Kind.BUCKET, subresource), Set.of(action), body);
            rows.add(new Row(new ConfigurationOperation(spec, buckets, work), ""));
            return this;
        }
    }
}
