package io.coffer.gateway.core.json;

import io.coffer.common.text.SavedText;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.JsonTokenId;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.DoubleNode;

/**
 * Reads all JSON (RFC 8259) that clients send, without any leniency: a repeated name would let two readers understand one document differently. The
 * document's length is bounded by the caller, its depth here.
 */
public final class JsonReader {
    /** About the heap that one of the {@link #tokens} takes in a tree, besides its text. */
    public static final int TOKEN_BYTES = 64;

    /** Objects and lists within one another; documents of S3's are five deep. */
    private static final int MAX_DEPTH = 10;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    private static final Pattern ESCAPED = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    /** Built on first use, because most requests need no tree. */
    private static final class Trees {
        static final JsonMapper MAPPER = JsonMapper.builder(FACTORY)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
    }

    private JsonReader() {}

    /** Reads a tree that can be changed and written again. The error names the place of the fault, or the repeated name. */
    public static JsonNode tree(String text) throws JsonException {
        return read(text, UnaryOperator.identity());
    }

    /** Reads a tree by the same rules. An empty document is a missing node. The error quotes nothing, so the document may hold secrets. */
    public static JsonNode tree(byte[] document) throws JsonException {
        try {
            return Trees.MAPPER.readTree(document);
        } catch (JacksonException e) {
            throw notJson();
        }
    }

    /** Counts the names, values and brackets of a document without keeping any. A malformed one counts up to its fault, where its tree would end. */
    public static int tokens(byte[] document) {
        int count = 0;
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), document)) {
            while (parser.nextToken() != null) {
                count++;
            }
        } catch (JacksonException e) {
            // The reader of the tree reports it.
        }
        return count;
    }

    /** The tree of a text that has passed this reader before, such as a stored policy. */
    public static JsonNode checkedTree(String text) {
        return Trees.MAPPER.readTree(text);
    }

    /** Reads a record by the same rules. Returns null for the document {@code null}. */
    public static <T> @Nullable T value(byte[] document, Class<T> type) throws JsonException {
        try {
            return Trees.MAPPER.readValue(document, type);
        } catch (JacksonException e) {
            throw notJson();
        }
    }

    private static JsonException notJson() {
        return JsonException.malformed("it is not well-formed");
    }

    /**
     * Like {@link #tree(String)}, but {@code asString} returns each number as it was written. A policy compares {@code 1.50} or {@code 1e3} as that text.
     * The tree is only for reading.
     */
    public static JsonNode read(String text) throws JsonException {
        return read(text, LiteralNumbers::new);
    }

    private static JsonNode read(String text, UnaryOperator<JsonParser> filter) throws JsonException {
        JsonParser parser = Trees.MAPPER.createParser(text);
        try (parser) {
            if (parser.nextToken() == null) {
                throw JsonException.malformed("it is empty");
            }
            return Trees.MAPPER.readTree(filter.apply(parser));
        } catch (StreamConstraintsException e) {
            throw JsonException.overLimit(
                    String.valueOf(e.getMessage()).contains("nesting depth")
                            ? "it is nested too deeply"
                            : "it has a number or a name that is too long");
        } catch (JacksonException e) {
            throw e.getOriginalMessage().startsWith("Duplicate Object property")
                    ? JsonException.duplicate(parser.streamReadContext().currentName())
                    : malformed(text, e.getLocation());
        }
    }

    /** @param escapes further characters that may stand behind a backslash and then mean themselves */
    public static JsonNode read(String text, String escapes) throws JsonException {
        return read(ESCAPED.matcher(text)
                .replaceAll(pair ->
                        Matcher.quoteReplacement(escapes.contains(pair.group(1)) ? pair.group(1) : pair.group())));
    }

    /** @param location where a document stops to be JSON */
    private static JsonException malformed(String text, TokenStreamLocation location) {
        int at = Math.clamp(location.getCharOffset(), 0, text.length());
        String before = text.substring(0, at).stripTrailing();
        if (before.endsWith(",") && (text.startsWith("]", at) || text.startsWith("}", at))) {
            return JsonException.malformed(
                    SavedText.place(text, before.length() - 1) + " has a comma after the last item");
        }
        String unseen = at == text.length() ? null : unseen(text, at);
        return JsonException.malformed(unseen == null ? SavedText.place(text, at) + " isn't well-formed" : unseen);
    }

    /** Describes the character at a position if it is invisible or looks like another. */
    private static @Nullable String unseen(String text, int at) {
        char c = text.charAt(at);
        if (c < ' ') {
            String what = c == '\t' ? "a tab" : c == '\n' || c == '\r' ? "the end of a line" : "a control character";
            return SavedText.place(text, at) + " has " + what + " within a value";
        }
        return SavedText.lookAlike(text, at, at + 1);
    }

    /** Presents each number as a finished node, which Jackson puts into the tree as it is. */
    private static final class LiteralNumbers extends JsonParserDelegate {
        LiteralNumbers(JsonParser parser) {
            super(parser);
        }

        @Override
        public @Nullable JsonToken nextToken() {
            JsonToken token = super.nextToken();
            return token != null && token.isNumeric() ? JsonToken.VALUE_EMBEDDED_OBJECT : token;
        }

        @Override
        public int currentTokenId() {
            return currentToken().isNumeric() ? JsonTokenId.ID_EMBEDDED_OBJECT : super.currentTokenId();
        }

        @Override
        public JsonNode getEmbeddedObject() {
            String literal = getString();
            return new DoubleNode(getDoubleValue()) {
                @Override
                protected String _asString() {
                    return literal;
                }
            };
        }
    }
}
