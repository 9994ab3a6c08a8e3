package io.coffer.gateway.api.admin.verify;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.verify.Verifier;
import java.util.List;
import java.util.stream.Stream;

/** The routes that look for damaged and lost objects. */
public final class VerifyRoutes {
    private VerifyRoutes() {}

    /** The route with which the caller drives a verification, page by page. */
    public static Route onDemand(Verifier verifier) {
        return route(
                        "Verify",
                        "POST verify",
                        OPERATIONS,
                        "Reads stored objects and reports damage, one page for each call.")
                .changingNothing()
                .body(
                        Field.name("bucket", "Only this bucket."),
                        Field.text("prefix", "Only keys of that bucket that begin with this prefix."),
                        Field.flag("quick", "Checks that chunks exist, without reading them."),
                        Field.flag(
                                "readTiers",
                                "Reads the objects in remote tiers in full, instead of only the end of each."),
                        Field.text("after", "The field next of the previous page."))
                .answers(VerifyOperations.VerifiedPage.class, new VerifyOperations(verifier)::verify);
    }

    /** The routes for lost volumes, and for the verification in the background. */
    public static List<Route> of(AdminDependencies dependencies, Verifier verifier) {
        return Stream.of(
                        new LostVolumeOperations(dependencies, verifier).routes(),
                        new VerificationOperations(verifier).routes())
                .flatMap(List::stream)
                .toList();
    }
}
