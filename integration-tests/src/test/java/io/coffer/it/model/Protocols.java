package io.coffer.it.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import java.util.List;
import org.apache.sshd.client.SshClient;

/** Writes objects through one protocol, and changes or reads them through another. Its bucket is not in the model. */
final class Protocols {
    private static final String JOINED = "firstsecond";

    private final Scene scene;
    private final Site store;
    private final Bucket bucket;

    Protocols(Scene scene) {
        this.scene = scene;
        this.store = scene.store;
        this.bucket = new Bucket(store, "protocols");
    }

    void play(SshClient ssh) {
        store.s3("PUT", "/" + bucket.name, "");
        try (SftpCalls sftp = new SftpCalls(ssh);
                SwiftCalls swift = new SwiftCalls()) {
            changeInPart(sftp);
            readLargeObjects(swift);
        }
        scene.journal.requireNoFailure();
    }

    /** The clients check that tags and encryption are kept under faults, but their versions have no metadata. */
    private void changeInPart(SftpCalls sftp) {
        Key key = key("patched");
        store.s3(
                "PUT",
                key.path(),
                "0123456789",
                "x-amz-tagging",
                Version.TAG + "=red",
                "x-amz-meta-author",
                "ann",
                "Content-Type",
                "text/csv");
        Site.insist("a change of " + key, () -> sftp.patch(key, 4, "xx".getBytes(UTF_8)));
        RawResponse now = store.s3("GET", key.path(), "");
        List<String> tags = store.s3("GET", key.path() + "?tagging", "").elements("Value");
        if (!now.text().equals("0123xx6789")
                || !"ann".equals(now.header("x-amz-meta-author"))
                || !"text/csv".equals(now.header("content-type"))
                || !tags.equals(List.of("red"))) {
            scene.report(Finding.of(Promise.PROTOCOLS, key, "SFTP leaves " + now + " with the tags " + tags));
        }
        scene.journal.count("SFTP change in part", true);
    }

    private void readLargeObjects(SwiftCalls swift) {
        store.s3("PUT", key("segment-1").path(), "first");
        store.s3("PUT", key("segment-2").path(), "second");
        byte[] manifest = "[{\"path\":\"%s\"},{\"path\":\"%s\"}]"
                .formatted(key("segment-1").path(), key("segment-2").path())
                .getBytes(UTF_8);
        Site.insist("a static manifest", () -> swift.send("PUT", key("static?multipart-manifest=put"), manifest));
        Site.insist(
                "a dynamic manifest",
                () -> swift.send("PUT", key("dynamic"), new byte[0], "X-Object-Manifest", bucket.name + "/segment-"));
        for (Key key : List.of(key("static"), key("dynamic"))) {
            assertThat(Site.insist("GET " + key, () -> swift.send("GET", key, new byte[0]))
                            .text())
                    .as("%s through Swift", key)
                    .isEqualTo(JOINED);
            requireJoinedOrRefused(key, "a GET", store.insist("GET", key.path(), ""));
            String copy = key.path() + "-copy";
            RawResponse copied = store.insist("PUT", copy, "", "x-amz-copy-source", key.path());
            requireJoinedOrRefused(key, "a copy", copied.status() == 200 ? store.insist("GET", copy, "") : copied);
            scene.journal.count("read of a Swift large object", true);
        }
    }

    private void requireJoinedOrRefused(Key key, String request, RawResponse answer) {
        if (!answer.text().equals(JOINED) && !answer.code().equals("InvalidObjectState")) {
            scene.report(Finding.of(Promise.PROTOCOLS, key, request + " through S3 gives " + answer));
        }
    }

    private Key key(String name) {
        return new Key(bucket, name, 0);
    }
}
