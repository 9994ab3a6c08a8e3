package io.coffer.it.theft;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.api.iam.IamActions;
import io.coffer.gateway.api.iam.query.QueryAction;
import io.coffer.gateway.api.minio.MinioCalls;
import io.coffer.it.theft.Call.Api;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the tables of calls with the product's own lists of operations. */
final class Coverage {
    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");
    private static final Pattern S3_ROW = Pattern.compile("(?m)^\\| (\\w+) \\| `(PUT|POST|DELETE) ([^`]+)`([^|]*)\\|");

    private Coverage() {}

    /** The changing operations for which no table has a call. */
    static List<String> missing(Client root) throws IOException {
        return Stream.of(admin(root), iam(), minio(), s3(), swift(root))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> admin(Client root) {
        List<String> routes = root.get("openapi.json")
                .path("paths")
                .propertyStream()
                .flatMap(path -> path.getValue().propertyNames().stream()
                        .map(method -> method.toUpperCase(Locale.ROOT))
                        .filter(method -> !READS.contains(method))
                        .map(method -> method + " " + path.getKey()))
                .toList();
        List<String> called = Stream.concat(Call.table(Api.ADMIN).stream(), Call.table(Api.ADMIN, "last").stream())
                .map(call -> call.method() + " /v1/" + call.path())
                .toList();
        assertThat(routes).contains("DELETE /v1/pair");
        return routes.stream()
                .filter(route -> called.stream()
                        .noneMatch(Pattern.compile(route.replaceAll("\\{\\w+}", "[^/]+"))
                                .asMatchPredicate()))
                .toList();
    }

    @SuppressWarnings("NullAway") // No action is run, so the table needs no services.
    private static List<String> iam() {
        return without(
                IamActions.of(null, null).actions().values().stream()
                        .filter(QueryAction::changes)
                        .map(QueryAction::name),
                Api.IAM,
                Call::target);
    }

    private static List<String> minio() {
        return without(MinioCalls.changing().stream(), Api.MINIO, call -> call.method() + " " + call.path());
    }

    /** The page is generated from the catalogue of operations. */
    private static List<String> s3() throws IOException {
        String page = Files.readString(Checkout.directory().resolve("docs/reference/compatibility.md"));
        return without(
                S3_ROW.matcher(page).results().map(row -> shape(row.group(2), row.group(3), row.group(4))),
                Api.S3,
                call -> shape(call.method(), call.target(), call.rest()));
    }

    /** Swift names the methods of an account, a container and an object when it refuses another one. */
    private static List<String> swift(Client root) {
        Stream<String> offered = Stream.of("/", "/root-kept", "/root-kept/large")
                .flatMap(path -> Stream.of(Objects.requireNonNull(
                                        root.run(Api.SWIFT, "405 PATCH " + path).header("Allow"))
                                .split(", "))
                        .filter(method -> !READS.contains(method))
                        .map(method -> shape(method, path, "")));
        return without(offered, Api.SWIFT, call -> shape(call.method(), call.target(), ""));
    }

    /** The parts of a request that select its operation. */
    private static String shape(String method, String target, String headers) {
        return method + " "
                + target.replaceAll("[?&](id|versionId|tagKeys)=[^&]*|=[^&]*", "")
                        .replaceAll("/[^/?]+", "/name") + (headers.contains("x-amz-copy-source") ? " as a copy" : "");
    }

    private static List<String> without(Stream<String> offered, Api api, Function<Call, String> name) {
        List<String> all = new ArrayList<>(offered.toList());
        assertThat(all).as("the operations of %s", api).isNotEmpty();
        all.removeAll(Call.table(api).stream().map(name).toList());
        return all.stream().map(operation -> api + " " + operation).toList();
    }
}
