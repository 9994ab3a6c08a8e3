package io.coffer.gateway.api.admin.safeguard;

import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.exposure.ExposedSecrets;
import io.coffer.gateway.feature.exposure.SecretKind;
import java.util.List;

/** The route for the secrets that a renewal cannot replace. */
public record ExposureRoutes(ExposedSecrets secrets) {
    public record ExposedKind(
            SecretKind kind,
            String description,
            long count,
            @Meaning("Those of the first five.") List<String> names,
            String remedy) {}

    public record Exposure(
            @Meaning("When the last renewal ended the credentials of operators; empty if there was none.")
            String renewed,

            List<ExposedKind> items) {}

    public List<Route> routes() {
        return List.of(Route.route(
                        "ListExposedSecrets",
                        "GET secrets/exposed",
                        Access.FULL,
                        "Lists the secrets that a renewal cannot replace and that are older than the last one, with a remedy for each kind.")
                .answers(Exposure.class, _ -> exposure()));
    }

    private Exposure exposure() throws RequestException {
        ExposedSecrets.Report report = secrets.report();
        return new Exposure(
                Times.textOrNever(report.renewedMillis()),
                report.kinds().stream()
                        .map(one -> new ExposedKind(
                                one.kind(),
                                one.kind().description(),
                                one.count(),
                                one.names(),
                                one.kind().remedy()))
                        .toList());
    }
}
