package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Answers GET and HEAD of objects. Thread-safe. */
final class ObjectReads {
    private final ContainerNames names;
    private final StaticManifests manifests;
    private final LargeObjects large;

    ObjectReads(ContainerNames names, StaticManifests manifests, LargeObjects large) {
        this.names = names;
        this.manifests = manifests;
        this.large = large;
    }

    void read(Call call, Account account, Address address) throws RequestException, IOException {
        Bucket bucket = names.require(call, account, address.container(), false);
        boolean asStored = call.parameter(Manifest.PARAMETER).equals("get");
        Predicate<ObjectVersion> isSpecial = version -> switch (Manifest.of(version)) {
            case Manifest.Static _ -> true;
            case Manifest.Dynamic _ -> !asStored;
            case null -> asStored && !ObjectHeaders.hasMd5(version);
        };
        S3Call read = S3Call.of(call, call.method(), bucket, address.object())
                .passing("If-Match", "If-None-Match", "If-Modified-Since", "If-Unmodified-Since");
        if (call.method().equals("GET")) {
            read.passing("Range", "If-Range");
        }
        read.relay((request, operation) -> {
            S3Response found;
            try {
                found = operation.run();
            } catch (RequestException e) {
                // The conditions and the range are about the content, and not about its manifest.
                if ((e.error() == RequestError.PRECONDITION_FAILED || e.error() == RequestError.INVALID_RANGE)
                        && isSpecial.test(read.version())) {
                    return read.withheld();
                }
                throw e;
            }
            if (!isSpecial.test(read.version())) {
                return translate(call, read.version(), found);
            }
            if (found.content() instanceof S3Response.Content.Stream(long _, S3Response.Body body)) {
                body.close();
            }
            return read.withheld();
        });
        if (call.status() != 0) {
            return;
        }
        ObjectVersion version = read.version();
        if (asStored) {
            sendManifest(call, bucket, version);
        } else {
            large.send(call, version, large.content(call, account, address, bucket, version));
        }
    }

    private static S3Response translate(Call call, ObjectVersion version, S3Response found) {
        Headers headers = ObjectHeaders.ofRead(call, version, ObjectHeaders.type(version))
                .add("Etag", version.etag())
                .addIfPresent("Content-Range", found.headers().first("Content-Range"))
                .build();
        return new S3Response(found.status(), headers, found.content());
    }

    private void sendManifest(Call call, Bucket bucket, ObjectVersion version) throws RequestException {
        JsonNode stored = Manifest.of(version) == null
                ? JsonNodeFactory.instance.arrayNode()
                : manifests.read(call, bucket, version);
        boolean raw = call.parameter("format").equals("raw");
        String document = (raw ? StaticManifests.asSent(stored) : stored).toString();
        String type = raw ? ObjectHeaders.type(version) : Listing.Format.JSON.contentType();
        call.reply(
                200,
                ObjectHeaders.ofRead(call, version, type)
                        .add("Etag", Texts.md5(document))
                        .build(),
                document);
    }
}
