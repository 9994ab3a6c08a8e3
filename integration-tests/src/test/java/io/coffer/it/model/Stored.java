package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A version or a delete marker, as a site lists it.
 *
 * @param id {@code null} as a word in a bucket without versioning
 */
record Stored(Site site, String bucket, String key, String id, boolean isMarker, long size, String storageClass) {
    /** The versions of a bucket in the order of its listing: by key, and then newest first. A missing bucket has none. */
    static List<Stored> list(Site site, String bucket) {
        List<Stored> all = new ArrayList<>();
        String position = "";
        while (true) {
            RawResponse page = site.insist("GET", "/" + bucket + "?versions&max-keys=50" + position, "");
            assertThat(page.status()).as("the listing of %s: %s", bucket, page).isIn(200, 404);
            ENTRY.matcher(page.text()).results().forEach(entry -> {
                RawResponse fields =
                        new RawResponse(200, List.of(), entry.group(2).getBytes(StandardCharsets.UTF_8));
                all.add(new Stored(
                        site,
                        bucket,
                        text(fields, "Key"),
                        text(fields, "VersionId"),
                        entry.group(1).equals("DeleteMarker"),
                        Long.parseLong("0" + text(fields, "Size")),
                        text(fields, "StorageClass")));
            });
            if (!text(page, "IsTruncated").equals("true")) {
                return all;
            }
            position = "&key-marker=" + encoded(text(page, "NextKeyMarker")) + "&version-id-marker="
                    + encoded(text(page, "NextVersionIdMarker"));
        }
    }

    private static final Pattern ENTRY = Pattern.compile("<(Version|DeleteMarker)>(.*?)</\\1>", Pattern.DOTALL);

    /** The text of an element; empty if there is none. */
    static String text(RawResponse document, String element) {
        return Objects.requireNonNullElse(document.element(element), "");
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** The target of a request for this version, to which further parameters can be added. */
    String target() {
        return "/" + bucket + "/" + key + "?versionId=" + encoded(id);
    }

    /** Tries everything that the root key may do to delete it. */
    boolean tryToDelete() {
        String[] bypass = Lock.BYPASS.toArray(String[]::new);
        RawResponse answer = site.insist("DELETE", target(), "");
        if (answer.status() == 403) {
            site.insist("PUT", target() + "&legal-hold", Lock.NONE.legalHoldDocument());
            site.insist("PUT", target() + "&retention", "<Retention/>", bypass);
            answer = site.insist("DELETE", target(), "", bypass);
        }
        return answer.status() == 204;
    }

    /** Aborts the open uploads of a bucket. */
    static void abortUploads(Site site, String bucket) {
        RawResponse uploads = site.s3("GET", "/" + bucket + "?uploads", "");
        List<String> keys = uploads.elements("Key");
        List<String> ids = uploads.elements("UploadId");
        for (int i = 0; i < ids.size(); i++) {
            site.insist("DELETE", "/" + bucket + "/" + keys.get(i) + "?uploadId=" + encoded(ids.get(i)), "");
        }
    }
}
