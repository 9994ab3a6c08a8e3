package io.coffer.deploy.migration;

import io.coffer.common.cluster.KnownVersions;
import java.util.ArrayList;
import java.util.List;

/** The changes that a store undergoes when its cluster version is raised to {@link KnownVersions#SERVED}. */
public record MigrationPlan(int from) {
    private static final List<Change> CHANGES = List.of(
            new Change(
                    KnownVersions.RELEASE_0_2,
                    "Erasure codes and users become available. Existing buckets keep their protection."),
            new Change(
                    KnownVersions.RELEASE_0_3,
                    "Background jobs begin to rebalance the disks, and to pack small objects of erasure-coded buckets."),
            new Change(
                    KnownVersions.RELEASE_0_4,
                    "Locked versions are fetched back from remote tiers, and need room on the disks."),
            new Change(
                    KnownVersions.RELEASE_0_4,
                    "A pair sends no new bucket whose policy names sites, until 'coffer admin residency allow' permits it."),
            new Change(
                    KnownVersions.RELEASE_0_4,
                    "In policies, aws:MultiFactorAuthPresent is true only after a one-time code."),
            new Change(
                    KnownVersions.RELEASE_0_5,
                    "Rollbacks give objects their earlier dates and locks, and a quota on bytes alone allows at least a million entries."));

    /** A change that begins with a cluster version. */
    private record Change(int version, String sentence) {}

    /** The operator's agreement to a plan. */
    @FunctionalInterface
    public interface Consent<E extends Exception> {
        /** Returns only if the operator agrees. */
        void require(MigrationPlan plan) throws E;
    }

    /** Whether a store at this version must be migrated before it serves. */
    public boolean isDue() {
        return from < KnownVersions.SERVED;
    }

    /** The plan for a person. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("The migration raises the cluster version from %d to %d. It keeps every object, key and setting."
                .formatted(from, KnownVersions.SERVED));
        lines.add("  - It cannot be undone: no release before 0.5.0 opens the store afterwards.");
        CHANGES.stream()
                .filter(change -> change.version() > from)
                .forEach(change -> lines.add("  - " + change.sentence()));
        lines.add("Read docs/operate/older-store.md first. It also lists the changes of access and of settings.");
        return lines;
    }
}
