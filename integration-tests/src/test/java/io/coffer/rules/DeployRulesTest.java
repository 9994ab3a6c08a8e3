package io.coffer.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.coffer.dataserver.DataServer;
import io.coffer.deploy.role.DataserverRole;
import io.coffer.deploy.role.GatewayRole;
import io.coffer.deploy.role.MetaserverRole;
import io.coffer.gateway.Gateway;
import io.coffer.metaserver.MetaServer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The allowed dependencies between the packages of {@code deploy}, and the one place that wires each role. */
final class DeployRulesTest {
    @ParameterizedTest
    @CsvSource({
        "config, config",
        "migration, migration",
        "declared, declared client config",
        "hardware, hardware config",
        "role, role config backup observe declared client hardware",
        "single, single role config backup observe migration hardware",
        "node, node role config backup observe migration hardware trust"
    })
    void aPackageUsesOnlyThoseBelowIt(String user, String allowed) {
        String[] packages = Arrays.stream(allowed.split(" "))
                .map(name -> "io.coffer.deploy." + name + "..")
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage("io.coffer.deploy." + user + "..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.coffer.deploy..").and(not(resideInAnyPackage(packages))))
                .check(ArchitectureTest.COFFER);
    }

    /** A misspelt name would silently give zero or false, so answers are read as the records of their routes. */
    @Test
    void commandsReadNoMemberOfAnAnswerByItsName() {
        assertThat(
                        ArchitectureTest.COFFER
                                .that(resideInAnyPackage("io.coffer.deploy.cli..", "io.coffer.deploy.declared.."))
                                .stream()
                                .flatMap(user -> user.getAccessesFromSelf().stream())
                                .filter(
                                        use -> use.getTargetOwner()
                                                        .getPackageName()
                                                        .startsWith("tools.jackson.databind")
                                                && use.getName()
                                                        .matches(
                                                                "path|get|at|has|hasNonNull|required.*|optional|find.*"))
                                .map(use -> use.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", ""))
                                .distinct())
                .containsExactlyInAnyOrder(
                        "AdminClient", // It and the next one handle any answer alike.
                        "Table",
                        "BlockDevice", // It and the next ones read the JSON of lsblk, Kubernetes and MinIO.
                        "PodLocation",
                        "SharedSecret",
                        "Namesakes");
    }

    @Test
    void eachRoleIsWiredByOneClass() {
        assertThat(callers(Gateway.class, "<init>")).containsExactly(GatewayRole.class.getName());
        assertThat(callers(MetaServer.class, "startBackground")).containsExactly(MetaserverRole.class.getName());
        assertThat(callers(DataServer.class, "startRepair")).containsExactly(DataserverRole.class.getName());
    }

    private static List<String> callers(Class<?> owner, String member) {
        JavaClass target = ArchitectureTest.COFFER.get(owner);
        return target.getAccessesToSelf().stream()
                .filter(access -> access.getName().equals(member)
                        && !access.getOriginOwner().equals(target))
                .map(access -> access.getOriginOwner().getName())
                .distinct()
                .toList();
    }
}
