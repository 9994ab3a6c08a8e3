package io.coffer.gateway.access.form;

import io.coffer.gateway.core.error.RequestException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The delimiter between the parts of a form.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc2046#section-5.1.1">RFC 2046: multipart</a>
 */
record Boundary(String text) {
    private static final String TYPE = "multipart/form-data";

    /** At most 70 characters, of which the last is no space. */
    private static final Pattern POSSIBLE = Pattern.compile("[0-9a-zA-Z'()+_,\\-./:=? ]{1,70}(?<! )");

    /** PreconditionFailed for what is no form at all, MalformedPOSTRequest without a boundary that can be one. */
    static Boundary of(List<String> contentTypes) throws RequestException {
        if (contentTypes.size() != 1) {
            throw FormErrors.notAForm();
        }
        String line = contentTypes.getFirst();
        int semicolon = line.indexOf(';');
        String type = semicolon < 0 ? line : line.substring(0, semicolon);
        if (!type.strip().toLowerCase(Locale.ROOT).equals(TYPE)) {
            throw FormErrors.notAForm();
        }
        Map<String, String> parameters = semicolon < 0 ? Map.of() : HeaderParameters.parse(line, semicolon);
        String text = parameters.get("boundary");
        if (text == null || !POSSIBLE.matcher(text).matches()) {
            throw FormErrors.malformed();
        }
        return new Boundary(text);
    }

    /** With the line end before it. The first byte comes nowhere else in it. */
    byte[] delimiter() {
        return ("\r\n--" + text).getBytes(StandardCharsets.US_ASCII);
    }
}
