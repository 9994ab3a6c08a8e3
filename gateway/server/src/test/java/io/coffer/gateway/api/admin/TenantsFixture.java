package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.gateway.core.http.FakeExchange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The accounts {@code lab} and {@code office} in the tenant {@code campus}, and {@code shop} in {@code mall}, made through the interface itself. */
abstract class TenantsFixture extends AdminFixture {
    static final String READ = "{'Statement':{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'}}";
    static final String TRUST = "{'Statement':{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'*'}}}";
    static final Key ROOT_KEY = new Key("ROOT", ROOT_SECRET, "");

    record Key(String id, String secret, String token) {}

    @BeforeEach
    void makeTenants() {
        call("POST tenants {'name':'campus'}");
        call("POST tenants {'name':'mall'}");
        call("POST accounts {'name':'lab','tenant':'campus'}");
        call("POST accounts {'name':'office','tenant':'campus'}");
        call("POST accounts {'name':'shop','tenant':'mall'}");
    }

    /** @param request a method, a path behind /v1, and a body in which apostrophes stand for quotes */
    FakeExchange send(String request) {
        String[] parts = request.split(" ", 3);
        return run(parts[0], "/v1/" + parts[1], parts.length > 2 ? parts[2].replace('\'', '"') : "");
    }

    /** A request that must succeed. */
    JsonNode call(String request) {
        FakeExchange exchange = send(request);
        assertThat(exchange.status()).as("%s: %s", request, exchange.text()).isIn(200, 204);
        return JsonMapper.shared().readTree(exchange.text());
    }

    void use(Key key) {
        accessKey = key.id();
        secretKey = key.secret();
        sessionToken = key.token();
        cookie = "";
    }

    /** @param members the JSON members of the request that creates the key */
    Key key(String members) {
        return keyOf(call("POST keys {" + members + "}"));
    }

    static Key keyOf(JsonNode made) {
        return new Key(made.get("accessKey").asString(), made.get("secretKey").asString(), "");
    }

    /** Makes a user, and returns its first key. */
    Key user(String account, String name, String role) {
        call("POST accounts/%s/users {'name':'%s'}".formatted(account, name));
        call("PUT accounts/%s/users/%s/operator {'role':'%s'}".formatted(account, name, role));
        return key("'account':'%s','user':'%s'".formatted(account, name));
    }

    /** Attaches a new policy of these statements to a user. */
    void grant(String account, String user, String statements) {
        call("POST accounts/%s/policies {'name':'of-%s','document':{'Version':'2012-10-17','Statement':[%s]}}"
                .formatted(account, user, statements));
        call("PUT accounts/%s/users/%s/policies/of-%s".formatted(account, user, user));
    }

    AccountId idOf(String account) {
        return new AccountId(call("GET accounts/" + account).get("accountId").asString());
    }

    /** One member of all items of a list, page after page. */
    List<String> all(String path, String member) {
        List<String> values = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = call("GET " + path + (after.isEmpty() ? "" : "&after=" + after));
            page.get("items").forEach(item -> values.add(item.get(member).asString()));
            after = page.get("next").asString("");
        } while (!after.isEmpty());
        return values;
    }
}
