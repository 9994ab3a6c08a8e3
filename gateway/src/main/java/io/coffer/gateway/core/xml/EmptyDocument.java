package io.coffer.gateway.core.xml;

import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;

/** A configuration that says nothing, by which S3 switches off what has no operation to delete it. */
public final class EmptyDocument {
    private EmptyDocument() {}

    /** Whether nothing is in the root element, which must have this name. */
    public static boolean is(ByteBuffer document, String root) throws RequestException {
        XmlElement element = XmlElement.parse(document, root);
        return element.children().isEmpty() && element.text().isBlank();
    }
}
