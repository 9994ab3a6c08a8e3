package io.coffer.it.compare;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.FormatMethod;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.Map;
import software.amazon.awssdk.utils.SdkAutoCloseable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Manages Coffer through the admin API of its first node. */
record CofferOperator(Turn turn, String program, AdminClient admin) implements Operator, SdkAutoCloseable {
    static CofferOperator connect(Turn turn, String program) throws IOException {
        return new CofferOperator(
                turn,
                program,
                new AdminClient(
                        address(turn),
                        StoreProcess.ACCESS_KEY,
                        StoreProcess.SECRET_KEY,
                        Trust.ofFile(turn.testbed.certificate().toString()),
                        InstantSource.system()));
    }

    /** For the rows that measure only Coffer. */
    static CofferOperator of(Turn turn) throws Exception {
        if (turn.product instanceof CofferNodes && turn.operator() instanceof CofferOperator operator) {
            return operator;
        }
        throw new Unavailable("the row measures an interface of Coffer");
    }

    private static URI address(Turn turn) {
        return turn.url(turn.testbed.address(1), CofferNodes.ADMIN_PORT);
    }

    /** Runs {@code coffer admin} in this JVM. */
    @CanIgnoreReturnValue
    @FormatMethod
    JsonNode command(String format, Object... values) throws IOException {
        String line = "--json --admin %s --ca %s ".formatted(address(turn), turn.testbed.certificate())
                + format.formatted(values);
        return JsonMapper.shared().readTree(InProcessAdmin.run(CofferNodes.ROOT_KEY, line.split(" ")));
    }

    @Override
    public String listBuckets() throws IOException, InterruptedException {
        return turn.testbed.run(
                CofferNodes.ROOT_KEY,
                "env",
                program,
                "admin",
                "--admin=" + address(turn),
                "--ca=" + turn.testbed.certificate(),
                "bucket",
                "list");
    }

    @Override
    public void addRemote() throws Exception {
        admin.put(
                Map.of(
                        "endpoint",
                        turn.remoteEndpoint().toString(),
                        "accessKey",
                        StoreProcess.ACCESS_KEY,
                        "secretKey",
                        StoreProcess.SECRET_KEY,
                        "ca",
                        Files.readString(turn.testbed.certificate())),
                "remotes",
                "remote");
        command("tier add %s --at remote/%s", TIER, TIER_BUCKET);
    }

    @Override
    public void replicate(String bucket) throws IOException {
        command("replication start %s remote/%s", bucket, bucket);
    }

    @Override
    public void writeToTier(Workload load, String bucket) throws Exception {
        load.each(number -> load.put(bucket, number, put -> put.storageClass(TIER)));
        turn.await(
                "no move waits",
                () -> admin.get("tier-backlog").path("queuedKeys").asLong() == 0);
    }

    @Override
    public void awaitRepair(Workload load, String bucket, int host) throws IOException {
        CofferNodes.awaitLine(turn, host, "ready");
        turn.await("all volumes are whole", () -> {
            JsonNode repair = admin.get("repair");
            return repair.path("whole").asLong() == repair.path("volumes").asLong()
                    && repair.path("standIns").asLong() == 0
                    && repair.path("waitingChunks").asLong() == 0;
        });
    }

    @Override
    public void checkRepair(Workload load, String bucket, int host) throws IOException {
        command("verify %s", bucket);
    }

    @Override
    public void close() {
        admin.close();
    }
}
