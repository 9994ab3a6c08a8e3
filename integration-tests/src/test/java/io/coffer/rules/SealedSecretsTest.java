package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Keeps a new kind of stored secret from being forgotten when the cluster key is renewed. */
final class SealedSecretsTest {
    private static final String PAGE = "docs/internals/formats/sealed-secret.md";
    private static final Set<String> SEALERS = Set.of("Sealer", "SecretSealer");

    @Test
    void everyClassThatSealsIsOnThePage() throws Exception {
        String page = Checkout.read(Checkout.directory().resolve(PAGE));
        List<String> sealing = ArchitectureTest.COFFER.stream()
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(SealedSecretsTest::seals))
                .map(JavaClass::getName)
                .map(name -> name.replaceAll(".*\\.|\\$.*", ""))
                .filter(name -> !SEALERS.contains(name))
                .toList();

        assertThat(sealing).contains("AccessKeys", "StoredSettings");
        assertThat(sealing.stream().filter(name -> !page.contains("`" + name + "`")))
                .as(
                        "These classes seal something. If it is stored, seal it again in Resealing. In any case, list them in "
                                + PAGE)
                .isEmpty();
    }

    private static boolean seals(JavaAccess<?> access) {
        return SEALERS.contains(access.getTargetOwner().getSimpleName())
                && access.getName().matches("seal|sealAfter");
    }
}
