package io.coffer.gateway.api.admin.identity;

import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.policy.KnownActions;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes for passwords and second factors, together with those of {@link EntityRoutes}. */
public final class IdentityRoutes {

    private IdentityRoutes() {}

    public static List<Route> of(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            Federation federation,
            BrowserSessions browsers,
            Supplier<KnownActions> known) {
        return Stream.of(
                        new PasswordRoutes(dependencies, reach, browsers).routes(),
                        new SecondFactorRoutes(dependencies, reach, browsers).routes(),
                        EntityRoutes.of(dependencies, reach, federation, known))
                .flatMap(List::stream)
                .toList();
    }
}
