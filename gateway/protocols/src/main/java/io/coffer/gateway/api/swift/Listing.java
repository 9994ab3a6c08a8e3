package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.KeyOrder;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The parameters of a listing, and its document in the format that the client has asked for. Used by the request's thread. */
final class Listing {
    static final int MAX_LIMIT = 10_000;

    final String prefix;
    final String delimiter;
    final String marker;
    final String endMarker;
    final int limit;

    private final Call call;
    private final Format format;
    private final boolean ofPath;
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private int count;

    /** A format of listings and of other documents. */
    enum Format {
        PLAIN("text/plain"),
        JSON("application/json"),
        XML("application/xml"),
        TEXT_XML("text/xml");

        private final String type;

        Format(String type) {
            this.type = type;
        }

        String contentType() {
            return type + "; charset=utf-8";
        }

        /** The parameter comes first, and then the first known type that the client accepts. */
        static Format of(Call call) {
            String accepted = switch (call.parameter("format").toLowerCase(Locale.ROOT)) {
                case "" -> call.header("Accept");
                case "json" -> JSON.type;
                case "xml" -> XML.type;
                default -> PLAIN.type;
            };
            return Stream.of(values())
                    .filter(format -> accepted.contains(format.type))
                    .min(Comparator.comparingInt(format -> accepted.indexOf(format.type)))
                    .orElse(PLAIN);
        }
    }

    Listing(Call call) throws RequestException {
        this.call = call;
        this.format = Format.of(call);
        this.ofPath = call.hasParameter("path");
        String path = call.parameter("path");
        this.prefix = !ofPath ? call.parameter("prefix") : path.isEmpty() || path.endsWith("/") ? path : path + "/";
        this.delimiter = ofPath ? "/" : call.parameter("delimiter");
        this.marker = call.parameter("marker");
        this.endMarker = call.parameter("end_marker");
        String given = call.parameter("limit");
        long wanted = given.matches("[0-9]{1,18}") ? Long.parseLong(given) : MAX_LIMIT;
        if (wanted > MAX_LIMIT) {
            throw new RequestException(RequestError.PRECONDITION_FAILED, "Maximum limit is " + MAX_LIMIT);
        }
        this.limit = (int) wanted;
    }

    /** The common prefix in which a name lies, or else the name. */
    String rolledUp(String name) {
        int at = delimiter.isEmpty() || !name.startsWith(prefix) ? -1 : name.indexOf(delimiter, prefix.length());
        return at < 0 ? name : name.substring(0, at + delimiter.length());
    }

    boolean endsBefore(String name) {
        return !endMarker.isEmpty() && KeyOrder.compare(name, endMarker) >= 0;
    }

    int room() {
        return limit - count;
    }

    /** @param fields with the name among them */
    void add(String kind, ObjectNode fields) throws RequestException {
        String name = fields.path("name").asString();
        if (!ofPath || !name.equals(prefix)) {
            add(
                    name,
                    fields,
                    () -> fields.propertyStream()
                            .map(field ->
                                    element(field.getKey(), field.getValue().asString()))
                            .collect(Collectors.joining("", "<" + kind + ">", "</" + kind + ">")));
        }
    }

    void addFolder(String name) throws RequestException {
        if (!ofPath) {
            add(
                    name,
                    JsonNodeFactory.instance.objectNode().put("subdir", name),
                    () -> "<subdir name=\"" + Texts.xml(name) + "\">" + element("name", name) + "</subdir>");
        }
    }

    static String element(String name, String text) {
        return "<" + name + ">" + Texts.xml(text) + "</" + name + ">";
    }

    private void add(String name, ObjectNode json, Supplier<String> xml) throws RequestException {
        byte[] line = Texts.utf8(
                switch (format) {
                    case PLAIN -> name + "\n";
                    case JSON -> (count == 0 ? "" : ",") + json;
                    case XML, TEXT_XML -> xml.get();
                });
        call.hold(line.length);
        lines.writeBytes(line);
        count++;
    }

    /** @param kind with its name, the root element in XML */
    S3Response response(String kind, String name, Headers.Builder headers) {
        headers.add("Content-Type", format.contentType()).add("Accept-Ranges", "bytes");
        if (call.method().equals("HEAD") || (format == Format.PLAIN && count == 0)) {
            return S3Response.empty(204, headers.build());
        }
        return S3Response.xml(
                200,
                headers.build(),
                switch (format) {
                    case PLAIN -> between("", "");
                    case JSON -> between("[", "]");
                    case XML, TEXT_XML ->
                        between(
                                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<" + kind + " name=\"" + Texts.xml(name)
                                        + "\">",
                                "</" + kind + ">");
                });
    }

    private ByteBuffer between(String start, String end) {
        byte[] first = Texts.utf8(start);
        return ByteBuffer.allocate(first.length + lines.size() + end.length())
                .put(first)
                .put(lines.toByteArray())
                .put(Texts.utf8(end))
                .flip();
    }
}
