package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.coffer.gateway.store.object.StoredBody;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every protocol and feature reaches objects, uploads and buckets through the services in {@code gateway.store}. */
final class StoreLayerTest {
    private static final Pattern MESSAGE = Pattern.compile(
            "io\\.coffer\\.common\\.metadata\\..*\\.(Object|Upload|Bucket|Partition)(Command|Query)(\\$.*)?");

    @Test
    void onlyTheStoreBuildsCommandsAndQueriesAboutObjectsUploadsAndBuckets() {
        // Verification reads the stored rows themselves, including delete markers and the extents of parts.
        assertThat(usersOutsideTheStore(used -> MESSAGE.matcher(used.getName()).matches()))
                .containsExactly("io.coffer.gateway.feature.verify");
    }

    @Test
    void noBodyIsStoredPastTheLimitsOfTheObjectService() {
        assertThat(usersOutsideTheStore(used -> used.isEquivalentTo(StoredBody.class)))
                .isEmpty();
    }

    private static Set<String> usersOutsideTheStore(Predicate<JavaClass> watched) {
        Set<String> users = new TreeSet<>();
        for (JavaClass user : ArchitectureTest.COFFER) {
            if (user.getName().startsWith("io.coffer.gateway.")
                    && !user.getName().startsWith("io.coffer.gateway.store.")
                    && user.getDirectDependenciesFromSelf().stream()
                            .anyMatch(use -> watched.test(use.getTargetClass()))) {
                users.add(user.getPackageName());
            }
        }
        return users;
    }
}
