package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import io.coffer.it.tier.TierSetup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A real Delta table finds the version for a time by the dates of its log files, so it answers rightly only if a rollback keeps them. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.COUNTERPARTS)
class DeltaTableIT {
    /** Without times, it makes four commits and prints a time after each. Otherwise it prints the version for each time. */
    private static final String PROGRAM = """
            import datetime, os, sys, time
            from arro3.core import Array, DataType, Table
            from deltalake import DeltaTable, write_deltalake
            table, times = "s3://" + sys.argv[1] + "/sales", sys.argv[2:]
            for day in range(0 if times else 4):
                write_deltalake(table, Table.from_pydict({"day": Array([day], DataType.int64())}), mode="append")
                time.sleep(1.1)
                print(datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ"))
                time.sleep(1.1)
            for at in times:
                found = DeltaTable(table)
                found.load_as_version(at)
                print(found.version())
            sys.stdout.flush()
            os._exit(0)
            """;

    @Test
    void queriesByTimeFindTheSameVersionsAfterEveryKindOfRollback(Store store) throws Exception {
        assumeTrue(
                python(store, List.of("import deltalake")).waitFor() == 0, "'.ci/run counterparts' fetches deltalake");
        String bucket = store.newBucket();
        String copy = store.freshName();
        TierSetup.admin(store, "bucket window " + bucket + " 1d");
        List<String> times = run(store, bucket, List.of());
        store.s3()
                .listObjectsV2(list -> list.bucket(bucket))
                .contents()
                .forEach(object ->
                        store.s3().deleteObject(delete -> delete.bucket(bucket).key(object.key())));

        String rollback = "bucket rollback " + bucket + " --yes --to " + times.getLast();
        TierSetup.admin(store, rollback);
        assertThat(run(store, bucket, times)).containsExactly("0", "1", "2", "3");
        TierSetup.admin(store, rollback + " --into " + copy);
        assertThat(run(store, copy, times)).containsExactly("0", "1", "2", "3");
        TierSetup.admin(store, "bucket delete " + bucket + " --force --wait");
        TierSetup.admin(store, "bucket undelete " + bucket);
        assertThat(run(store, bucket, times)).containsExactly("0", "1", "2", "3");

        TierSetup.admin(store, rollback + " --new-dates");
        assertThat(run(store, bucket, times)).containsOnly("0");
    }

    private static List<String> run(Store store, String bucket, List<String> times) throws Exception {
        List<String> words = new ArrayList<>(List.of(PROGRAM, bucket));
        words.addAll(times);
        Process process = python(store, words);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }

    private static Process python(Store store, List<String> words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("python3", "-c").redirectErrorStream(true);
        builder.command().addAll(words);
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        builder.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
        builder.environment()
                .putAll(Map.of(
                        "PYTHONPATH",
                        cache + "/coffer/deltalake",
                        "AWS_ACCESS_KEY_ID",
                        store.accessKey(),
                        "AWS_SECRET_ACCESS_KEY",
                        store.secretKey(),
                        "AWS_REGION",
                        "us-east-1",
                        "AWS_ENDPOINT_URL",
                        store.endpoint().toString(),
                        "AWS_ALLOW_HTTP",
                        "true",
                        "AWS_EC2_METADATA_DISABLED",
                        "true"));
        return builder.start();
    }
}
