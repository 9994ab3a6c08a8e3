package io.coffer.gateway.core.header;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The encryption context of a write: names and values that are authenticated with the data key, and kept in one form. */
public final class EncryptionContext {
    public static final String HEADER = "x-amz-server-side-encryption-context";

    private EncryptionContext() {}

    /** A header's value as JSON with ascending names; empty for a context without any. InvalidArgument. */
    public static String parse(String header) throws RequestException {
        try {
            String text = UriEncoding.utf8(ByteBuffer.wrap(Base64.getDecoder().decode(header)))
                    .orElseThrow(() -> invalid(header));
            JsonNode document = JsonReader.tree(text);
            if (!document.isObject()) {
                throw invalid(header);
            }
            Map<String, String> context = new TreeMap<>();
            for (Map.Entry<String, JsonNode> entry : document.properties()) {
                if (!entry.getValue().isString()) {
                    throw invalid(header);
                }
                context.put(entry.getKey(), entry.getValue().asString());
            }
            return context.isEmpty() ? "" : JsonMapper.shared().writeValueAsString(context);
        } catch (IllegalArgumentException | JsonException e) {
            throw invalid(header);
        }
    }

    /** As responses have it. */
    public static String header(String context) {
        return Base64.getEncoder().encodeToString(context.getBytes(StandardCharsets.UTF_8));
    }

    private static RequestException invalid(String header) {
        return RequestException.invalidArgument(
                "The header '" + HEADER
                        + "' shall be Base64-encoded UTF-8 string holding JSON which represents a string-string map",
                HEADER,
                header);
    }
}
