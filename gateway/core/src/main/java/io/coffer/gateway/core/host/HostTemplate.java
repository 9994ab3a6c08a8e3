package io.coffer.gateway.core.host;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.gateway.core.switches.Switch;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The form of host names as an operator writes it, such as <code>{bucket}.s3.{region}.{domain}</code>. The bucket comes first and may have
 * dots, the domain comes last, and a region or a tenant is one label or a part of one.
 *
 * @param text in lower case, without a trailing dot
 */
record HostTemplate(HostMatch.Kind kind, String text) {
    static final String BUCKET = "{bucket}";
    static final String REGION = "{region}";
    static final String TENANT = "{tenant}";
    static final String DOMAIN = "{domain}";

    private static final List<String> PLACEHOLDERS = List.of(BUCKET, REGION, TENANT, DOMAIN);

    /** @throws IllegalArgumentException with the cause, if the text is no template */
    HostTemplate {
        String typed = text;
        text = HostNames.normalize(text);
        try {
            check(kind, text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    source(kind) + " has '" + typed + "', which is no host template: " + e.getMessage(), e);
        }
    }

    /** The switch that has the templates of a kind. */
    static Switch<List<String>> source(HostMatch.Kind kind) {
        return switch (kind) {
            case S3 -> Switch.HOSTS;
            case DELIVERY -> Switch.DELIVERY_HOSTS;
            case WEBSITE -> Switch.WEBSITE_HOSTS;
        };
    }

    private static void check(HostMatch.Kind kind, String text) {
        checkArgument(
                text.indexOf(':') < 0 && text.indexOf('/') < 0, "write the host name without scheme, port and path");
        String[] labels = text.split("\\.", -1);
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < labels.length; i++) {
            String label = labels[i];
            checkArgument(!label.isEmpty(), "it has an empty label");
            String placeholder =
                    PLACEHOLDERS.stream().filter(label::contains).findFirst().orElse("");
            int at = label.indexOf(placeholder);
            checkLetters(label.substring(0, at) + label.substring(at + placeholder.length()));
            checkArgument(placeholder.isEmpty() || seen.add(placeholder), "%s stands twice", placeholder);
            boolean whole = label.equals(placeholder);
            checkArgument(!placeholder.equals(BUCKET) || (whole && i == 0), "{bucket} must be the whole first label");
            checkArgument(
                    !placeholder.equals(DOMAIN) || (whole && i == labels.length - 1),
                    "{domain} must be the whole last label");
        }
        String last = labels[labels.length - 1];
        checkArgument(last.equals(DOMAIN) || last.indexOf('{') < 0, "it must end in {domain} or in a name");
        checkArgument(kind == HostMatch.Kind.S3 || seen.contains(BUCKET), "it must begin with {bucket}");
    }

    private static void checkLetters(String rest) {
        checkArgument(PLACEHOLDERS.stream().noneMatch(rest::contains), "two placeholders need a dot between them");
        checkArgument(
                rest.indexOf('{') < 0 && rest.indexOf('}') < 0,
                "the placeholders are " + String.join(", ", PLACEHOLDERS));
        checkArgument(rest.indexOf('*') < 0, "write {bucket} in place of *");
        checkArgument(
                rest.chars().allMatch(HostTemplate::isOfLabel),
                "host names have only letters of ASCII, digits, hyphens and dots");
    }

    static boolean isOfLabel(int c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
    }
}
