package io.coffer.gateway.access.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.settings.Profiles;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.StoredSecrets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A store of the previous release finishes its upgrade. */
final class SecretSealingTest extends IdentityFixture {
    private static final String HOOK = "https://cdn.example.test/purge/k3y";

    private final MetadataService metadata = new MetadataService(group, clock, Random::new, Duration.ofMillis(50));
    private final SecretSealing sealing = new SecretSealing(metadata, here, profiles()::sealHooks);

    @Override
    int clusterVersion() {
        return KnownVersions.RELEASE_0_6 - 1;
    }

    private Profiles profiles() {
        return new Profiles(
                metadata,
                new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                sealer.sealer(),
                Layer.EMPTY,
                clock);
    }

    @Test
    void passwordsAreSealedAfterTheUpgradeAndTheirSessionsGoOn() throws Exception {
        User ann = here.passwords().set(OPERATOR, user(lab, "ann"), "that of ann", false);
        Lineage ofRoot = Lineage.of(lab.id(), here.passwords().setOfRoot(OPERATOR, lab, "that of the root"));
        sealing.pass();
        assertThat(storedHashes(ann)).allMatch(hash -> hash.startsWith("$argon2id$"));

        group.upgraded();
        sealing.pass();

        assertThat(storedHashes(ann)).allMatch(hash -> hash.startsWith("sealed:"));
        assertThat(Lineage.of(there.passwords().verify(Party.of(lab), ann, "that of ann")))
                .isEqualTo(Lineage.of(ann));
        assertThat(there.passwords().isCurrent(ofRoot)).isTrue();
        assertThat(Lineage.of(lab.id(), there.passwords().verifyOfRoot(Party.of(lab), lab, "that of the root", "")))
                .isEqualTo(ofRoot);

        group.forgetCalls();
        sealing.pass();
        assertThat(group.commands()).isEmpty();
    }

    @Test
    void purgeHooksAreSealedInEveryLayerAndStillApply() throws Exception {
        long created = metadata.query(new IdentityQuery.GetTenant("campus"))
                .tenants()
                .getFirst()
                .createdMillis();
        List<String> layers = List.of(
                ValueNames.CLUSTER_SWITCHES,
                ValueNames.TENANT_SWITCHES + "campus/" + created,
                ValueNames.PROFILE + "ours/1");
        NamedValue.ofText(metadata, ValueNames.PROFILES).rewrite(_ -> "ours 1\n");
        for (String layer : layers) {
            NamedValue.ofText(metadata, layer).rewrite(_ -> "delivery.purge-hook=" + HOOK + "\ns3.checksums=ignore\n");
        }
        group.upgraded();

        sealing.pass();

        for (String layer : layers) {
            assertThat(NamedValue.ofText(metadata, layer).read().value())
                    .matches("delivery.purge-hook=sealed:[\\w+/=]+\ns3.checksums=ignore\n");
        }
        assertThat(profiles().ofAccount(lab.id()).get(Switch.PURGE_HOOK)).isEqualTo(HOOK);
    }

    @Test
    void theseBytesOpenAndAnotherKeyGivesNothing() {
        StoredSecrets secrets = new StoredSecrets(metadata, new Sealer(new byte[32], new SecureRandom()));
        Password stored = new Password("sealed:AQAAAAAAAAAAAAAAAKbGM1X1Ct4QgMH8ebB3zAtQk5jI", 1, false, 0, 0, 0);

        assertThat(secrets.open(stored).hash()).isEqualTo("hash");
        assertThat(secrets.openLayer(
                        "delivery.purge-hook=sealed:AQAAAAAAAAAAAAAAAKbTNE13T0QPKCyS0GQmxsghwROI2WRne817\n"))
                .isEqualTo("delivery.purge-hook=http://a/b\n");
        assertThat(new StoredSecrets(metadata, sealer.sealer()).open(stored).hash())
                .isEmpty();
    }

    private List<String> storedHashes(User user) throws Exception {
        User stored = (User) metadata.query(new IdentityQuery.GetEntities(List.of(user.id())))
                .entities()
                .getFirst();
        Password ofRoot = Password.fromBytes(NamedValue.ofBytes(
                        metadata, ValueNames.ACCOUNT_ROOT_PASSWORD + lab.id().value())
                .read()
                .value());
        return List.of(Objects.requireNonNull(stored.password()).hash(), ofRoot.hash());
    }
}
