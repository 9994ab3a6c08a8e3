package io.coffer.deploy.node;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PreparedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.SecretsStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Renews the secrets of a {@link SmallCluster} through its admin API. Each of its nodes is a host with the name of its directory. */
record RenewingCluster(SmallCluster cluster, Path directory) {
    static final ConditionFactory SOON = Awaitility.await()
            .atMost(Duration.ofSeconds(Long.getLong("coffer.patience", 300)))
            .pollInterval(Duration.ofMillis(200))
            .ignoreExceptions();

    /** Runs a whole renewal. The cluster's own requests then use the new root key. */
    PreparedRenewal renew(String... hosts) throws AdminFailure {
        PreparedRenewal prepared = begin(hosts);
        awaitEnd(prepared);
        return prepared;
    }

    PreparedRenewal begin(String... hosts) throws AdminFailure {
        try (AdminClient admin = cluster.admin()) {
            PreparedRenewal prepared = Answers.read(
                    PreparedRenewal.class, admin.post(Map.of("trust", List.of(hosts)), "secrets", "renewal"));
            admin.send("POST", Map.of("id", prepared.id()), "secrets", "renewal", "confirm");
            return prepared;
        }
    }

    void awaitEnd(PreparedRenewal prepared) {
        cluster.signWith(prepared.rootAccessKey(), prepared.rootSecretKey());
        awaitEnd();
    }

    void awaitEnd() {
        SOON.until(this::last, renewal -> renewal.step() == RenewalStep.DONE);
    }

    ListedRenewal last() throws AdminFailure {
        try (AdminClient admin = cluster.admin()) {
            return Answers.read(SecretsStatus.class, admin.get("secrets")).renewal();
        }
    }

    NodeIdentity identity(String node) throws IOException {
        return NodeIdentity.load(RealFileSystem.at(directory.resolve(node + "/keys")))
                .orElseThrow();
    }

    /** Copies a node's keys, as an intruder does, and returns the directory of the copy. */
    Path copyKeys(String node, String copy) throws IOException {
        Path keys = Files.createDirectories(directory.resolve(copy + "/keys"));
        try (Stream<Path> files = Files.list(directory.resolve(node + "/keys"))) {
            for (Path file : files.toList()) {
                Files.copy(file, keys.resolve(file.getFileName()));
            }
        }
        return keys;
    }
}
