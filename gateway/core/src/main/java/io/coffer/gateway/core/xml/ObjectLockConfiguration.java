package io.coffer.gateway.core.xml;

import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.ObjectLock.DefaultRetention;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.LockHeaders;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** That a bucket's versions can be locked, and for how long new ones are. */
public record ObjectLockConfiguration(ObjectLock lock) {
    private static final String ROOT = "ObjectLockConfiguration";
    private static final String ENABLED = "ObjectLockEnabled";
    private static final String RULE = "Rule";
    private static final String DEFAULT = "DefaultRetention";
    private static final String MODE = "Mode";
    private static final String DAYS = "Days";
    private static final String YEARS = "Years";
    private static final String EVENT_HOLD = "DefaultEventHold";

    /** A hundred years, which is what Amazon allows. */
    private static final int MAX_DAYS = 36_500;

    private static final int MAX_YEARS = 100;

    /** InvalidArgument for a period that isn't one, MalformedXML. */
    public static ObjectLockConfiguration parse(ByteBuffer document) throws RequestException {
        XmlElement root = XmlElement.parse(document, ROOT).only(Set.of(ENABLED, RULE));
        if (!root.requiredWordOf(ENABLED).equals("Enabled")) {
            throw XmlElement.malformed();
        }
        XmlElement rule = root.child(RULE);
        return new ObjectLockConfiguration(new ObjectLock(true, rule == null ? null : retention(rule)));
    }

    private static DefaultRetention retention(XmlElement rule) throws RequestException {
        XmlElement retention = rule.only(Set.of(DEFAULT)).child(DEFAULT);
        if (retention == null) {
            throw XmlElement.malformed();
        }
        retention.only(Set.of(MODE, DAYS, YEARS, EVENT_HOLD));
        RetentionMode mode = LockHeaders.modeOf(retention.requiredWordOf(MODE)).orElseThrow(XmlElement::malformed);
        String days = retention.textOf(DAYS);
        String years = retention.textOf(YEARS);
        XmlElement hold = retention.child(EVENT_HOLD);
        if ((days != null && years != null) || (days == null && years == null && hold == null)) {
            throw XmlElement.malformed();
        }
        return new DefaultRetention(
                mode,
                period(days, MAX_DAYS),
                period(years, MAX_YEARS),
                hold == null ? null : RetentionXml.parseDuration(hold));
    }

    private static int period(@Nullable String text, int most) throws RequestException {
        if (text == null) {
            return 0;
        }
        long number = XmlElement.number(text, Long.MIN_VALUE, Long.MAX_VALUE);
        if (number <= 0) {
            throw new RequestException(
                    RequestError.INVALID_ARGUMENT, "Default retention period must be a positive integer value.");
        }
        if (number > most) {
            throw new RequestException(RequestError.INVALID_ARGUMENT, "Default retention period too large.");
        }
        return (int) number;
    }

    public ByteBuffer toXml() {
        XmlWriter xml = new XmlWriter().root(ROOT).element(ENABLED, "Enabled");
        DefaultRetention retention = lock.defaultRetention();
        if (retention != null) {
            xml.open(RULE).open(DEFAULT).element(MODE, retention.mode().name());
            if (retention.days() > 0) {
                xml.element(DAYS, retention.days());
            } else if (retention.years() > 0) {
                xml.element(YEARS, retention.years());
            }
            if (retention.eventHold() != null) {
                RetentionXml.writeDuration(xml, EVENT_HOLD, retention.eventHold());
            }
            xml.close(DEFAULT).close(RULE);
        }
        return xml.close(ROOT).document();
    }
}
