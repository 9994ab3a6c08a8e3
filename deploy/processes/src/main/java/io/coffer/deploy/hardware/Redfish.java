package io.coffer.deploy.hardware;

import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Sensor;
import io.coffer.common.io.GivenFile;
import io.coffer.deploy.config.HardwareConfig;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.outbound.PooledClient;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads the sensors of all chassis of a Redfish service, from the resources {@code Power} and {@code Thermal} or from their successors.
 * Used by one thread at a time.
 */
final class Redfish implements SensorSource, AutoCloseable {
    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final int MAX_PASSWORD_BYTES = 4096;
    private static final int MAX_MEMBERS = 500;

    /** Only paths of the configured service are followed, so the password never goes to another server. */
    private static final Pattern LINK = Pattern.compile("/redfish/(?:[\\w.~:@+,=/?&$;!*'()-]|%\\p{XDigit}{2})*+");

    private final URI address;
    private final String authorization;
    private final Duration limit;
    private final PooledClient client;
    private long deadlineNanos;

    /** @param limit for all requests of one reading */
    Redfish(HardwareConfig.Redfish config, Duration limit) throws IOException {
        this.address = URI.create(config.address());
        this.limit = limit;
        try {
            String password = GivenFile.text(config.passwordFile(), MAX_PASSWORD_BYTES);
            this.authorization = "Basic "
                    + Base64.getEncoder()
                            .encodeToString((config.user() + ":" + password).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IOException("redfish.password-file cannot be read: " + e.getMessage(), e);
        }
        this.client = new PooledClient(Trust.ofFile(config.caFile()), limit);
    }

    @Override
    public List<Sensor> read() throws IOException {
        deadlineNanos = System.nanoTime() + limit.toNanos();
        List<Sensor> sensors = new ArrayList<>();
        for (JsonNode chassis : members(get("/redfish/v1/Chassis"))) {
            if (chassis.has("Power")) {
                add(
                        sensors,
                        Sensor.Kind.POWER_SUPPLY,
                        follow(chassis.path("Power")).path("PowerSupplies"));
            } else {
                JsonNode power = follow(chassis.path("PowerSubsystem"));
                add(sensors, Sensor.Kind.POWER_SUPPLY, members(follow(power.path("PowerSupplies"))));
            }
            if (chassis.has("Thermal")) {
                JsonNode thermal = follow(chassis.path("Thermal"));
                add(sensors, Sensor.Kind.FAN, thermal.path("Fans"));
                add(sensors, Sensor.Kind.TEMPERATURE, thermal.path("Temperatures"));
            } else {
                JsonNode thermal = follow(chassis.path("ThermalSubsystem"));
                add(sensors, Sensor.Kind.FAN, members(follow(thermal.path("Fans"))));
                List<JsonNode> all = members(follow(chassis.path("Sensors")));
                all.removeIf(one -> !one.path("ReadingType").asString("").equals("Temperature"));
                add(sensors, Sensor.Kind.TEMPERATURE, all);
            }
        }
        // Blades and backplanes may link to the resources of their enclosure.
        return sensors.stream().distinct().toList();
    }

    private static void add(List<Sensor> sensors, Sensor.Kind kind, Iterable<JsonNode> items) {
        List<JsonNode> all = new ArrayList<>();
        items.forEach(all::add);
        for (JsonNode item : all) {
            String state = item.at("/Status/State").asString("");
            if (state.equals("Absent")) {
                continue;
            }
            Condition condition = switch (item.at("/Status/Health").asString("")) {
                case "OK" -> Condition.GOOD;
                case "Warning" -> Condition.WARNING;
                case "Critical" -> Condition.FAILING;
                default -> Condition.UNKNOWN;
            };
            String name = name(item);
            boolean ambiguous =
                    all.stream().filter(other -> name(other).equals(name)).count() > 1;
            String id = item.path("MemberId").asString(item.path("Id").asString(""));
            sensors.add(new Sensor(kind, ambiguous ? name + " " + id : name, condition, reading(kind, item, state)));
        }
    }

    private static String name(JsonNode item) {
        return item.path("Name").asString(item.path("FanName").asString(""));
    }

    private static String reading(Sensor.Kind kind, JsonNode item, String state) {
        JsonNode value = item.path("Reading");
        String unit = item.path("ReadingUnits").asString("RPM").equals("Percent") ? "%" : "RPM";
        if (kind == Sensor.Kind.TEMPERATURE) {
            value = item.has("ReadingCelsius") ? item.path("ReadingCelsius") : value;
            unit = "°C";
        } else if (item.has("SpeedPercent")) {
            value = item.at("/SpeedPercent/Reading");
            unit = "%";
        }
        return value.isNumber() ? Math.round(value.asDouble(0)) + " " + unit : state;
    }

    /** Reads all pages of a collection. An empty page is the last, so the limit of members also ends pages that link in a circle. */
    private List<JsonNode> members(JsonNode collection) throws IOException {
        List<JsonNode> links = new ArrayList<>();
        for (JsonNode page = collection; !page.path("Members").isEmpty(); page = nextPage(page)) {
            page.path("Members").forEach(links::add);
            if (links.size() > MAX_MEMBERS) {
                throw new IOException("a Redfish collection has more than " + MAX_MEMBERS + " members");
            }
        }
        List<JsonNode> members = new ArrayList<>();
        // The pages of some controllers overlap.
        for (JsonNode link : new LinkedHashSet<>(links)) {
            members.add(follow(link));
        }
        return members;
    }

    /** Fetches the next page of a collection. Early Dell controllers name its link {@code @odata.nextLink}, without {@code Members}. */
    private JsonNode nextPage(JsonNode page) throws IOException {
        JsonNode next = page.path(page.has("@odata.nextLink") ? "@odata.nextLink" : "Members@odata.nextLink");
        return next.isString() && !next.asString().isEmpty() ? get(next.asString()) : MissingNode.getInstance();
    }

    /** Fetches the resource of a link. The result is a missing node if the link is missing. */
    private JsonNode follow(JsonNode link) throws IOException {
        JsonNode path = link.path("@odata.id");
        return path.isString() ? get(path.asString()) : path;
    }

    private JsonNode get(String link) throws IOException {
        String root = address.resolve("/").toString();
        String path = link.startsWith(root) ? link.substring(root.length() - 1) : link;
        if (!LINK.matcher(path).matches()) {
            throw new IOException("the Redfish service at " + address + " links to a resource outside its /redfish");
        }
        URI resource = address.resolve(path);
        HttpRequest request = HttpRequest.newBuilder(resource)
                .header("Authorization", authorization)
                .header("Accept", "application/json")
                .build();
        HttpResponse<byte[]> response;
        try {
            response = client.send(
                    request,
                    HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_ANSWER_BYTES),
                    Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime())));
        } catch (IOException e) {
            throw new IOException(resource + " cannot be read: " + e, e);
        }
        if (response.statusCode() == 401) {
            throw new IOException(address + " refuses the Redfish user or password");
        }
        if (response.statusCode() != 200) {
            throw new IOException(resource + " answers with status " + response.statusCode());
        }
        try {
            return JsonReader.tree(response.body());
        } catch (JsonException e) {
            throw new IOException(resource + " is not JSON", e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
