package io.coffer.it.compare;

import static io.coffer.it.compare.Input.Kind.ENTRIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.client.AdminClient;
import java.util.List;
import java.util.Map;

/** The command line, and the admin routes behind the console's lists. */
final class AdminRows {
    static final List<Feature> ALL = List.of(
            new Feature("command", "The command that lists all buckets", ENTRIES, S3Rows.LIST, AdminRows::runCommand),
            new Feature("console-buckets", "Route of buckets with usage", ENTRIES, S3Rows.LIST, AdminRows::listBuckets),
            new Feature("console-users", "Route of users with details", ENTRIES, S3Rows.LIST, AdminRows::listUsers),
            new Feature("console-keys", "Route of access keys", ENTRIES, S3Rows.LIST, AdminRows::listKeys));

    private AdminRows() {}

    /** Returns the beginning of their names. */
    private static String buckets(Workload load) throws Exception {
        return load.once("buckets", () -> {
            String prefix = load.turn.freshBucket() + "-listed-";
            load.each(number -> load.s3.createBucket(create -> create.bucket(prefix + number)));
            return prefix;
        });
    }

    /** An account in which each user has a key. */
    private static String account(Workload load, AdminClient admin) throws Exception {
        return load.once("account", () -> {
            String account = load.turn.freshBucket();
            admin.send("POST", Map.of("name", account), "accounts");
            for (int number = 0; number < load.input.count(); number++) {
                admin.send("POST", Map.of("name", "user-" + number), "accounts", account, "users");
                admin.send("POST", Map.of("account", account, "user", "user-" + number), "keys");
            }
            return account;
        });
    }

    private static Turn.Cost runCommand(Workload load) throws Exception {
        Operator operator = load.turn.operator();
        String prefix = buckets(load);
        return load.turn.timeRepeated(() -> assertThat(operator.listBuckets()
                        .lines()
                        .filter(line -> line.contains(prefix))
                        .count())
                .as("listed buckets")
                .isEqualTo(load.input.count()));
    }

    private static Turn.Cost listBuckets(Workload load) throws Exception {
        AdminClient admin = CofferOperator.of(load.turn).admin();
        return time(load, admin, Map.of("prefix", buckets(load), "usage", "true"), "own-buckets");
    }

    private static Turn.Cost listUsers(Workload load) throws Exception {
        AdminClient admin = CofferOperator.of(load.turn).admin();
        return time(load, admin, Map.of("details", "true"), "accounts", account(load, admin), "users");
    }

    private static Turn.Cost listKeys(Workload load) throws Exception {
        AdminClient admin = CofferOperator.of(load.turn).admin();
        return time(load, admin, Map.of("account", account(load, admin), "users", "true"), "keys");
    }

    private static Turn.Cost time(Workload load, AdminClient admin, Map<String, String> parameters, String... route)
            throws Exception {
        return load.turn.timeRepeated(() ->
                assertThat(admin.list(parameters, route).size()).as("entries").isEqualTo(load.input.count()));
    }
}
