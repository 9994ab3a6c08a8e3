package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.CredentialRenewal;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.access.identity.RootPairs;
import io.coffer.gateway.feature.exposure.ExposedSecrets;
import io.coffer.gateway.store.remote.Remote;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The list of the secrets that a renewal cannot replace. */
final class ExposedSecretsTest extends FactorFixture {
    private Map<String, List<String>> exposed() {
        Map<String, List<String>> names = new TreeMap<>();
        call("GET secrets/exposed")
                .path("items")
                .forEach(item -> names.put(
                        item.path("kind").asString(),
                        item.path("names").valueStream().map(JsonNode::asString).toList()));
        return names;
    }

    /** The route would test the remote, so it is stored directly. */
    private void setRemote(String secret) throws Exception {
        remotes.put(remotes.sealed(
                new Remote("east", "https://east.invalid", "us-east-1", false, "", List.of(), 0, "K", ""), secret));
    }

    private void renew() throws Exception {
        clusterKey.set(
                clusterKey.get().with(ClusterKey.make(new SecureRandom())).sealingWithNewest());
        new CredentialRenewal(
                        metadata,
                        identities,
                        sealer,
                        clock,
                        _ -> {},
                        Wiring.find(gateway, ExposedSecrets.class)::noteRenewal)
                .run("NEWROOT", "new-root-secret");
        gateway.resealSecrets();
        use(new Key("NEWROOT", "new-root-secret", ""));
        now += 60_000;
    }

    @Test
    void anEntryStaysThroughTheRenewalAndGoesWithItsRemedy() throws Exception {
        use(ROOT_KEY);
        Key rotated = user("lab", "joe", "none");
        Key disabled = key("'account':'shop'");
        call("PUT accounts/lab/users/joe/password {'password':'first-password'}");
        setRemote("first");
        Map<String, List<String>> before = exposed();
        assertThat(before).containsOnlyKeys("ACCESS_KEYS", "PASSWORDS", "DEVICES", "REMOTES", "METRICS_TOKEN");
        assertThat(before.get("ACCESS_KEYS")).containsExactlyInAnyOrder(rotated.id(), disabled.id());
        assertThat(before.get("PASSWORDS")).singleElement().asString().endsWith("user/joe");

        renew();
        setRemote("first");
        key("'account':'lab'");
        assertThat(exposed()).isEqualTo(before);

        call("POST keys/" + rotated.id() + "/rotate {}");
        call("POST keys/" + disabled.id() + "/disable");
        call("PUT accounts/lab/users/joe/password {'password':'second-password'}");
        setRemote("second");
        call("POST scrape-config {'newToken':true}");
        assertThat(exposed()).containsOnlyKeys("DEVICES");

        renew();
        assertThat(exposed()).containsOnlyKeys(before.keySet());
    }

    @Test
    void anOperatorFromAProviderIsListedUntilDisabled() throws Exception {
        use(ROOT_KEY);
        user("root", "eve", "full");
        Entities entities = identities.entities();
        entities.change(
                Caller.GATEWAY, entities.require(User.class, ROOT, "eve"), eve -> eve.withOrigin("oidc:planted:eve"));

        renew();
        assertThat(exposed().get("OPERATORS")).containsExactly("eve");

        entities.change(Caller.GATEWAY, entities.require(User.class, ROOT, "eve"), eve -> eve.withEnabled(false));
        assertThat(exposed()).doesNotContainKey("OPERATORS");
    }

    @Test
    void theStoredValuesKeepTheirLayout() throws Exception {
        NamedValue.ofText(metadata, ValueNames.EXPOSED_SECRETS)
                .update(_ -> "{\"millis\":1700000000000,\"complete\":true,\"hashes\":[\"0011223344556677\"]}");
        use(ROOT_KEY);
        assertThat(call("GET secrets/exposed").path("renewed").asString()).startsWith("2023-11-14T22:13:20");
        assertThat(exposed()).doesNotContainKey("DEVICES");

        new RootPairs(metadata, new SecretSealer(ClusterKey.of(new byte[32]).sealer(new SecureRandom())))
                .note("secret");
        assertThat(NamedValue.ofText(metadata, ValueNames.ROOT_PAIRS).read().value())
                .isEqualTo("{\"given\":[\"9ae943dc8f3593839de4a421e02b34ad\"],\"ended\":[]}");
    }
}
