package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.upload.PartsPage;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ListParameters;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.api.s3.operation.XmlStyles;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.CustomerKey;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.ObjectAttributesResult;
import io.coffer.gateway.store.object.ObjectService;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Returns the requested attributes of a version as a document, including its parts. */
public final class GetObjectAttributes implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "GetObjectAttributes",
            Route.of("GET", Route.Kind.OBJECT, "attributes"),
            Set.of("s3:GetObject", "s3:GetObjectAttributes"),
            BodyPolicy.NONE);

    private static final String WANTED = "x-amz-object-attributes";
    private static final String MAX_PARTS = "x-amz-max-parts";
    private static final String PART_MARKER = "x-amz-part-number-marker";

    private final ObjectService objects;
    private final Buckets buckets;
    private final ObjectEncryption encryption;

    public GetObjectAttributes(ObjectService objects, Buckets buckets, ObjectEncryption encryption) {
        this.objects = objects;
        this.buckets = buckets;
        this.encryption = encryption;
    }

    private enum Attribute {
        ETAG("ETag"),
        CHECKSUM("Checksum"),
        OBJECT_PARTS("ObjectParts"),
        STORAGE_CLASS("StorageClass"),
        OBJECT_SIZE("ObjectSize");

        private final String wireName;

        Attribute(String wireName) {
            this.wireName = wireName;
        }
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        String key = request.key();
        Headers headers = request.headers();
        Keys.check(key);
        UnofferedHeaders.refuse(headers);
        EncryptionHeaders.refuseMethod(headers);
        Set<Attribute> wanted = wanted(headers);
        VersionSelector asked = VersionIds.of(request.query().first(VersionIds.PARAMETER));
        int maxParts = Math.min(
                ListParameters.number(MAX_PARTS, headers.first(MAX_PARTS), S3Limits.MAX_PAGE), S3Limits.MAX_PAGE);
        int marker = ListParameters.number(PART_MARKER, headers.first(PART_MARKER), 0);
        Bucket bucket = buckets.of(request);
        ObjectVersion version = objects.head(bucket, key, asked, new PermittedVersion(request));
        ContentHeaders.refuseManifest(version.attributes());
        encryption.ofRead(request, version, CustomerKey.Place.TARGET);
        ObjectAttributesResult result = new ObjectAttributesResult(
                wanted.contains(Attribute.ETAG) ? version.etag() : null,
                wanted.contains(Attribute.CHECKSUM) ? version.checksum() : null,
                wanted.contains(Attribute.OBJECT_PARTS) && version.parts() > 0
                        ? parts(bucket, version, asked, marker, maxParts)
                        : null,
                wanted.contains(Attribute.STORAGE_CLASS)
                        ? version.attributes().headers().getOrDefault(StorageClasses.HEADER, StorageClasses.STANDARD)
                        : null,
                wanted.contains(Attribute.OBJECT_SIZE) ? version.size() : -1);
        Headers.Builder response = new Headers.Builder();
        ObjectHead.lastModified(version, response);
        ObjectHead.versionId(bucket, version, response);
        ObjectEncryption.write(request, version, response);
        return S3Response.xml(200, response.build(), result.toXml(XmlStyles.of(request)));
    }

    private static Set<Attribute> wanted(Headers headers) throws RequestException {
        Set<Attribute> wanted = EnumSet.noneOf(Attribute.class);
        for (String line : headers.all(WANTED)) {
            for (String name : line.split(",", -1)) {
                if (!name.isBlank()) {
                    wanted.add(attribute(name.strip()));
                }
            }
        }
        if (wanted.isEmpty()) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The x-amz-object-attributes header specifying the attributes to be retrieved is either missing or"
                            + " empty");
        }
        return wanted;
    }

    private static Attribute attribute(String name) throws RequestException {
        for (Attribute attribute : Attribute.values()) {
            if (attribute.wireName.equals(name)) {
                return attribute;
            }
        }
        throw RequestException.invalidArgument("Invalid attribute name specified.", WANTED, name);
    }

    /** Amazon lists the parts only of objects whose checksum is made of theirs. */
    private ObjectAttributesResult.Parts parts(
            Bucket bucket, ObjectVersion version, VersionSelector asked, int marker, int maxParts)
            throws RequestException {
        StoredChecksum checksum = version.checksum();
        ObjectAttributesResult.@Nullable Page page = null;
        if (checksum != null && checksum.type() == StoredChecksum.Type.COMPOSITE) {
            page = maxParts == 0
                    ? new ObjectAttributesResult.Page(marker, 0, false, List.of())
                    : page(bucket, version, asked, marker, maxParts);
        }
        return new ObjectAttributesResult.Parts(version.parts(), page);
    }

    private ObjectAttributesResult.Page page(
            Bucket bucket, ObjectVersion version, VersionSelector asked, int marker, int maxParts)
            throws RequestException {
        PartsPage found = objects.lookup().parts(bucket, version.key(), asked, marker, maxParts);
        return new ObjectAttributesResult.Page(marker, maxParts, found.truncated(), found.parts());
    }
}
