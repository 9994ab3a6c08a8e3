package io.coffer.gateway.core.xml;

import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.lifecycle.LifecycleTransition;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.StorageClasses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Reads and writes the transitions of a lifecycle rule, and refuses them in Amazon's words. */
final class TransitionXml {

    static final String CURRENT = "Transition";
    static final String NONCURRENT = "NoncurrentVersionTransition";

    private static final String STORAGE_CLASS = "StorageClass";
    private static final String DAYS = LifecycleRuleReader.DAYS;
    private static final String DATE = LifecycleRuleReader.DATE;
    private static final String NONCURRENT_DAYS = LifecycleRuleReader.NONCURRENT_DAYS;
    private static final String NEWER = LifecycleRuleReader.NEWER;

    private TransitionXml() {}

    /** @param filtered whether the document's rules have filters */
    static List<LifecycleTransition> read(XmlElement rule, boolean filtered) throws RequestException {
        List<LifecycleTransition> transitions = new ArrayList<>();
        for (XmlElement element : rule.children(CURRENT)) {
            if (element.only(Set.of(DAYS, DATE, STORAGE_CLASS)).has(DAYS) == element.has(DATE)) {
                throw XmlElement.malformed();
            }
            transitions.add(
                    element.has(DAYS)
                            ? new LifecycleTransition(
                                    storageClass(element), false, days(element, DAYS, CURRENT), null, 0)
                            : new LifecycleTransition(
                                    storageClass(element),
                                    false,
                                    0,
                                    LifecycleRuleReader.midnight(element.requiredWordOf(DATE)),
                                    0));
        }
        for (XmlElement element : rule.children(NONCURRENT)) {
            if (element.only(Set.of(NONCURRENT_DAYS, NEWER, STORAGE_CLASS)).has(NEWER) && !filtered) {
                throw new RequestException(
                        RequestError.INVALID_REQUEST,
                        "NewerNoncurrentVersions element can only be used in Lifecycle V2.");
            }
            transitions.add(new LifecycleTransition(
                    storageClass(element),
                    true,
                    days(element, NONCURRENT_DAYS, NONCURRENT),
                    null,
                    element.has(NEWER) ? LifecycleRuleReader.positive(element, NEWER, NONCURRENT) : 0));
        }
        return transitions;
    }

    private static String storageClass(XmlElement element) throws RequestException {
        String name = element.requiredWordOf(STORAGE_CLASS);
        if (!StorageClasses.isName(name) || name.equals(StorageClasses.STANDARD)) {
            throw StorageClasses.undefined(name);
        }
        return name;
    }

    private static int days(XmlElement element, String name, String action) throws RequestException {
        long days = XmlElement.number(element.requiredTextOf(name), Long.MIN_VALUE, Integer.MAX_VALUE);
        if (days < 0) {
            throw new RequestException(
                    RequestError.INVALID_ARGUMENT, "'" + name + "' in " + action + " action must be nonnegative");
        }
        return (int) days;
    }

    /** Refuses the transitions that contradict each other or the expiration of their rule. */
    static void check(LifecycleRule rule) throws RequestException {
        String filter = "filter '(prefix=" + Objects.toString(rule.filter().prefix(), "") + ")'";
        Set<String> classes = new HashSet<>();
        Set<Boolean> dated = new HashSet<>();
        for (LifecycleTransition transition : rule.transitions()) {
            String action = transition.noncurrent() ? NONCURRENT : CURRENT;
            if (!classes.add(action + " " + transition.storageClass())) {
                throw new RequestException(
                        RequestError.INVALID_REQUEST,
                        "'StorageClass' must be different for '" + action + "' actions in same 'Rule' with " + filter);
            }
            Long date = transition.dateMillis();
            LifecycleRule.Noncurrent noncurrent = rule.noncurrent();
            if (transition.noncurrent()) {
                if (noncurrent != null && noncurrent.days() > 0 && noncurrent.days() <= transition.days()) {
                    throw tooEarly(NONCURRENT_DAYS, LifecycleRuleReader.NONCURRENT, filter, "greater", action);
                }
                continue;
            }
            dated.add(date != null);
            if (rule.expiration() instanceof LifecycleRule.Expiration.AfterDays(int days)) {
                dated.add(false);
                if (date == null && days <= transition.days()) {
                    throw tooEarly(DAYS, LifecycleRuleReader.EXPIRATION, filter, "greater", action);
                }
            } else if (rule.expiration() instanceof LifecycleRule.Expiration.OnDate(long millis)) {
                dated.add(true);
                if (date != null && millis <= date) {
                    throw tooEarly(DATE, LifecycleRuleReader.EXPIRATION, filter, "later", action);
                }
            }
        }
        if (dated.size() > 1) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "Found mixed 'Date' and 'Days' based Expiration and Transition actions in lifecycle rule for "
                            + filter);
        }
    }

    private static RequestException tooEarly(
            String element, String expiration, String filter, String comparison, String transition) {
        return new RequestException(
                RequestError.INVALID_ARGUMENT,
                "'%s' in the %s action for %s must be %s than '%s' in the %s action"
                        .formatted(element, expiration, filter, comparison, element, transition));
    }

    static void write(LifecycleTransition transition, XmlWriter xml) {
        String action = transition.noncurrent() ? NONCURRENT : CURRENT;
        Long date = transition.dateMillis();
        xml.open(action);
        if (date != null) {
            xml.timestamp(DATE, date);
        } else {
            xml.element(transition.noncurrent() ? NONCURRENT_DAYS : DAYS, transition.days());
        }
        if (transition.newer() > 0) {
            xml.element(NEWER, transition.newer());
        }
        xml.element(STORAGE_CLASS, transition.storageClass()).close(action);
    }
}
