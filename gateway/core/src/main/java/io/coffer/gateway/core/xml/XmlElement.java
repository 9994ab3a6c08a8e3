package io.coffer.gateway.core.xml;

import io.coffer.common.text.SavedText;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Numbers;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * An element of a client's document. Documents are parsed with DTDs and entities off and are bounded in depth and elements (their size is
 * bounded before they are read); what isn't well formed, isn't in S3's namespace or none, or isn't what a document's schema says is
 * MalformedXML. Immutable.
 */
final class XmlElement {
    /** No document of S3's is deeper than ten elements. */
    private static final int MAX_DEPTH = 16;

    /** The longest document names 10,000 parts with a number, an ETag and checksums. */
    private static final int MAX_ELEMENTS = 100_000;

    /** Namespaces that mean S3: the current one, its predecessors' spellings, that of S3 Control, and none. */
    private static final Set<String> NAMESPACES = Set.of(
            "",
            XmlWriter.NAMESPACE,
            Tagging.CONTROL_NAMESPACE,
            "http://s3.amazonaws.com/doc/2006-03-01",
            "https://s3.amazonaws.com/doc/2006-03-01/",
            "http://doc.s3.amazonaws.com/2006-03-01",
            "http://doc.s3.amazonaws.com/2006-03-01/");

    private static final String INSTANCE_NAMESPACE = "http://www.w3.org/2001/XMLSchema-instance";

    /** Root elements as SDKs of 2020 and 2021 named them, which Amazon takes as well. */
    private static final Map<String, String> OLDER_NAMES = Map.of(
            "BucketLifecycleConfiguration", "LifecycleConfiguration",
            "CompletedMultipartUpload", "CompleteMultipartUpload",
            "ObjectLockLegalHold", "LegalHold",
            "ObjectLockRetention", "Retention");

    private static final Pattern ENCODING =
            Pattern.compile("^<\\?xml[^>]*\\sencoding\\s*=\\s*[\"']([A-Za-z][A-Za-z0-9._-]*)[\"']");
    private static final int MAX_DECLARATION = 200;

    private final String name;
    private final List<XmlElement> children;
    private final String text;
    private final String type;

    private XmlElement(String name, String type, List<XmlElement> children, String text) {
        this.name = name;
        this.type = type;
        this.children = List.copyOf(children);
        this.text = text;
    }

    /** The root element of a whole document, which must have this name. */
    static XmlElement parse(ByteBuffer document, String rootName) throws RequestException {
        try {
            XmlElement root = parse(decode(document));
            if (!OLDER_NAMES.getOrDefault(root.name, root.name).equals(rootName)) {
                throw malformed();
            }
            return root;
        } catch (IOException e) {
            throw malformed(String.valueOf(e.getMessage()));
        }
    }

    /** The declared encoding counts only if the document is neither UTF-8 nor UTF-16 with a byte-order mark. */
    private static String decode(ByteBuffer document) throws IOException {
        try {
            return SavedText.decode(document);
        } catch (IOException e) {
            String beginning = StandardCharsets.ISO_8859_1
                    .decode(document.slice(document.position(), Math.min(document.remaining(), MAX_DECLARATION)))
                    .toString();
            Matcher declared = ENCODING.matcher(beginning);
            if (!declared.find() || !Charset.isSupported(declared.group(1))) {
                throw e;
            }
            return Charset.forName(declared.group(1))
                    .newDecoder()
                    .decode(document.duplicate())
                    .toString();
        }
    }

    private static XmlElement parse(String text) throws RequestException {
        String stripped = text.strip();
        try {
            return new Parser(newFactory().createXMLStreamReader(new StringReader(stripped))).document();
        } catch (XMLStreamException e) {
            Location location = e.getLocation();
            if (location == null || location.getCharacterOffset() < 0) {
                throw malformed();
            }
            int offset = text.indexOf(stripped) + location.getCharacterOffset();
            // The parser notices an error in a tag only after the tag.
            String unseen = SavedText.lookAlike(text, text.lastIndexOf('<', Math.max(0, offset - 1)), offset + 1);
            throw malformed(unseen == null ? SavedText.place(text, offset) + " isn't well-formed" : unseen);
        }
    }

    /** Not shared: the JDK doesn't promise that a factory is thread-safe, and a new one costs little. */
    private static XMLInputFactory newFactory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, true);
        return factory;
    }

    static RequestException malformed() {
        return new RequestException(RequestError.MALFORMED_XML);
    }

    /** @param cause the place in the document, and what is wrong there */
    static RequestException malformed(String cause) {
        return new RequestException(RequestError.MALFORMED_XML, RequestError.MALFORMED_XML.message() + ": " + cause);
    }

    /** The number in a text; MalformedXML unless it is in the closed range. */
    static long number(String text, long least, long most) throws RequestException {
        return Numbers.parse(text.strip(), least, most).orElseThrow(XmlElement::malformed);
    }

    /** Refuses children of other names. */
    XmlElement only(Set<String> names) throws RequestException {
        for (XmlElement child : children) {
            if (!names.contains(child.name)) {
                throw malformed();
            }
        }
        return this;
    }

    /** The only child of that name, or null. */
    @Nullable
    XmlElement child(String childName) throws RequestException {
        XmlElement found = null;
        for (XmlElement child : children) {
            if (child.name.equals(childName)) {
                if (found != null) {
                    throw malformed();
                }
                found = child;
            }
        }
        return found;
    }

    List<XmlElement> children() {
        return children;
    }

    boolean isNamed(String... names) {
        return List.of(names).contains(name);
    }

    List<XmlElement> children(String childName) {
        return children.stream().filter(child -> child.name.equals(childName)).toList();
    }

    boolean has(String childName) throws RequestException {
        return child(childName) != null;
    }

    /** The text of a child, or null when there is none. */
    @Nullable
    String textOf(String childName) throws RequestException {
        XmlElement child = child(childName);
        return child == null ? null : child.text();
    }

    String requiredTextOf(String childName) throws RequestException {
        String found = textOf(childName);
        if (found == null) {
            throw malformed();
        }
        return found;
    }

    /** The text of a child that is one of some words, or a number. */
    String requiredWordOf(String childName) throws RequestException {
        return requiredTextOf(childName).strip();
    }

    boolean booleanOf(String childName, boolean absent) throws RequestException {
        String found = textOf(childName);
        return switch (found == null ? "" : found.strip()) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            case "" -> {
                if (found != null) {
                    throw malformed();
                }
                yield absent;
            }
            default -> throw malformed();
        };
    }

    /** The text, as it is; an element with children has none. */
    String text() throws RequestException {
        if (!children.isEmpty()) {
            throw malformed();
        }
        return text;
    }

    /** The {@code xsi:type}, by which elements of one name are told apart; empty when there is none. */
    String type() {
        return type;
    }

    /** Turns events into elements. */
    private static final class Parser {
        private final XMLStreamReader reader;
        private int elements;

        Parser(XMLStreamReader reader) {
            this.reader = reader;
        }

        XmlElement document() throws XMLStreamException, RequestException {
            XmlElement root = null;
            while (reader.hasNext()) {
                switch (reader.next()) {
                    case XMLStreamConstants.START_ELEMENT -> root = element(1);
                    case XMLStreamConstants.END_DOCUMENT,
                            XMLStreamConstants.COMMENT,
                            XMLStreamConstants.PROCESSING_INSTRUCTION,
                            XMLStreamConstants.SPACE,
                            XMLStreamConstants.CHARACTERS -> {}
                    default -> throw malformed();
                }
            }
            if (root == null) {
                throw malformed();
            }
            return root;
        }

        private XmlElement element(int depth) throws XMLStreamException, RequestException {
            elements++;
            String namespace = reader.getNamespaceURI();
            if (depth > MAX_DEPTH
                    || elements > MAX_ELEMENTS
                    || !NAMESPACES.contains(namespace == null ? "" : namespace)) {
                throw malformed();
            }
            String name = reader.getLocalName();
            String type = reader.getAttributeCount() == 0 ? null : reader.getAttributeValue(INSTANCE_NAMESPACE, "type");
            List<XmlElement> children = new ArrayList<>();
            StringBuilder text = new StringBuilder();
            while (true) {
                switch (reader.next()) {
                    case XMLStreamConstants.START_ELEMENT -> children.add(element(depth + 1));
                    case XMLStreamConstants.END_ELEMENT -> {
                        return finish(name, type == null ? "" : type, children, text);
                    }
                    case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE ->
                        text.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
                    case XMLStreamConstants.COMMENT, XMLStreamConstants.PROCESSING_INSTRUCTION -> {}
                    default -> throw malformed();
                }
            }
        }

        private static XmlElement finish(String name, String type, List<XmlElement> children, StringBuilder text)
                throws RequestException {
            String stray = children.isEmpty() ? "" : text.toString().strip();
            if (!stray.isEmpty()) {
                throw malformed("%s has text between its elements, beginning with U+%04X"
                        .formatted(name, stray.codePointAt(0)));
            }
            return new XmlElement(name, type, children, text.toString());
        }
    }
}
