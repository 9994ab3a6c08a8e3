package io.coffer.deploy.cli.admin.remote;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes.ComparedPage;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes.ComparedVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of comparing a bucket with its replica, as {@code replication verify --json} prints it.
 *
 * @param findings the first versions that are not equal; further ones are only counted
 * @param archived the number of versions whose bytes were not compared, because they are in a remote archive
 */
record BucketComparison(
        long equal,
        long bytes,
        long different,
        long waiting,
        long onlyAtDestination,
        List<ComparedVersion> findings,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long archived) {
    private static final int MAX_FINDINGS = 1000;
    private static final String ARCHIVED = "archived";

    /** Compares a whole bucket, page by page, and shows the progress. */
    static BucketComparison run(
            Invocation admin, AdminClient client, String bucket, String destination, boolean content)
            throws AdminFailure {
        long equal = 0;
        long bytes = 0;
        Map<String, Long> counts = new HashMap<>();
        List<ComparedVersion> findings = new ArrayList<>();
        String after = "";
        do {
            Map<String, Object> asked = Noun.given("destination", destination, "after", after);
            asked.put("content", content);
            ComparedPage page = client.post(ComparedPage.class, asked, "buckets", bucket, "replication", "verify");
            equal += page.equal();
            bytes += page.bytes();
            for (ComparedVersion version : page.findings()) {
                counts.merge(version.finding(), 1L, Long::sum);
                if (findings.size() < MAX_FINDINGS && !version.finding().equals(ARCHIVED)) {
                    findings.add(version);
                }
            }
            admin.progress(bucket + ": " + equal + " versions are equal so far");
            after = page.next();
        } while (!after.isEmpty());
        return new BucketComparison(
                equal,
                bytes,
                counts.getOrDefault("different", 0L),
                counts.getOrDefault("waiting", 0L),
                counts.getOrDefault("only-at-destination", 0L),
                findings,
                counts.getOrDefault(ARCHIVED, 0L));
    }
}
