package io.coffer.gateway.api.keystone;

import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.RequestBody;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.store.payload.ShortBodies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;

/**
 * An object in the JSON body of a request. Members that nobody asks for are ignored, and so are those that are null, as in Keystone.
 *
 * @param name the object's name in error messages
 */
record Fields(String name, JsonNode members) {
    private static final int MAX_BODY_BYTES = 16 << 10;

    /** Reads a body as JSON whatever its Content-Type says, because curl calls everything a form. */
    static Fields read(RequestBody body, Ticket ticket, Party client)
            throws KeystoneException, RequestException, IOException {
        byte[] all = ShortBodies.read(body::read, MAX_BODY_BYTES, _ -> {})
                .orElseThrow(() -> new KeystoneException(413, "RequestEntityTooLarge", "Request is too large."));
        String text = new String(all, StandardCharsets.UTF_8);
        ticket.expectTree(client, text.getBytes(StandardCharsets.UTF_8));
        try {
            JsonNode document = JsonReader.read(text.startsWith("\uFEFF") ? text.substring(1) : text);
            if (document.isObject()) {
                return new Fields("request body", document);
            }
        } catch (JsonException e) {
            // The reader's message may quote a password.
        }
        throw KeystoneException.missing("valid JSON", "request body");
    }

    boolean has(String member) {
        return members.hasNonNull(member);
    }

    Fields object(String member) throws KeystoneException {
        if (members.path(member).isObject()) {
            return new Fields(member, members.get(member));
        }
        throw KeystoneException.missing(member, name);
    }

    /** A text that must be there and must not be empty. */
    String text(String member) throws KeystoneException {
        String text = optionalText(member);
        if (text.isEmpty()) {
            throw KeystoneException.missing(member, name);
        }
        return text;
    }

    /** Empty if the member is missing. A number counts as its digits, because the id of an account looks like one. */
    String optionalText(String member) throws KeystoneException {
        JsonNode value = members.path(member);
        if (value.isContainer() || value.isBoolean()) {
            throw KeystoneException.missing(member, name);
        }
        return has(member) ? value.asString() : "";
    }

    /** It may hold a password. */
    @Override
    public String toString() {
        return "Fields[" + name + "]";
    }
}
