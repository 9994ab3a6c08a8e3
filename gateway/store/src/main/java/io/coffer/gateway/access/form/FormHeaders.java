package io.coffer.gateway.access.form;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.header.TaggingHeader;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.xml.Tagging;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Translates a form's fields into PutObject's headers, so that every option of a write means the same in both. The
 * fields that choose the response keep their own names, which no header has.
 */
final class FormHeaders {
    private static final String AMAZON = "x-amz-";
    private static final String METADATA = "x-amz-meta-";
    private static final String COPY = "x-amz-copy-source";

    /** Fields that aren't Amazon's own and mean what the header does. */
    private static final Set<String> CONTENT = Set.of(
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "content-md5",
            "content-type",
            "expires");

    private static final Set<String> ANSWER =
            Set.of(FormFields.SUCCESS_STATUS, FormFields.SUCCESS_REDIRECT, FormFields.REDIRECT);

    /**
     * The fields that authenticate the form, or that describe the transfer of a body other than a form. The algorithm
     * and date of a signature stay, because bucket policies test them.
     */
    private static final Set<String> NOT_THE_OBJECTS = Set.of(
            "x-amz-content-sha256",
            "x-amz-credential",
            "x-amz-decoded-content-length",
            "x-amz-security-token",
            "x-amz-signature",
            "x-amz-trailer");

    /** An append, and MinIO's list of further keys under which the file is to be stored. */
    private static final Set<String> UNOFFERED = Set.of("x-amz-write-offset-bytes", "x-minio-fanout-list");

    private FormHeaders() {}

    /** @param request the request's own headers; those that describe the object are dropped */
    static Headers of(Headers request, FormFields fields) throws RequestException {
        Map<String, String> object = new LinkedHashMap<>();
        for (Map.Entry<String, String> field : fields.all()) {
            String name = headerName(field.getKey());
            if (name.isEmpty()) {
                continue;
            }
            String value = name.equals(TaggingHeader.HEADER) && field.getKey().equals("tagging")
                    ? tags(field.getValue())
                    : field.getValue();
            check(name, value);
            if (object.putIfAbsent(name, Header.bytesOf(value)) != null) {
                throw RequestException.invalidArgument("The form says it twice.", field.getKey(), field.getValue());
            }
        }
        Headers.Builder headers = new Headers.Builder();
        for (Header line : request) {
            String name = line.lowerCaseName();
            if (!name.startsWith(AMAZON) && !CONTENT.contains(name) && !ANSWER.contains(name)
                    || name.equals("x-amz-expected-bucket-owner")) {
                headers.add(line.name(), line.value());
            }
        }
        object.forEach(headers::add);
        return headers.build();
    }

    /** Empty for a field that says nothing of the object or the answer. */
    private static String headerName(String field) throws RequestException {
        if (UNOFFERED.contains(field)) {
            throw new RequestException(RequestError.NOT_IMPLEMENTED).with("Header", field);
        }
        if (field.equals("acl") || field.equals("tagging")) {
            return AMAZON + field;
        }
        boolean objects = field.startsWith(AMAZON) && !field.startsWith(COPY) && !NOT_THE_OBJECTS.contains(field);
        return objects || CONTENT.contains(field) || ANSWER.contains(field) ? field : "";
    }

    private static String tags(String xml) throws RequestException {
        TagSet tags = Tagging.parse(ByteBuffer.wrap(xml.getBytes(StandardCharsets.UTF_8)), TagSet.Kind.OBJECT)
                .tags();
        return TaggingHeader.format(tags);
    }

    /** A name or value that no header could have must not get into the headers of answers. User metadata may have any value. */
    private static void check(String name, String value) throws RequestException {
        if (!name.chars().allMatch(Header::isOfLowerCaseName)) {
            throw RequestException.invalidArgument("A field has a name that no header can have.", name, value);
        }
        if (!name.startsWith(METADATA) && !value.chars().allMatch(Header::isOfValue)) {
            throw RequestException.invalidArgument("A field has a value that no header can have.", name, value);
        }
    }
}
