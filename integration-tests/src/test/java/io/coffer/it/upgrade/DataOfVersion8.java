package io.coffer.it.upgrade;

import static io.coffer.it.upgrade.TestData.LARGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** The kinds of stored data that cluster version 8 has added. */
final class DataOfVersion8 {
    /** The name of the fact. */
    static final String RECOVERY_KEY = "recovery-key";

    private static final Duration BACKUP = Duration.ofMinutes(3);

    private DataOfVersion8() {}

    /** A backup target is attacked and rolled back. Its object has its first date again, and shares its bytes with the history. */
    static void write(TestData data) throws Exception {
        data.admin("backup-target veeam --for veeam --window 30d --quota 1GiB --longest-lock 90d");
        data.put("veeam", "backup", LARGE);
        data.put("veeam", "index", 100);
        data.facts().setProperty("veeam.date", date(data));
        String moment = DataOfVersion7.awaitMoment(data, "veeam");
        data.put("veeam", "backup", 10);
        data.put("veeam", "index", 10);
        data.put("veeam", "ransom-note", 10);
        data.send("POST", "buckets/veeam/rollback", Map.of("to", moment));
        await().untilAsserted(() -> DataOfVersion7.requireRolledBack(data, "veeam"));
        data.admin("config set locks longest-retention=400d");
        check(data);
    }

    static void check(TestData data) {
        DataOfVersion7.requireRolledBack(data, "veeam");
        data.expect("veeam", "backup", LARGE);
        data.expect("veeam", "index", 100);
        assertThat(date(data)).isEqualTo(data.fact("veeam.date"));
        assertThat(data.store().request("HEAD", "/veeam/ransom-note").send().status())
                .isEqualTo(404);
        assertThat(data.get("backup-targets").findValuesAsString("bucket")).contains("veeam");
        assertThat(data.get("config").toString()).containsPattern("400 ?d");
    }

    private static String date(TestData data) {
        return data.s3()
                .headObject(head -> head.bucket("veeam").key("backup"))
                .lastModified()
                .toString();
    }

    /** Switches on the backup on the data disks, which only a cluster has. */
    static void writeDiskBackup(TestData data) {
        String key = data.send("POST", "recovery-key", Map.of()).required("key").asString();
        data.facts().setProperty(RECOVERY_KEY, key);
        checkDiskBackup(data);
    }

    /** The store knows its recovery key, and the backup gets all writes so far. */
    static void checkDiskBackup(TestData data) {
        data.send("POST", "recovery-key/confirm", Map.of("key", data.fact(RECOVERY_KEY)));
        Instant written = Instant.now().plus(data.store().clockError());
        await().atMost(BACKUP)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(Instant.parse(data.get("health")
                                .at("/diskBackup/completeUntil")
                                .asString(Instant.EPOCH.toString())))
                        .isAfter(written));
    }
}
