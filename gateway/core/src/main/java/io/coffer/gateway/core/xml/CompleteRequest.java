package io.coffer.gateway.core.xml;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The body of CompleteMultipartUpload: {@code CompleteMultipartUpload}. */
public record CompleteRequest(List<Part> parts) {
    private static final Set<String> PART_ELEMENTS = Stream.concat(
                    Stream.of("PartNumber", "ETag"),
                    Stream.of(ChecksumAlgorithm.values()).map(ChecksumXml::elementName))
            .collect(Collectors.toUnmodifiableSet());

    public CompleteRequest {
        parts = List.copyOf(parts);
    }

    /**
     * A part to assemble.
     *
     * @param etag without quotes
     * @param checksums base64, by algorithm
     */
    public record Part(int number, String etag, Map<ChecksumAlgorithm, String> checksums) {
        public Part {
            checksums = Map.copyOf(checksums);
        }
    }

    public static CompleteRequest parse(ByteBuffer document) throws RequestException {
        XmlElement root = XmlElement.parse(document, "CompleteMultipartUpload").only(Set.of("Part"));
        List<Part> parts = new ArrayList<>();
        for (XmlElement element : root.children("Part")) {
            parts.add(part(element));
        }
        if (parts.isEmpty()) {
            throw new RequestException(RequestError.INVALID_REQUEST, "You must specify at least one part");
        }
        return new CompleteRequest(parts);
    }

    private static Part part(XmlElement element) throws RequestException {
        element.only(PART_ELEMENTS);
        Map<ChecksumAlgorithm, String> checksums = new EnumMap<>(ChecksumAlgorithm.class);
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            String value = element.textOf(ChecksumXml.elementName(algorithm));
            if (value != null && !value.isEmpty()) {
                checksums.put(algorithm, value);
            }
        }
        return new Part(number(element.requiredTextOf("PartNumber")), etag(element.requiredTextOf("ETag")), checksums);
    }

    private static int number(String text) throws RequestException {
        int number = (int) XmlElement.number(text, Integer.MIN_VALUE, Integer.MAX_VALUE);
        if (number < 1) {
            throw RequestException.invalidArgument("PartNumber must be >= 1", "PartNumber", Integer.toString(number));
        }
        return number;
    }

    private static String etag(String text) {
        String tag = text.strip();
        return tag.length() >= 2 && tag.startsWith("\"") && tag.endsWith("\"")
                ? tag.substring(1, tag.length() - 1)
                : tag;
    }
}
