package io.coffer.deploy.declared;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coffer.common.unit.Durations;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.client.XmlDocuments;
import io.coffer.gateway.api.admin.recovery.WindowRoutes.ShownWindow;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.json.JsonReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import tools.jackson.databind.JsonNode;

/** The items of one bucket. */
final class BucketItems {
    private static final int NOT_FOUND = 404;
    private static final int MAX_EDITS = 5;

    private final Items items;
    private final String account;
    private final DeclaredBucket declared;
    private final String name;
    private final Item bucket;

    /**
     * A document of the bucket as it was read.
     *
     * @param revision empty if a write may replace any
     */
    private record Stored(String subresource, Optional<byte[]> bytes, String revision) {
        /**
         * Parses the document, and fails if it cannot, as with a control character. If it counted as missing, its
         * entries would be lost.
         */
        Optional<Element> xml() throws IOException {
            Optional<Element> document = bytes.flatMap(XmlDocuments::parse);
            if (bytes.isPresent() && document.isEmpty()) {
                throw new IOException("the present " + subresource + " document is not well-formed XML");
            }
            return document;
        }
    }

    BucketItems(Items items, String account, DeclaredBucket declared) {
        this.items = items;
        this.account = account;
        this.declared = declared;
        this.name = declared.name();
        this.bucket = Item.thing("bucket " + name, items.declared(Items.account(account)), this::compare);
    }

    /** Adds the bucket's items in order: object lock needs versioning, and the policy comes last because it may deny the other changes. */
    void add() {
        items.add(bucket);
        declared.protection().ifPresent(this::addProtection);
        declared.recoveryWindow().map(DeclaredBucket.Window::length).ifPresent(this::addWindow);
        boolean locked = declared.objectLock().orElse(false);
        declared.versioning().or(() -> Optional.of(true).filter(_ -> locked)).ifPresent(this::addVersioning);
        if (locked) {
            addDocument(
                    "object-lock",
                    declared.lockXml(),
                    declared.defaultRetention().isPresent());
        }
        declared.encryption().ifPresent(kind -> addDocument("encryption", declared.encryptionXml(kind), false));
        declared.lifecycle()
                .forEach(rule -> addEntry(
                        "lifecycle rule " + rule.id(),
                        "lifecycle",
                        DeclaredBucket.lifecycleXml(List.of(rule)),
                        "Rule",
                        "ID"));
        declared.cors()
                .forEach(rule -> addEntry(
                        "CORS rule " + rule.id(), "cors", DeclaredBucket.corsXml(List.of(rule)), "CORSRule", "ID"));
        declared.tags()
                .forEach(tag ->
                        addEntry("tag " + tag.key(), "tagging", DeclaredBucket.tagsXml(List.of(tag)), "Tag", "Key"));
        declared.quota().ifPresent(quota -> items.add(quota.item(bucket, this::path)));
        declared.rateLimit().ifPresent(rates -> items.add(rates.item(bucket, this::path)));
        declared.policy().map(JsonReader::checkedTree).ifPresent(this::addPolicy);
    }

    private Finding compare(Store store) throws IOException {
        store.requireS3();
        if (!store.accountId(account).isEmpty() && store.bucket(account, name).isPresent()) {
            return Finding.SAME;
        }
        if (store.mayExist("buckets/" + name + "/quota")) {
            return Finding.conflict("the name belongs to another account");
        }
        return Finding.set(
                "",
                "for " + Items.account(account)
                        + declared.protection().map(policy -> " with " + policy).orElse(""),
                () -> Store.require(store.s3(account).createBucket(name, declared.creationHeaders())));
    }

    /** The bucket's path in the admin API, which uses TENANT:NAME for a bucket whose name is unique only in its tenant. */
    private String path(Store store) throws IOException {
        return "buckets/" + store.bucket(account, name).map(Store.Bucket::name).orElse(name);
    }

    private void addProtection(String policy) {
        items.add(bucket.part("protection", policy, store -> {
            if (!store.mayExist("protection/policies/" + policy)) {
                return Finding.conflict("the store has no protection policy " + policy);
            }
            String present = store.exists(bucket)
                    ? store.bucket(account, name).map(Store.Bucket::protection).orElse("")
                    : policy;
            return present.equalsIgnoreCase(policy)
                    ? Finding.SAME
                    : Finding.set(
                            present,
                            policy + ", which converts all objects",
                            () -> store.send("POST", path(store) + "/convert", Map.of("policy", policy)));
        }));
    }

    /** Adds the item for the recovery window. A pending shortening to the declared length counts as applied. */
    private void addWindow(Duration length) {
        String wanted = Durations.print(length);
        items.add(bucket.part("recovery window", wanted, store -> {
            Optional<ShownWindow> window =
                    store.exists(bucket) ? store.find(ShownWindow.class, path(store) + "/window") : Optional.empty();
            long next = window.map(ShownWindow::nextLengthSeconds).orElse(-1L);
            boolean waits =
                    length.toSeconds() < window.map(ShownWindow::lengthSeconds).orElse(0L);
            return next == length.toSeconds()
                    ? Finding.SAME
                    : Finding.set(
                            next <= 0 ? "" : Durations.print(Duration.ofSeconds(next)),
                            wanted + (waits ? ", after the present window has passed" : ""),
                            () -> store.send("PUT", path(store) + "/window", Map.of("length", wanted)));
        }));
    }

    private void addVersioning(boolean enabled) {
        items.add(bucket.part("versioning", String.valueOf(enabled), store -> {
            Stored stored = stored(store, "versioning");
            String present = stored.xml()
                    .map(document -> XmlDocuments.text(document, "Status"))
                    .orElse("");
            return present.equals("Enabled") == enabled
                    ? Finding.SAME
                    : Finding.set(
                            present,
                            enabled ? "Enabled" : "Suspended",
                            () -> put(
                                    store,
                                    stored,
                                    DeclaredBucket.versioningXml(enabled).getBytes(UTF_8)));
        }));
    }

    /**
     * Adds the item for a document that is replaced as a whole, unless the stored document has all the declared values.
     *
     * @param isComplete whether the stored document must also have no other values
     */
    private void addDocument(String subresource, String xml, boolean isComplete) {
        List<String> wanted = values(parse(xml));
        items.add(bucket.part(subresource, xml, store -> {
            Stored stored = stored(store, subresource);
            List<String> present = stored.xml().map(BucketItems::values).orElse(List.of());
            return (isComplete ? present.equals(wanted) : present.containsAll(wanted))
                    ? Finding.SAME
                    : Finding.set(
                            String.join(", ", present),
                            String.join(", ", wanted),
                            () -> put(store, stored, xml.getBytes(UTF_8)));
        }));
    }

    /**
     * One entry of a document, whose other entries are kept.
     *
     * @param xml a document with only this entry
     * @param key the element that identifies an entry
     */
    private void addEntry(String setting, String subresource, String xml, String element, String key) {
        Element wanted = XmlDocuments.all(parse(xml), element).getFirst();
        Function<Element, Optional<Element>> counterpart = document -> XmlDocuments.all(document, element).stream()
                .filter(entry -> XmlDocuments.text(entry, key).equals(XmlDocuments.text(wanted, key)))
                .findFirst();
        items.add(bucket.part(setting, xml, store -> {
            List<String> present = stored(store, subresource)
                    .xml()
                    .flatMap(counterpart)
                    .map(BucketItems::values)
                    .orElse(List.of());
            if (present.equals(values(wanted))) {
                return Finding.SAME;
            }
            Function<Optional<Element>, Element> withEntry = stored -> {
                Element document = stored.filter(
                                found -> !XmlDocuments.all(found, element).isEmpty())
                        .orElseGet(() -> parse(xml));
                Node parent = XmlDocuments.all(document, element).getFirst().getParentNode();
                Node entry = document.getOwnerDocument().importNode(wanted, true);
                counterpart
                        .apply(document)
                        .ifPresentOrElse(old -> parent.replaceChild(entry, old), () -> parent.appendChild(entry));
                return document;
            };
            return Finding.set(
                    String.join(", ", present),
                    String.join(", ", values(wanted)),
                    () -> edit(store, subresource, withEntry));
        }));
    }

    private void addPolicy(JsonNode policy) {
        items.add(bucket.part("policy", policy.toString(), store -> {
            Stored stored = stored(store, "policy");
            Optional<JsonNode> present = stored.bytes().map(bytes -> JsonReader.checkedTree(new String(bytes, UTF_8)));
            return present.equals(Optional.of(policy))
                    ? Finding.SAME
                    : Finding.set(
                            present.map(JsonNode::toString).orElse(""),
                            policy.toString(),
                            () -> put(store, stored, policy.toString().getBytes(UTF_8)));
        }));
    }

    /** The document to compare with. A bucket that this run creates has none yet, so its writes expect no revision. */
    private Stored stored(Store store, String subresource) throws IOException {
        return store.exists(bucket) ? read(store, subresource) : new Stored(subresource, Optional.empty(), "");
    }

    private Stored read(Store store, String subresource) throws IOException {
        StoreClient.Answer answer = store.s3(account).bucket("GET", name, subresource, new byte[0]);
        return answer.status() == NOT_FOUND
                ? new Stored(subresource, Optional.empty(), Revisions.NONE)
                : new Stored(subresource, Optional.of(Store.require(answer).body()), answer.revision());
    }

    /** Writes a document, and fails if the stored one has changed since the comparison. */
    private void put(Store store, Stored compared, byte[] document) throws IOException {
        Store.require(store.s3(account).bucket("PUT", name, compared.subresource(), document, compared.revision()));
    }

    /** Changes a document as it is stored by then, because earlier items of this run or other people may have changed it since the comparison. */
    private void edit(Store store, String subresource, Function<Optional<Element>, Element> change) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Stored stored = read(store, subresource);
            byte[] document = XmlDocuments.write(change.apply(stored.xml()));
            StoreClient.Answer answer = store.s3(account).bucket("PUT", name, subresource, document, stored.revision());
            if (attempt == MAX_EDITS || !answer.code().equals(RequestError.PRECONDITION_FAILED.code())) {
                Store.require(answer);
                return;
            }
        }
    }

    /** The values in an element, sorted, such as {@code Days 30}. */
    private static List<String> values(Element parent) {
        return XmlDocuments.all(parent, "*").stream()
                .filter(element -> XmlDocuments.all(element, "*").isEmpty()
                        && !element.getTextContent().isEmpty())
                .map(element -> label(element) + " " + element.getTextContent())
                .sorted()
                .toList();
    }

    /** A default retention and its event hold have elements of the same names. */
    private static String label(Element element) {
        String parent = element.getParentNode().getNodeName();
        return (parent.equals("DefaultEventHold") ? parent + " " : "") + element.getTagName();
    }

    private static Element parse(String xml) {
        return XmlDocuments.parse(xml.getBytes(UTF_8))
                .orElseThrow(() -> new IllegalArgumentException("a setting of a bucket has a control character"));
    }
}
