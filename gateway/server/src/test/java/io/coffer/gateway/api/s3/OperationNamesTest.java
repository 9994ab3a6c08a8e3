package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.CatalogFixture;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.Route;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The pipeline refers to some operations by name, and a misspelt name would match nothing. */
final class OperationNamesTest {
    private static final List<OperationSpec> SPECS =
            CatalogFixture.CATALOG.operations().stream().map(Operation::spec).toList();

    private static final List<String> NAMES =
            SPECS.stream().map(OperationSpec::name).toList();

    @Test
    void switchesRefuseOperationsThatExist() {
        assertThat(SwitchGate.gatedOperations()).isNotEmpty().isSubsetOf(NAMES);
    }

    @Test
    void theListingsAreOperationsThatExist() {
        assertThat(RequestSteps.LISTINGS).isNotEmpty().isSubsetOf(NAMES);
    }

    @Test
    void theTableOfKnownOperationsHasTheNameOfEveryOperationOnASubresource() {
        assertThat(SPECS)
                .filteredOn(spec -> spec.route().kind() != Route.Kind.CONTROL
                        && !spec.route().subresources().isEmpty())
                .isNotEmpty()
                .allSatisfy(spec -> {
                    Route route = spec.route();
                    String known = KnownOperations.name(route.kind(), route.method(), route.subresources());
                    // A listing of configurations or annotations shares its subresource with the call that reads one.
                    assertThat(spec.name().replaceAll("^List(Bucket.*Configuration|ObjectAnnotation)s$", "Get$1"))
                            .isEqualTo(known);
                });
    }
}
