package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store without any configuration keeps an audit log, and has all of it on disk when it has stopped. */
@OwnStore
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class AuditLogIT {
    private static final String SIGNATURE = "f00d".repeat(16);

    @Test
    void changesAndRefusalsAreRecordedWithoutSecrets(@TempDir Path directory) throws Exception {
        RawResponse change;
        RawResponse denial;
        RawResponse stranger;
        String output;
        String secret;
        try (StoreProcess process = StoreProcess.start(List.of(directory));
                Store root =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Store store = root.newAccount()) {
            secret = store.secretKey();
            store.request("PUT", "/records").send();
            change = store.request("PUT", "/records?policy").document("""
                            {"Statement": [{"Sid": "NoDeletes", "Effect": "Deny", "Principal": "*",
                              "Action": "s3:DeleteObject", "Resource": "arn:aws:s3:::records/kept/*"}]}""").send();
            assertThat(store.request("PUT", "/records/plain").body("x").send().status())
                    .isEqualTo(200);
            denial = store.request("POST", "/records?delete")
                    .document("<Delete><Object><Key>plain</Key></Object><Object><Key>kept/a</Key></Object></Delete>")
                    .send();
            stranger = store.request("GET", "/records/a%3FX-Amz-Signature%3D" + SIGNATURE)
                    .anonymous()
                    .send();
            store.request("GET", "/records/a?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Signature=" + SIGNATURE)
                    .anonymous()
                    .send();
            assertThat(process.stop()).isZero();
            output = process.output();
        }

        String changes = Files.readString(directory.resolve("meta/audit/changes.log"));
        String refusals = Files.readString(directory.resolve("meta/audit/refusals.log"));
        String strangers = Files.readString(directory.resolve("meta/audit/strangers.log"));
        assertThat(changes).contains("\"CreateBucket\"").doesNotContain("PutObject", "DeleteObjects");
        assertThat(lineOf(change, changes)).contains("\"PutBucketPolicy\"", "NoDeletes", "\"from\":\"127.0.0.1\"");
        assertThat(lineOf(denial, refusals)).contains("denied keys: 1; the first is kept/a", "NoDeletes");
        assertThat(lineOf(stranger, strangers)).contains("\"code\":\"AccessDenied\"");
        assertThat(strangers).hasLineCount(2);
        assertThat(lineOf(stranger, output)).contains("i.c.g.s3.RefusalLog", "refused: ");
        assertThat(changes + refusals + strangers + output).doesNotContain(SIGNATURE, secret, StoreProcess.SECRET_KEY);
    }

    private static String lineOf(RawResponse answer, String log) {
        String id = String.valueOf(answer.header("x-amz-request-id"));
        List<String> lines = log.lines().filter(line -> line.contains(id)).toList();
        assertThat(lines).as("lines of request %s in:%n%s", id, log).hasSize(1);
        return lines.getFirst();
    }
}
