package io.coffer.gateway.feature.health;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.placement.MemberSizes;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.history.MetricHistory;
import io.coffer.gateway.store.placement.Overflow;
import io.coffer.gateway.store.placement.UsableSpace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A disk class with its space and the policies that store objects in it.
 *
 * @param capacity its usable bytes are those under the first of the policies
 */
public record ClassUse(DiskClass diskClass, List<ProtectionPolicy> policies, Capacity capacity) {
    static final String SUBJECT = "disk class ";

    /**
     * Returns the policies that may get objects, with the configured one and the cluster's default first. The configured one does not count
     * if it has no volumes and another one is the default, as in a store without disks of the default class.
     */
    static List<ProtectionPolicy> policiesInUse(ClusterMap map, String configured, String clusterDefault) {
        Stream<ProtectionPolicy> builtIn = map.policy(configured).stream()
                .filter(policy -> clusterDefault.isEmpty()
                        || policy.kinds().stream()
                                .anyMatch(kind ->
                                        !map.openVolumes(kind.toString()).isEmpty()));
        Stream<ProtectionPolicy> defined = Stream.concat(
                        Stream.of(clusterDefault).filter(name -> !name.isEmpty()),
                        map.policies().keySet().stream().sorted())
                .flatMap(name -> map.policy(name).stream());
        return Stream.concat(builtIn, defined).distinct().toList();
    }

    /** Returns the classes that disks have or policies name, or none if there is only one. */
    static List<ClassUse> allOf(
            ClusterMap map,
            List<ProtectionPolicy> policies,
            List<Disk> disks,
            List<DiskStatus> reports,
            MetricHistory history,
            long nowMillis)
            throws RequestException {
        Set<DiskClass> classes = new TreeSet<>(map.diskClasses());
        policies.forEach(policy -> Collections.addAll(classes, policy.largeClass(), policy.smallClass()));
        if (classes.size() < 2) {
            return List.of();
        }
        List<ClassUse> all = new ArrayList<>();
        for (DiskClass one : classes) {
            List<ProtectionPolicy> users = policies.stream()
                    .filter(policy -> policy.largeClass().equals(one)
                            || policy.smallClass().equals(one))
                    .toList();
            List<Disk> own =
                    disks.stream().filter(disk -> disk.diskClass().equals(one)).toList();
            long usable = users.isEmpty() ? 0 : usableBytes(map, users.getFirst(), one, new MemberSizes(reports));
            all.add(new ClassUse(
                    one, users, Capacity.of(own, reports, usable, 0, history.growthPerDay(one), nowMillis)));
        }
        return List.copyOf(all);
    }

    private static long usableBytes(ClusterMap map, ProtectionPolicy policy, DiskClass diskClass, MemberSizes reports) {
        return policy.largeClass().equals(diskClass)
                ? UsableSpace.forClients(map, policy.name(), reports).free()
                : Overflow.room(new FailureDomains(map), policy).free();
    }

    /** Whether some policy cannot write without this class. Small objects alone overflow into another. */
    public boolean isEssential() {
        return policies.stream().anyMatch(this::isEssentialFor);
    }

    boolean isEssentialFor(ProtectionPolicy policy) {
        return policy.largeClass().equals(diskClass);
    }

    /** The widest kind of volume that one of its policies has in this class. */
    VolumeKind kindOf(ProtectionPolicy policy) {
        return policy.kindFor(isEssentialFor(policy) ? Long.MAX_VALUE : 0);
    }

    boolean has(Disk disk) {
        return disk.diskClass().equals(diskClass);
    }

    /** The subject of its alarms. */
    String subject() {
        return SUBJECT + diskClass;
    }
}
