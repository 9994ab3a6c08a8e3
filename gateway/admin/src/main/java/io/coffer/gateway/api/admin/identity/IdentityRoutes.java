package io.coffer.gateway.api.admin.identity;

import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.api.admin.route.AdminParts;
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
            AdminParts parts,
            AdminScopeCheck reach,
            Federation federation,
            BrowserSessions browsers,
            Supplier<KnownActions> known) {
        return Stream.of(
                        new PasswordRoutes(parts, reach, browsers).routes(),
                        new SecondFactorRoutes(parts, reach, browsers).routes(),
                        EntityRoutes.of(parts, reach, federation, known))
                .flatMap(List::stream)
                .toList();
    }
}
