package io.coffer.gateway.api.swift;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.access.auth.SecretSealer;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

/** Temporary links depend on a sealed link key, and on the mark of the sealed access key that has set it. */
final class ResealedLinksTest extends SwiftFixture {
    @Test
    void linksOutliveARenewalOfTheClusterKey() throws Exception {
        team.put("/docs", "", "X-Container-Meta-Temp-Url-Key", "of the container");
        team.put("/docs/a", "text");
        team.expect(204, "POST", "", "", "X-Account-Meta-Temp-Url-Key", "of the account");
        SecureRandom random = new SecureRandom();
        ClusterKey renewed =
                store.sealer.sealer().key().with(ClusterKey.make(random)).sealingWithNewest();

        store.sealer = new SecretSealer(renewed.sealer(random));
        store.newGateway().resealSecrets();
        store.sealer = new SecretSealer(renewed.newest().sealer(random));
        store.gateway = store.newGateway();

        assertThat(visitor.get(link(team, "GET", "/docs/a", "of the container")))
                .isEqualTo("text");
        assertThat(visitor.get(link(team, "GET", "/docs/a", "of the account"))).isEqualTo("text");
    }
}
