package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.utils.Md5Utils;

@OwnStore
@Tag(Suite.FEATURES)
class MfaDeleteIT {
    private static final String NEEDED = "Mfa Authentication must be used for this request";
    private static final String LIFECYCLE =
            "<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter/><Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>";

    @Test
    @Tag(Suite.CI)
    void versionsGoOnlyWithACodeOfTheRoot(@TempDir Path directory) throws Exception {
        try (StoreProcess process =
                        StoreProcess.start(List.of(directory), Map.of("COFFER_S3_FORWARDED_FROM", "127.0.0.1"));
                Store root =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Store owner = root.newAccount();
                Store guest = root.newAccount()) {
            EnrolledDevice device = EnrolledDevice.of(owner);
            owner.s3().createBucket(create -> create.bucket("vault"));
            assertThat(send(owner, "PUT", "?lifecycle", LIFECYCLE, "")).startsWith("200");
            assertThat(versioning(owner, "Enabled", "Enabled", device.header()))
                    .startsWith("409")
                    .contains("Delete lifecycle");
            send(owner, "DELETE", "?lifecycle", "", "");
            String used = device.header();
            assertThat(versioning(owner, "Enabled", "Enabled", used)).startsWith("200");
            assertThat(versioning(owner, "Enabled", "", device.header())).startsWith("200");
            assertThat(send(owner, "GET", "?versioning", "", "")).contains("<MfaDelete>Enabled<");

            String id = owner.s3()
                    .putObject(put -> put.bucket("vault").key("k"), RequestBody.fromString("content"))
                    .versionId();
            String version = "/k?versionId=" + id;
            String marker = owner.s3()
                    .deleteObject(delete -> delete.bucket("vault").key("k"))
                    .versionId();
            String batch = "<Delete><Object><Key>k</Key><VersionId>" + marker + "</VersionId></Object></Delete>";
            Map.of(
                            "",
                            NEEDED,
                            used,
                            "TokenCodeInvalidError",
                            "123456",
                            "InvalidArgument",
                            "other 123456",
                            "NotDeviceOwnerError")
                    .forEach((mfa, error) ->
                            assertThat(send(owner, "DELETE", version, "", mfa)).contains(error));
            assertThat(send(owner, "POST", "?delete", batch, ""))
                    .startsWith("403")
                    .contains(NEEDED);
            assertThat(versioning(owner, "Suspended", "", "")).contains(NEEDED);
            assertThat(versioning(owner, "Enabled", "Disabled", "")).contains(NEEDED);
            assertThat(send(owner, "PUT", "?lifecycle", LIFECYCLE, ""))
                    .startsWith("409")
                    .contains("MFA enabled");
            assertThat(root.admin("DELETE", "/v1/buckets/vault?force=true")
                            .send()
                            .text())
                    .contains("has MFA delete");
            assertThat(root.admin("DELETE", "/v1/second-factor?account=" + owner.accountId())
                            .send()
                            .text())
                    .contains("has MFA delete");
            owner.s3().putBucketPolicy(put -> put.bucket("vault").policy("""
{"Statement": {"Effect": "Allow", "Principal": {"AWS": "%s"}, "Action": "s3:*", "Resource": "arn:aws:s3:::vault/*"}}""".formatted(guest.accountId())));
            assertThat(send(
                            guest,
                            "DELETE",
                            version,
                            "",
                            EnrolledDevice.of(guest).header()))
                    .contains("only be performed by the root");

            assertThat(send(owner, "POST", "?delete", batch, device.header())).contains("<Deleted>");
            assertThat(send(owner, "GET", "/k", "", "")).isEqualTo("200 content");
            assertThat(send(owner, "DELETE", version, "", device.header())).startsWith("204");
            assertThat(send(owner, "GET", "/k", "", "")).startsWith("404");

            root.admin("PATCH", "/v1/safeguards").body("{\"approvals\": true}").send();
            assertThat(versioning(owner, "Enabled", "Disabled", device.header()))
                    .contains("ApprovalRequired", "switch MFA delete off");
            assertThat(root.admin("DELETE", "/v1/second-factor?account=" + owner.accountId())
                            .send()
                            .text())
                    .contains("ApprovalRequired");
        }
    }

    private static String versioning(Store store, String status, String mfaDelete, String mfa) {
        return send(
                store,
                "PUT",
                "?versioning",
                "<VersioningConfiguration><Status>" + status + "</Status>"
                        + (mfaDelete.isEmpty() ? "" : "<MfaDelete>" + mfaDelete + "</MfaDelete>")
                        + "</VersioningConfiguration>",
                mfa);
    }

    /** Returns the status and the body. The request seems to come through a proxy that ends HTTPS. */
    private static String send(Store store, String method, String target, String body, String mfa) {
        RawRequest request = store.request(method, "/vault" + target)
                .header("X-Forwarded-For", "127.0.0.2")
                .header("X-Forwarded-Proto", "https")
                .header("Content-MD5", Md5Utils.md5AsBase64(body.getBytes(StandardCharsets.UTF_8)))
                .body(body);
        RawResponse response = (mfa.isEmpty() ? request : request.header("x-amz-mfa", mfa)).send();
        return response.status() + " " + response.text();
    }
}
