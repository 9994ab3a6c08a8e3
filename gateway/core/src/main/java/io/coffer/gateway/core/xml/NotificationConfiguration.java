package io.coffer.gateway.core.xml;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules that send the events of a bucket to targets.
 *
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutBucketNotificationConfiguration.html">S3: PutBucketNotificationConfiguration</a>
 */
public record NotificationConfiguration(List<Rule> rules) {
    private static final String ROOT = "NotificationConfiguration";
    private static final String EVENT_BRIDGE = "EventBridgeConfiguration";
    private static final String SUFFIX = "Configuration";
    private static final List<String> SERVICES = List.of("Topic", "Queue", "CloudFunction");
    private static final int MAX_RULES = 100;
    private static final int MAX_TEXT_CHARS = 1024;

    /**
     * @param service the element that has the ARN: Topic, Queue or CloudFunction. It has no effect on the delivery
     * @param id empty if the client has given none
     */
    public record Rule(String service, String id, String arn, List<String> events, String prefix, String suffix) {
        public Rule {
            events = List.copyOf(events);
        }

        public Rule withId(String other) {
            return new Rule(service, other, arn, events, prefix, suffix);
        }
    }

    public NotificationConfiguration {
        rules = List.copyOf(rules);
    }

    public static NotificationConfiguration parse(ByteBuffer document) throws RequestException {
        XmlElement root = XmlElement.parse(document, ROOT);
        if (root.has(EVENT_BRIDGE)) {
            throw new RequestException(
                    RequestError.NOT_IMPLEMENTED,
                    "EventBridge is a service of Amazon's. Send the events to a target instead.");
        }
        if (root.children().size() > MAX_RULES) {
            throw new RequestException(
                    RequestError.INVALID_ARGUMENT, "A bucket can have at most " + MAX_RULES + " notification rules.");
        }
        List<Rule> rules = new ArrayList<>();
        for (XmlElement element : root.children()) {
            String service = SERVICES.stream()
                    .filter(name -> element.isNamed(name + SUFFIX))
                    .findFirst()
                    .orElseThrow(XmlElement::malformed);
            rules.add(rule(service, element.only(Set.of("Id", service, "Event", "Filter"))));
        }
        return new NotificationConfiguration(rules);
    }

    private static Rule rule(String service, XmlElement element) throws RequestException {
        Set<String> events = new LinkedHashSet<>();
        for (XmlElement event : element.children("Event")) {
            events.add(event.text().strip());
        }
        if (events.isEmpty()) {
            throw XmlElement.malformed("a rule needs an Event");
        }
        Map<String, String> filter = filter(element.child("Filter"));
        return new Rule(
                service,
                bounded("Id", Objects.requireNonNullElse(element.textOf("Id"), "")),
                bounded(service, element.requiredWordOf(service)),
                List.copyOf(events),
                filter.getOrDefault("prefix", ""),
                filter.getOrDefault("suffix", ""));
    }

    private static Map<String, String> filter(@Nullable XmlElement filter) throws RequestException {
        XmlElement key = filter == null ? null : filter.only(Set.of("S3Key")).child("S3Key");
        Map<String, String> values = new HashMap<>();
        for (XmlElement rule : key == null
                ? List.<XmlElement>of()
                : key.only(Set.of("FilterRule")).children()) {
            String given = rule.only(Set.of("Name", "Value")).requiredWordOf("Name");
            String name = given.toLowerCase(Locale.ROOT);
            if (!name.equals("prefix") && !name.equals("suffix")) {
                throw RequestException.invalidArgument(
                        "filter rule name must be either prefix or suffix", "FilterRule.Name", given);
            }
            if (values.put(name, bounded("FilterRule.Value", rule.requiredTextOf("Value"))) != null) {
                throw RequestException.invalidArgument(
                        "Cannot specify more than one " + name + " rule in a filter.", "FilterRule.Name", given);
            }
        }
        return values;
    }

    private static String bounded(String name, String text) throws RequestException {
        if (text.length() > MAX_TEXT_CHARS) {
            throw new RequestException(
                    RequestError.INVALID_ARGUMENT, name + " has more than " + MAX_TEXT_CHARS + " characters.");
        }
        return text;
    }

    public ByteBuffer toXml() {
        if (rules.isEmpty()) {
            return new XmlWriter().rootElement(ROOT, "").document();
        }
        XmlWriter xml = new XmlWriter().root(ROOT);
        for (Rule rule : rules) {
            xml.open(rule.service() + SUFFIX).element("Id", rule.id()).element(rule.service(), rule.arn());
            rule.events().forEach(event -> xml.element("Event", event));
            if (!rule.prefix().isEmpty() || !rule.suffix().isEmpty()) {
                xml.open("Filter").open("S3Key");
                writeFilter(xml, "Prefix", rule.prefix(), rule);
                writeFilter(xml, "Suffix", rule.suffix(), rule);
                xml.close("S3Key").close("Filter");
            }
            xml.close(rule.service() + SUFFIX);
        }
        return xml.close(ROOT).document();
    }

    /** Amazon returns the name with a capital, and MinIO's client recognises it only without one. */
    private static void writeFilter(XmlWriter xml, String name, String value, Rule rule) {
        if (!value.isEmpty()) {
            xml.open("FilterRule")
                    .element("Name", rule.arn().startsWith("arn:minio:") ? name.toLowerCase(Locale.ROOT) : name)
                    .element("Value", value)
                    .close("FilterRule");
        }
    }
}
