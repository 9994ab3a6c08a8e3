package io.coffer.deploy.minio;

import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.client.XmlDocuments;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.w3c.dom.Element;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Creates the buckets of an export and gives them their settings, without MinIO's own additions to S3. Objects are not in an export. */
final class BucketImport {
    private static final String BUCKET = "bucket";
    static final String SETTING = "bucket setting";
    private static final String POLICY = "policy.json";
    private static final String LIFECYCLE = "lifecycle.xml";
    private static final String QUOTA = "quota.json";

    private record Setting(String file, String subresource) {}

    /** In the order in which they are set: object lock needs versioning, and a policy may deny what would come after it. */
    private static final List<Setting> SETTINGS = List.of(
            new Setting("versioning.xml", "versioning"),
            new Setting("object-lock.xml", "object-lock"),
            new Setting("bucket-encryption.xml", "encryption"),
            new Setting(LIFECYCLE, "lifecycle"),
            new Setting("tagging.xml", "tagging"),
            new Setting("cors.xml", "cors"),
            new Setting(POLICY, "policy"));

    private static final Map<String, String> NOT_OFFERED = Map.of(
            "notification.xml",
            "Notifications are not imported.",
            "replication.xml",
            "Replication is not imported.",
            "bucket-targets.json",
            "The targets of replication are not imported.");

    private final StoreClient store;
    private final ImportReport report;

    BucketImport(StoreClient store, ImportReport report) {
        this.store = store;
        this.report = report;
    }

    static boolean knows(String file) {
        return file.equals(QUOTA)
                || NOT_OFFERED.containsKey(file)
                || SETTINGS.stream().anyMatch(setting -> setting.file.equals(file));
    }

    void run(MinioExport export) throws IOException {
        Set<String> own = export.buckets().isEmpty() ? Set.of() : ownBuckets();
        for (Map.Entry<String, NavigableMap<String, byte[]>> bucket :
                export.buckets().entrySet()) {
            String name = bucket.getKey();
            if (own.contains(name)) {
                // Creating it again would reset its access control list.
                report.took(BUCKET);
            } else if (!report.note(BUCKET, name, store.bucket("PUT", name, "", new byte[0]))) {
                continue;
            }
            configure(name, bucket.getValue());
        }
    }

    private Set<String> ownBuckets() throws IOException {
        StoreClient.Answer listed = store.bucket("GET", "", "", new byte[0]);
        Element buckets = XmlDocuments.parse(listed.body())
                .filter(_ -> listed.isOk())
                .orElseThrow(() -> new IOException("the buckets of the account cannot be listed. " + listed.reason()));
        return XmlDocuments.all(buckets, "Name").stream()
                .map(Element::getTextContent)
                .collect(Collectors.toSet());
    }

    private void configure(String bucket, NavigableMap<String, byte[]> files) throws IOException {
        for (Setting setting : SETTINGS) {
            byte[] content = files.get(setting.file);
            if (content != null) {
                take(bucket, setting, content);
            }
            if (setting.file.equals(LIFECYCLE)) {
                new LifecycleImport(store, report, bucket, bucket + '/' + LIFECYCLE).addUploadCleanup();
            }
        }
        byte[] quota = files.get(QUOTA);
        if (quota != null) {
            takeQuota(bucket, quota);
        }
        files.forEach((file, content) -> {
            if (NOT_OFFERED.containsKey(file) && !isUnset(content)) {
                report.left(SETTING, bucket + '/' + file, NOT_OFFERED.get(file));
            }
        });
    }

    private void take(String bucket, Setting setting, byte[] content) throws IOException {
        String name = bucket + '/' + setting.file;
        if (setting.file.equals(POLICY)) {
            takePolicy(bucket, name, content);
            return;
        }
        Optional<Element> parsed = XmlDocuments.parse(content);
        if (parsed.isEmpty()) {
            report.left(SETTING, name, "It is not well-formed XML.");
            return;
        }
        Element document = parsed.get();
        if (setting.file.equals(LIFECYCLE)) {
            new LifecycleImport(store, report, bucket, name).run(document);
            return;
        }
        boolean prefixes = XmlDocuments.remove(document, "ExcludedPrefixes");
        if (XmlDocuments.remove(document, "ExcludeFolders") || prefixes) {
            report.left(SETTING, name, "Prefixes and folders cannot be excluded: all objects are versioned.");
        }
        if (!document.getTextContent().isBlank()) {
            report.note(SETTING, name, store.bucket("PUT", bucket, setting.subresource, XmlDocuments.write(document)));
        }
    }

    private void takePolicy(String bucket, String name, byte[] content) throws IOException {
        ExportedPolicy policy;
        try {
            policy = ExportedPolicy.ofBucket(JsonReader.tree(content).asObject());
        } catch (JsonException | JacksonException e) {
            report.left(SETTING, name, "It is not a policy document.");
            return;
        }
        if (policy.isEmpty()) {
            report.changed(SETTING, name, "It had no effect at MinIO and was not set.");
        } else if (!policy.isRefused(report, SETTING, name)) {
            byte[] document = JsonMapper.shared().writeValueAsBytes(policy.document());
            if (report.note(SETTING, name, store.bucket("PUT", bucket, "policy", document))) {
                policy.describe(report, SETTING, name);
            }
        }
    }

    private void takeQuota(String bucket, byte[] content) throws IOException {
        String name = bucket + '/' + QUOTA;
        JsonNode quota;
        try {
            quota = JsonReader.tree(content).asObject();
        } catch (JsonException | JacksonException e) {
            report.left(SETTING, name, "It is not a JSON object.");
            return;
        }
        // MinIO exports zeros for a bucket without a quota. Sending them would remove a limit that the bucket has here.
        if (quota.path("quota").asDouble(0) != 0 || quota.path("size").asDouble(0) != 0) {
            report.note(SETTING, name, store.admin("PUT", "set-bucket-quota", Map.of("bucket", bucket), quota));
        }
    }

    /**
     * Whether a setting's file is an XML document without values, which MinIO exports for some settings that were never
     * made. The file of the targets is XML too, in spite of its name.
     */
    private static boolean isUnset(byte[] content) {
        return XmlDocuments.parse(content)
                .filter(document -> document.getTextContent().isBlank())
                .isPresent();
    }
}
