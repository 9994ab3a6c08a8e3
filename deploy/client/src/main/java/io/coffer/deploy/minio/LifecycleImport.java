package io.coffer.deploy.minio;

import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.client.XmlDocuments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Imports the lifecycle rules of one bucket. If the store refuses a rule, the other rules are still imported. */
final class LifecycleImport {
    private static final String FILTER = "Filter";

    /** The elements of a rule that Coffer does not support. A rule without them never deletes more than it did at MinIO. */
    private static final List<String> NOT_OFFERED =
            List.of("Transition", "NoncurrentVersionTransition", "DelMarkerExpiration", "AllVersionsExpiration");

    private static final List<String> ACTIONS =
            List.of("Expiration", "NoncurrentVersionExpiration", "AbortIncompleteMultipartUpload");

    private static final String CLEANUP_ID = "abort-stale-uploads";

    private static final String CLEANUP = """
            <Rule><ID>%s</ID><Status>Enabled</Status><Filter/>\
            <AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation></AbortIncompleteMultipartUpload></Rule>""".formatted(CLEANUP_ID);

    private final StoreClient store;
    private final ImportReport report;
    private final String bucket;
    private final String name;

    /** @param name the file's name in the report */
    LifecycleImport(StoreClient store, ImportReport report, String bucket, String name) {
        this.store = store;
        this.report = report;
        this.bucket = bucket;
        this.name = name;
    }

    void run(Element document) throws IOException {
        List<Element> rules = new ArrayList<>();
        for (Element rule : XmlDocuments.all(document, "Rule")) {
            if (keepExpiry(rule)) {
                normaliseFilter(rule);
                rules.add(rule);
            }
        }
        if (rules.isEmpty()) {
            return;
        }
        if (put(document, rules).isOk()) {
            report.took(BucketImport.SETTING);
            return;
        }
        // Each attempt stores only rules of the export, so an import that breaks off here deletes nothing wrongly.
        List<Element> accepted = new ArrayList<>();
        for (Element rule : rules) {
            StoreClient.Answer answer = put(document, List.of(rule));
            if (answer.isOk()) {
                accepted.add(rule);
            } else {
                report.left(
                        BucketImport.SETTING, name, "Rule " + XmlDocuments.text(rule, "ID") + ": " + answer.reason());
            }
        }
        if (!accepted.isEmpty()) {
            report.note(BucketImport.SETTING, name, put(document, accepted));
        }
    }

    /** MinIO aborts uploads after a day without any rule. This adds that rule to the present ones, unless one of them covers all uploads. */
    void addUploadCleanup() throws IOException {
        StoreClient.Answer present = store.bucket("GET", bucket, "lifecycle", new byte[0]);
        Optional<Element> found = present.code().equals("NoSuchLifecycleConfiguration")
                ? Optional.of(parse("<LifecycleConfiguration/>"))
                : XmlDocuments.parse(present.body()).filter(_ -> present.isOk());
        if (found.isEmpty()) {
            reportUploadsStay(present);
            return;
        }
        Element document = found.get();
        List<Element> rules = new ArrayList<>(XmlDocuments.all(document, "Rule"));
        rules.forEach(LifecycleImport::normaliseFilter);
        if (rules.stream().anyMatch(LifecycleImport::isUploadCleanup)) {
            return;
        }
        rules.add((Element) document.getOwnerDocument().importNode(parse(CLEANUP), true));
        StoreClient.Answer answer = put(document, rules);
        if (answer.isOk()) {
            report.changed(
                    BucketImport.SETTING,
                    name,
                    "The added rule " + CLEANUP_ID
                            + " aborts incomplete uploads after a day, as MinIO does by itself.");
        } else {
            reportUploadsStay(answer);
        }
    }

    private static Element parse(String xml) {
        return XmlDocuments.parse(xml.getBytes(StandardCharsets.UTF_8)).orElseThrow();
    }

    /** Whether a rule aborts all incomplete uploads. The rule that an import has added counts even if it was changed or disabled since. */
    private static boolean isUploadCleanup(Element rule) {
        return XmlDocuments.text(rule, "ID").equals(CLEANUP_ID)
                || !XmlDocuments.text(rule, "AbortIncompleteMultipartUpload").isBlank()
                        && XmlDocuments.text(rule, FILTER).isBlank()
                        && XmlDocuments.text(rule, "Status").equals("Enabled");
    }

    private void reportUploadsStay(StoreClient.Answer answer) {
        report.left(
                BucketImport.SETTING,
                name,
                "Incomplete uploads stay until you add a rule that aborts them. " + answer.reason());
    }

    private StoreClient.Answer put(Element document, List<Element> rules) throws IOException {
        Element some = (Element) document.cloneNode(false);
        rules.forEach(rule -> some.appendChild(rule.cloneNode(true)));
        return store.bucket("PUT", bucket, "lifecycle", XmlDocuments.write(some));
    }

    /** Removes the actions that are empty or unsupported, and returns whether any action is left. */
    private boolean keepExpiry(Element rule) {
        for (String action : NOT_OFFERED) {
            if (XmlDocuments.remove(rule, action)) {
                report.left(
                        BucketImport.SETTING,
                        name,
                        action + " of rule " + XmlDocuments.text(rule, "ID") + " is not offered.");
            }
        }
        ACTIONS.stream()
                .filter(action -> XmlDocuments.text(rule, action).isBlank())
                .forEach(action -> XmlDocuments.remove(rule, action));
        return ACTIONS.stream()
                .anyMatch(action -> !XmlDocuments.all(rule, action).isEmpty());
    }

    /** Gives the rule a filter. MinIO also takes rules with a bare prefix or without any scope, and mixes them with the others. */
    private static void normaliseFilter(Element rule) {
        Node filter = XmlDocuments.all(rule, FILTER).stream()
                .<Node>map(found -> found)
                .findFirst()
                .orElseGet(() -> rule.appendChild(rule.getOwnerDocument().createElement(FILTER)));
        List<Element> prefixes = XmlDocuments.all(rule, "Prefix");
        for (Element prefix : prefixes) {
            if (rule.isSameNode(prefix.getParentNode())) {
                rule.removeChild(prefix);
                if (!prefix.getTextContent().isEmpty()) {
                    if (filter.getTextContent().isEmpty()) {
                        filter.setTextContent("");
                    }
                    filter.appendChild(prefix);
                }
            }
        }
    }
}
