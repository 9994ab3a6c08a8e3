package io.coffer.it.split;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One store with two gateways: one has no switches, as the store had before, and the other has those under test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class NamesFixture {
    private static final Layer HOSTS = Layer.ofLines(
            "s3.hosts={bucket}.s3.test, {tenant}.tenants.test, {bucket}.{tenant}.tenants.test\nwebsite.hosts={bucket}.{tenant}.sites.test");

    final List<AuditEvent> audited = new CopyOnWriteArrayList<>();
    Store before;
    Store switched;

    private final List<Store> clients = new ArrayList<>();
    private SplitStore split;

    abstract Map<String, String> switches();

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        split = new SplitStore(directory);
        before = split.serve(S3Settings.DEFAULT, HOSTS, _ -> {});
        switched = split.serve(S3Settings.DEFAULT, Layer.over(HOSTS, new Layer("", switches())), audited::add);
    }

    @AfterAll
    void stop() throws Exception {
        clients.forEach(Store::close);
        split.close();
    }

    /** The same key at the gateway without switches. */
    Store formerly(Store client) {
        return client(before, client.accessKey(), client.secretKey());
    }

    private Store client(Store gateway, String accessKey, String secretKey) {
        Store client = new Store(gateway.endpoint(), gateway.adminEndpoint(), accessKey, secretKey);
        clients.add(client);
        return client;
    }

    /** Makes an account, and returns a client with its key. */
    Store account(String name, String tenant) {
        admin("POST", "accounts", "{'name':'%s','tenant':'%s'}".formatted(name, tenant));
        return key("'account':'%s'".formatted(name));
    }

    /** Makes a user with a policy of these statements, and returns a client with its key. */
    Store user(String account, String name, String statements) {
        admin("POST", "accounts/%s/users".formatted(account), "{'name':'%s'}".formatted(name));
        admin(
                "POST",
                "accounts/%s/policies".formatted(account),
                "{'name':'%s','document':%s}".formatted(name, policy(statements)));
        admin("PUT", "accounts/%s/users/%s/policies/%s".formatted(account, name, name), "");
        return key("'account':'%s','user':'%s'".formatted(account, name));
    }

    Store key(String members) {
        JsonNode key = admin("POST", "keys", "{" + members + "}");
        return client(
                switched, key.get("accessKey").asString(), key.get("secretKey").asString());
    }

    /** Calls the admin interface as the root. Apostrophes in the body stand for quotes. */
    JsonNode admin(String method, String path, String body) {
        RawResponse answer = switched.admin(method, "/v1/" + path)
                .body(body.replace('\'', '"'))
                .send();
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return JsonMapper.shared().readTree(answer.text());
    }

    /** One member of each item of a list, which is read in pages of one item. */
    List<String> listed(String pathAndQuery, String member) {
        List<String> all = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = admin("GET", pathAndQuery + "&limit=1&after=" + after.replace(":", "%3A"), "");
            page.get("items").forEach(item -> all.add(item.get(member).asString()));
            after = page.get("next").isNull() ? "" : page.get("next").asString();
        } while (!after.isEmpty());
        return all;
    }

    static String policy(String statements) {
        return ("{'Version':'2012-10-17','Statement':[" + statements + "]}").replace('\'', '"');
    }

    static RawResponse done(RawResponse answer) {
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return answer;
    }

    static RawResponse put(Store client, String target, String body) {
        return client.request("PUT", target).body(body).send();
    }

    static RawResponse get(Store client, String target) {
        return client.request("GET", target).send();
    }

    static RawResponse copy(Store client, String source, String target) {
        return client.request("PUT", target).header("x-amz-copy-source", source).send();
    }
}
