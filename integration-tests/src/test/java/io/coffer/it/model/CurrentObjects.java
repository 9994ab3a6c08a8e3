package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Compares the current objects of two buckets in their listings and their headers. */
final class CurrentObjects {
    /** These belong to a request or a version's id, or change with moves, replication and requests that have no history. */
    private static final Pattern NOT_COMPARED = Pattern.compile(
            "date|connection|x-amz-(request-id|id-2|version-id|replication-status|storage-class|restore|expiration|tagging-count|object-lock-.*)");

    private static final Pattern ENTRY = Pattern.compile("<Contents><Key>(.*?)</Key>(.*?)</Contents>");

    private CurrentObjects() {}

    static List<String> differences(Site site, String bucket, String view, List<String> keys) {
        Map<String, String> listed = list(site, bucket);
        Map<String, String> shown = list(site, view);
        List<String> differences = new ArrayList<>();
        for (String key : keys) {
            String now = listed.get(key) + " " + head(site, bucket, key);
            String then = shown.get(key) + " " + head(site, view, key);
            if (!now.equals(then)) {
                differences.add("%s/%s is %s, but %s shows %s".formatted(bucket, key, now, view, then));
            }
        }
        return differences;
    }

    private static Map<String, String> list(Site site, String bucket) {
        Map<String, String> entries = new TreeMap<>();
        ENTRY.matcher(site.s3("GET", "/" + bucket, "").text())
                .results()
                .forEach(entry ->
                        entries.put(entry.group(1), entry.group(2).replaceAll("<StorageClass>.*?</StorageClass>", "")));
        return entries;
    }

    private static String head(Site site, String bucket, String key) {
        String target = "/" + bucket + "/" + key;
        List<String> headers = new ArrayList<>(List.of("x-amz-checksum-mode", "ENABLED"));
        RawResponse answer = site.insist("HEAD", target, "", headers.toArray(String[]::new));
        if (answer.status() == 400) {
            headers.addAll(Encryption.CUSTOMER_KEY.toUse());
            answer = site.insist("HEAD", target, "", headers.toArray(String[]::new));
        }
        return answer.status() != 200
                ? Integer.toString(answer.status())
                : answer.headers().stream()
                        .filter(header -> !NOT_COMPARED.matcher(header.getKey()).matches())
                        // The conversion reaches an object and its kept version at different times.
                        .filter(header -> !(site.wasUpgraded
                                && header.equals(Map.entry("x-amz-server-side-encryption", "AES256"))))
                        .toList()
                        .toString();
    }
}
