package io.coffer.gateway.api.admin.hardware;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.placement.DrainForecast;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.host.DiskClasses;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The classes of disks in the admin interface. Thread-safe. */
public final class DiskClassOperations {
    private final MetadataService metadata;
    private final DiskClasses classes;
    private final HardwareNames names;

    DiskClassOperations(MetadataService metadata, DiskClasses classes, HardwareNames names) {
        this.metadata = metadata;
        this.classes = classes;
        this.names = names;
    }

    public record ReclassedDisk(
            String diskId,
            String nodeId,
            String node,
            String path,
            String formerClass,

            @Meaning("The volume members of other classes, which have to leave it.")
            int members,

            @Meaning("Their size, as far as dataservers have reported it.")
            long movingBytes) {}

    public record DiskClassPlan(
            String diskClass,
            List<ReclassedDisk> disks,

            @Meaning("The reason why the change has to be forced; empty if there is none.")
            String obstacle) {}

    List<Route> routes() {
        return List.of(route(
                        "SetDiskClass",
                        "PUT disks/{disk}/class",
                        OPERATIONS,
                        "Changes the class of disks, and moves their volume members of other classes away. 409 DiskClassNeeded if the members or a policy would lack disks.")
                .query(
                        Field.names("with", "Further disks, which are judged and changed together with it."),
                        Field.flag("dryRun", "Returns the plan, and changes nothing."),
                        Field.flag("force", "Makes the change in spite of an obstacle."))
                .body(Field.name("diskClass", "Such as flash or default.").needed())
                .answers(DiskClassPlan.class, this::set));
    }

    private DiskClassPlan set(AdminRequest request) throws AdminException, RefusedException, RequestException {
        boolean dryRun = request.switchedOn("dryRun");
        boolean force = request.switchedOn("force");
        String typed = request.required("diskClass");
        DiskClass target = parse(typed);
        ClusterMap map = metadata.clusterMap();
        if (!map.diskClasses().contains(target) && names.isSerialNumber(map, typed)) {
            throw AdminException.invalid(
                    "'" + typed + "' is the serial number of a disk; give a class such as flash after the disks");
        }
        Set<Disk> disks = new LinkedHashSet<>(List.of(names.disk(map, request.path("disk"))));
        for (String other : request.parameters("with")) {
            disks.add(names.disk(map, other));
        }
        DiskClasses.Plan plan = classes.plan(map, disks, target);
        if (!dryRun) {
            HostErrors.translated(() -> classes.apply(plan, force));
        }
        return new DiskClassPlan(
                target.name(),
                disks.stream()
                        .map(disk -> planned(map, plan.forecast(), disk, target))
                        .toList(),
                plan.obstacle().orElse(""));
    }

    private static DiskClass parse(String typed) throws AdminException {
        return AdminException.validated(() -> DiskClass.parse(typed));
    }

    private static ReclassedDisk planned(ClusterMap map, DrainForecast forecast, Disk disk, DiskClass target) {
        List<Volume> leaving = map.volumesOn(disk.id()).stream()
                .filter(volume -> !VolumeKind.of(volume).diskClass().equals(target))
                .toList();
        return new ReclassedDisk(
                disk.id().toString(),
                disk.node().toString(),
                map.label(disk.node()),
                disk.path(),
                disk.diskClass().name(),
                leaving.size(),
                leaving.stream().mapToLong(forecast::memberBytes).sum());
    }
}
