package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.gateway.core.outbound.Trust;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

@Tag(Suite.FEATURES)
final class DeclaredStartTest {
    private static final String STATE = """
            accounts:
            - name: team
              buckets:
              - {name: photos, versioning: true, quota: {objects: %d}, lifecycle: [{id: a, expire-days: 1}, {id: b, prefix: b/, expire-days: 2}]}
              - {name: logs, quota: {objects: 5}}
              users:
              - name: app
                policies: [readwrite]
                keys: [{access-key: KEPT, secret: %2$s}, {access-key: REVOKED, secret: %2$s}]
            """;

    @TempDir
    Path directory;

    @Test
    void theFileIsAppliedWhenTheClustersTimeIsNotThatOfTheHost() throws Exception {
        Path file = Files.writeString(directory.resolve("state.yaml"), STATE.formatted(10, "first-secret"));
        try (SmallCluster cluster = new SmallCluster(directory)) {
            cluster.stop();
            cluster.setClock(
                    () -> System.currentTimeMillis() + Duration.ofHours(2).toMillis());
            cluster.startMetaserver();
            cluster.declare(file);
            cluster.startOtherGateway("other", cluster.token("gateway")).close();
            try (AdminClient admin = cluster.admin()) {
                assertThat(objects(admin, "photos")).isEqualTo(10);
            }
        }
    }

    @Test
    void aChangeThatNeedsApprovalKeepsNoGatewayFromStarting() throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin()) {
            String token = cluster.token("gateway");
            admin.send("PATCH", Map.of("approvals", true), "safeguards");
            cluster.declare(Files.writeString(
                    directory.resolve("state.yaml"), "keys: [{access-key: SECOND, secret: another-secret}]"));
            cluster.startOtherGateway("other", token).close();
            cluster.startOtherGateway("other", "").close();

            assertThat(admin.get("approvals").findValuesAsString("state")).containsExactly("PENDING");
            assertThatThrownBy(() -> admin.get("keys", "SECOND")).hasMessageContaining("SECOND");
        }
    }

    @Test
    void gatewaysWithoutTheRootKeyApplyEachItemOnce() throws Exception {
        Path file = Files.writeString(directory.resolve("state.yaml"), STATE.formatted(10, "first-secret"));
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin()) {
            cluster.forgetRootKeys();
            cluster.declare(file);
            startTogether(cluster);
            assertThat(admin.list(Map.of("account", "team", "users", "true"), "keys")
                            .findValuesAsString("accessKey"))
                    .containsExactlyInAnyOrder("KEPT", "REVOKED");
            assertThat(objects(admin, "photos")).isEqualTo(10);

            admin.submit("DELETE", "keys", "REVOKED");
            admin.send("PATCH", Map.of("objects", 6), "buckets", "logs", "quota");
            Files.writeString(file, STATE.formatted(20, "second-secret"));
            cluster.startOtherGateway("gate0", "").close();
            assertThat(objects(admin, "photos")).as("changed in the file").isEqualTo(20);
            assertThat(objects(admin, "logs")).as("changed by an operator").isEqualTo(6);
            assertThatThrownBy(() -> admin.get("keys", "REVOKED")).hasMessageContaining("REVOKED");

            Files.writeString(file, STATE.formatted(10, "first-secret"));
            try (RoleProcess older = cluster.startOtherGateway("gate1", "")) {
                URI address = older.console().orElseThrow();
                try (AdminClient app =
                        new AdminClient(address, "KEPT", "second-secret", Trust.SYSTEM, InstantSource.system())) {
                    assertThat(app.get("whoami").path("user").asString()).isEqualTo("app");
                }
            }
            assertThat(objects(admin, "photos")).as("rolled back").isEqualTo(10);

            Files.writeString(file, "accounts: [{name: other, users: [{name: u, groups: [none]}]}]");
            assertThatThrownBy(() -> cluster.startOtherGateway("gate2", ""))
                    .hasMessageContaining("conflict group none of user other/u");
        }
    }

    @Test
    void aSecretThatWasRotatedAfterTheFirstStartDoesNotReturn() throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin()) {
            JsonNode leaked = admin.post(Map.of("account", "root"), "keys");
            String id = leaked.path("accessKey").asString();
            admin.submit("POST", "keys", id, "disable");
            cluster.declare(Files.writeString(
                    directory.resolve("state.yaml"),
                    "keys: [{access-key: '%s', secret: '%s'}]"
                            .formatted(id, leaked.path("secretKey").asString())));
            cluster.startOtherGateway("gate0", cluster.token("gateway")).close();

            String rotated =
                    admin.post(Map.of(), "keys", id, "rotate").path("secretKey").asString();
            admin.submit("POST", "keys", id, "enable");
            try (RoleProcess again = cluster.startOtherGateway("gate0", "");
                    AdminClient holder = new AdminClient(
                            again.console().orElseThrow(), id, rotated, Trust.SYSTEM, InstantSource.system())) {
                assertThat(holder.get("whoami").path("account").asString()).isEqualTo("root");
            }
        }
    }

    @Test
    void theOtherRolesOfANodeOutliveAFailureToApply() throws Exception {
        CompletableFuture<Boolean> failed = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().contains("conflict group late of user root/u")) {
                    failed.complete(true);
                }
            }
        };
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(GatewayProcess.class);
        logger.addAppender(log);
        try (SmallCluster cluster = new SmallCluster(directory);
                AdminClient admin = cluster.admin();
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            cluster.stop();
            cluster.declare(Files.writeString(directory.resolve("state.yaml"), "users: [{name: u, groups: [late]}]"));
            Future<RoleProcess> node = threads.submit(cluster::startCombined);
            try {
                await().atMost(Duration.ofMinutes(2)).until(() -> failed.isDone() || node.isDone());
                assertThat(node).isNotDone();

                admin.post(Map.of("name", "late"), "accounts", "root", "groups");
                node.get(2, TimeUnit.MINUTES);
            } finally {
                node.cancel(true);
            }
            assertThat(admin.get("accounts", "root", "users", "u").toString()).contains("late");
        } finally {
            logger.detachAppender(log);
        }
    }

    private static void startTogether(SmallCluster cluster) throws Exception {
        List<Callable<Boolean>> starts = new ArrayList<>();
        for (String name : List.of("gate0", "gate1", "gate2")) {
            String token = cluster.token("gateway");
            starts.add(() -> {
                try (RoleProcess _ = cluster.startOtherGateway(name, token);
                        AdminClient admin = cluster.admin()) {
                    return admin.get("keys", "REVOKED").path("enabled").asBoolean();
                }
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(starts.size())) {
            for (Future<Boolean> started : threads.invokeAll(starts)) {
                assertThat(started.get()).isTrue();
            }
        }
    }

    private static long objects(AdminClient admin, String bucket) throws Exception {
        return admin.get("buckets", bucket, "quota").path("objects").asLong();
    }
}
