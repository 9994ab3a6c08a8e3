package io.coffer.gateway.feature.branding;

import io.coffer.gateway.core.header.Revisions;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The look of the console and of the pages of links. An empty part stands for the cluster's, or else for Coffer's own.
 *
 * @param accent a colour such as {@code #0b7285}
 * @param logo an image as a data URL
 */
public record Branding(String name, String accent, String logo) {
    public static final Branding NONE = new Branding("", "", "");

    private static final int MAX_NAME_LENGTH = 40;

    /** @throws IllegalArgumentException with a message for the operator, if a part is not acceptable */
    public static Branding checked(String name, String accent, String logo) {
        String stripped = name.strip();
        if (!stripped.matches("[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]{0," + MAX_NAME_LENGTH + "}")) {
            throw new IllegalArgumentException("'name' must be one line of at most " + MAX_NAME_LENGTH + " characters");
        }
        if (!accent.matches("(#\\p{XDigit}{6})?")) {
            throw new IllegalArgumentException("'accent' must be a colour such as #0b7285");
        }
        return new Branding(stripped, accent.toLowerCase(Locale.ROOT), logo.isEmpty() ? "" : Logo.checked(logo));
    }

    public String revision() {
        return equals(NONE) ? Revisions.NONE : Revisions.of(encode());
    }

    /** Takes each empty part from another branding. */
    Branding or(Branding other) {
        return new Branding(
                name.isEmpty() ? other.name : name,
                accent.isEmpty() ? other.accent : accent,
                logo.isEmpty() ? other.logo : logo);
    }

    ByteBuffer encode() {
        return StandardCharsets.UTF_8.encode(name + '\n' + accent + '\n' + logo + '\n');
    }

    static Branding decode(ByteBuffer bytes) {
        String[] lines = StandardCharsets.UTF_8.decode(bytes).toString().split("\n", -1);
        return new Branding(lines[0], lines[1], lines[2]);
    }
}
