package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Repeated background work is a job of the scheduler, unless its class is named here. */
final class BackgroundThreadsTest {
    @Test
    void noClassUsesAPeriodicTimer() {
        assertThat(classesWith(use -> use.getName().matches("schedule(AtFixedRate|WithFixedDelay)")))
                .isEmpty();
    }

    /** A loop cannot be seen in the dependencies, but its two ingredients can. */
    @Test
    void onlyTheseClassesBothStartAThreadAndWait() {
        Set<String> found = classesWith(use -> isOfThread(use, "ofPlatform|ofVirtual|startVirtualThread|<init>")
                || use.getTargetOwner().getSimpleName().matches("Executors|Threads"));
        found.retainAll(classesWith(use ->
                isOfThread(use, "sleep") || use.getTarget().getFullName().matches(".*\\.(sleep|parkNanos)\\(.*")));
        assertThat(found)
                .containsExactlyInAnyOrder(
                        "CarrierWatch", // It and the next five are the machinery below the jobs.
                        "ClusterMapWatch",
                        "HeartbeatSender",
                        "RaftNode",
                        "GroupCopier",
                        "WriteBuffers",
                        "Environment", // It and the next keep the lease inside a backup repository.
                        "Lease",
                        "Mount", // It retries failed closes. A file share is an S3 client, and has no scheduler.
                        "AccessLogs", // The rest wait for one task to end.
                        "BenchRun",
                        "ChunkServer",
                        "ClusterMember",
                        "CopyScrub",
                        "DataserverProcess",
                        "DiskBackupWorker",
                        "Disks",
                        "KernelProbe",
                        "Rehearsal",
                        "S3Target",
                        "ServerCommand",
                        "ServiceStatus");
    }

    private static boolean isOfThread(JavaAccess<?> use, String names) {
        return use.getTargetOwner().isEquivalentTo(Thread.class)
                && use.getName().matches(names);
    }

    private static Set<String> classesWith(Predicate<JavaAccess<?>> use) {
        Set<String> names = new TreeSet<>();
        for (JavaClass user : ArchitectureTest.COFFER) {
            if (user.getAccessesFromSelf().stream().anyMatch(use)) {
                names.add(user.getName().replaceAll(".*\\.|\\$.*", ""));
            }
        }
        return names;
    }
}
