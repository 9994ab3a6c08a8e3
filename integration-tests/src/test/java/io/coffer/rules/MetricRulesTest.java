package io.coffer.rules;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.api.s3.S3Metrics;
import org.junit.jupiter.api.Test;

/** Metrics are declared where they are counted, and by one mechanism. */
final class MetricRulesTest {
    @Test
    void onlyTheExporterAndTheHistogramOfRequestsUseMicrometer() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.coffer.deploy.observe")
                .and()
                .doNotBelongToAnyOf(S3Metrics.class)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.micrometer..")
                .check(ArchitectureTest.COFFER);
    }

    @Test
    void theExporterDeclaresNoMetrics() {
        noClasses()
                .that()
                .resideInAPackage("io.coffer.deploy.observe")
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "a metric is declared",
                        call -> call.getTargetOwner().isEquivalentTo(MetricSet.class)
                                && call.getName().matches("counter|gauge")))
                .check(ArchitectureTest.COFFER);
    }
}
