package io.coffer.gateway.api.admin.route;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** All routes of the admin interface. No request matches two of them. Immutable. */
public final class RouteTable {
    private static final String PREFIX = "/v1/";

    private final List<Route> routes;

    public RouteTable(List<Route> routes) {
        this.routes = List.copyOf(routes);
        for (int i = 0; i < routes.size(); i++) {
            for (Route earlier : routes.subList(0, i)) {
                if (collide(earlier, routes.get(i))) {
                    throw new IllegalArgumentException(
                            earlier.name() + " collides with " + routes.get(i).name());
                }
            }
        }
    }

    private static boolean collide(Route one, Route other) {
        List<String> a = one.pattern();
        List<String> b = other.pattern();
        return one.name().equals(other.name())
                || (one.method().equals(other.method())
                        && a.size() == b.size()
                        && IntStream.range(0, a.size())
                                .allMatch(i -> Route.isParameter(a.get(i))
                                        || Route.isParameter(b.get(i))
                                        || a.get(i).equals(b.get(i))));
    }

    public List<Route> routes() {
        return routes;
    }

    /** The segments behind {@code /v1} of a decoded path; none if it is elsewhere. */
    public static List<String> segments(String path) {
        return path.startsWith(PREFIX) ? List.of(path.substring(PREFIX.length()).split("/", -1)) : List.of();
    }

    /** The route of a request; empty if there is none. */
    public Optional<Route> find(String method, List<String> segments) {
        return routes.stream()
                .filter(route -> route.method().equals(method) && route.isAt(segments))
                .findFirst();
    }

    /** The answer to a request that has no route. */
    public AdminException missing(List<String> segments) {
        TreeSet<String> methods = new TreeSet<>();
        routes.stream().filter(route -> route.isAt(segments)).forEach(route -> methods.add(route.method()));
        return methods.isEmpty()
                ? new AdminException(404, "NoSuchPath", "there is nothing here; /v1/openapi.json lists what there is")
                : new AdminException(405, "MethodNotAllowed", "this takes " + String.join(", ", methods));
    }
}
