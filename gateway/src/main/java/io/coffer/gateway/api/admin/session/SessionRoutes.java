package io.coffer.gateway.api.admin.session;

import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Access.UNSIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import java.util.List;

/** The routes for the sessions of browsers. */
public final class SessionRoutes {
    private SessionRoutes() {}

    /** @param all the routes of the admin API, complete by the time of the first request */
    public static List<Route> of(AdminParts parts, List<Route> all) {
        SessionOperations sessions = new SessionOperations(parts, all);
        return List.of(
                route("SignIn", "POST session", UNSIGNED, "Begins a browser's session, and sets its cookie.")
                        .body(Field.text("accessKey", "A permanent key."), Field.text("secretKey", "Its secret."))
                        .answers(SessionOperations.BrowserSession.class, sessions::signIn),
                route("GetSession", "GET session", SIGNED, "Describes the caller, and the routes that it may call.")
                        .answers(SessionOperations.BrowserSession.class, sessions::show));
    }
}
