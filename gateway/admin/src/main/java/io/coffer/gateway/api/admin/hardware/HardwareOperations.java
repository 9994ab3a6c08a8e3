package io.coffer.gateway.api.admin.hardware;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.hardware.Sensor;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.health.HardwareInventory;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The drives and sensors of the dataservers' hosts in the admin API. Thread-safe. */
public final class HardwareOperations {
    private final MetadataService metadata;
    private final HardwareInventory hardware;

    public record ListedDrive(
            String nodeId,
            String node,
            @Meaning("The kernel's name for it.") String device,
            String model,
            String serial,
            String slot,
            Condition condition,
            @Meaning("The cause of any condition but GOOD.") String reason,

            @Meaning("The time of the last successful reading; empty if there was none.")
            String read,

            @Nullable Integer celsius,
            List<ListedDefects> defects,

            @Meaning("Whether its locate LED was last turned on.")
            boolean located) {}

    public record ListedDefects(String name, long count) {}

    public record ListedSensor(
            String nodeId,
            String node,
            Sensor.Kind kind,
            String name,
            Condition condition,

            @Meaning("A value with its unit, or a state in words.")
            String reading) {}

    HardwareOperations(AdminDependencies dependencies, ClusterHealth health) {
        this.metadata = dependencies.metadata();
        this.hardware = health.hardware();
    }

    List<Route> routes() {
        String refusal = " 409 LedUnavailable if the drive, its node or the hardware agent cannot do it.";
        return List.of(
                route(
                                "ListDrives",
                                "GET drives",
                                READ_ONLY,
                                "Lists the drives of the dataservers' hosts with their SMART health.")
                        .lists(ListedDrive.class, _ -> drives()),
                route(
                                "ListSensors",
                                "GET sensors",
                                READ_ONLY,
                                "Lists the power supplies, fans and temperatures of the dataservers' hosts.")
                        .lists(ListedSensor.class, _ -> sensors()),
                route("LocateDisk", "PUT disks/{disk}/locate", OPERATIONS, "Turns a disk's locate LED on." + refusal)
                        .does(request -> locate(request, true)),
                route(
                                "UnlocateDisk",
                                "DELETE disks/{disk}/locate",
                                OPERATIONS,
                                "Turns a disk's locate LED off." + refusal)
                        .does(request -> locate(request, false)));
    }

    private Page<ListedDrive> drives() throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        List<ListedDrive> listed = new ArrayList<>();
        for (Map.Entry<NodeId, HardwareReport> node : reports(map)) {
            for (DriveHealth health : node.getValue().drives()) {
                Drive drive = health.drive();
                listed.add(new ListedDrive(
                        node.getKey().toString(),
                        HardwareNames.nameOrServer(map, node.getKey()),
                        drive.device(),
                        drive.model(),
                        drive.serial(),
                        drive.slot(),
                        health.condition(),
                        health.reason(),
                        health.readMillis() == 0
                                ? ""
                                : Instant.ofEpochMilli(health.readMillis()).toString(),
                        health.celsius().isPresent() ? health.celsius().getAsInt() : null,
                        health.counters().stream()
                                .map(counter -> new ListedDefects(counter.name(), counter.value()))
                                .toList(),
                        health.located()));
            }
        }
        return Page.all(listed);
    }

    private Page<ListedSensor> sensors() throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        return Page.all(reports(map).stream()
                .flatMap(node -> node.getValue().sensors().stream()
                        .map(sensor -> new ListedSensor(
                                node.getKey().toString(),
                                HardwareNames.nameOrServer(map, node.getKey()),
                                sensor.kind(),
                                sensor.name(),
                                sensor.condition(),
                                sensor.reading())))
                .toList());
    }

    private List<Map.Entry<NodeId, HardwareReport>> reports(ClusterMap map) throws RequestException {
        return hardware.survey(map, _ -> true).entrySet().stream()
                .sorted(Comparator.comparing(node -> map.label(node.getKey())))
                .toList();
    }

    private void locate(AdminRequest request, boolean on) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Disk disk = new HardwareNames(hardware).disk(map, request.path("disk"));
        Drive drive = hardware.survey(map, disk.node()::equals)
                .getOrDefault(disk.node(), HardwareReport.NONE)
                .disks()
                .getOrDefault(disk.id(), Drive.UNKNOWN);
        if (drive.serial().isEmpty()) {
            throw new AdminException(409, "LedUnavailable", "the serial number of disk " + disk.id() + " is unknown");
        }
        try {
            hardware.setLocateLed(disk.node(), drive.serial(), on);
        } catch (IOException e) {
            throw new AdminException(
                    409,
                    "LedUnavailable",
                    "the LED of the drive (" + drive.describe() + ") cannot be switched: " + e.getMessage());
        }
    }
}
