package io.coffer.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.factor.Device;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.access.factor.VirtualDevices;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.tls.TestCertificate;
import io.coffer.gateway.feature.delivery.link.LinkBook;
import io.coffer.gateway.feature.domain.DomainCertificate;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.EventTargets;
import io.coffer.gateway.feature.event.sender.TargetDefinition;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.feature.event.sender.TargetSecrets;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.Remotes;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A store whose cluster key has just got a second version. The link keys of Swift are in {@code ResealedLinksTest}. */
final class ResealingTest {
    private static final String HOOK = "https://cdn.example.test/purge/k3y";
    private static final String WWW = "www.example.org";
    private static final String PASSWORD = "a long password";

    private final SecureRandom random = new SecureRandom();

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final Sealer former = store.sealer.sealer();
    private final ClusterKey renewed =
            former.key().with(ClusterKey.make(random)).sealingWithNewest();
    private final Sealer newest = renewed.newest().sealer(random);
    private MemoryGateways.Client lab;

    @BeforeEach
    void makeABucket() {
        lab = store.newAccount("lab");
        lab.ok("PUT", "/media", "");
    }

    /** Leaves a gateway that has only the new version, and so can use nothing that the former one opens. */
    private void reseal() throws RequestException {
        store.sealer = new SecretSealer(renewed.sealer(random));
        Gateway driver = store.newGateway();
        store.audited.clear();
        driver.resealSecrets();
        store.metadata.forgetCalls();
        driver.resealSecrets();
        assertThat(store.metadata.commands()).as("the writes of a repetition").isEmpty();
        assertThat(store.audited).isEmpty();
        store.sealer = new SecretSealer(newest);
        store.gateway = store.newGateway();
    }

    private Identities identities() {
        return store.gateway.identities();
    }

    private AccessKeys.Issued newKey() throws RequestException {
        return identities().keys().create(Caller.GATEWAY, lab.account.id(), "", AccessKeys.Wanted.PLAIN);
    }

    private AccessKey stored(AccessKeys.Issued key) throws RequestException {
        return identities().keys().find(key.key().accessKey()).orElseThrow().key();
    }

    @Test
    void bothSecretsOfARotatedKeySignAndItsSessionsGoOn() throws Exception {
        AccessKeys.Issued first = newKey();
        String id = first.key().accessKey();
        Lineage session = identities()
                .credentials()
                .find(id)
                .orElseThrow()
                .identity()
                .standing()
                .lineage();
        AccessKeys.Issued second = identities().keys().rotate(Caller.GATEWAY, first.key(), "", Duration.ofDays(1));
        store.pass(Duration.ofHours(1));

        reseal();

        store.withKey(lab.account, id, first.secret()).ok("GET", "/", "");
        store.withKey(lab.account, id, second.secret()).ok("GET", "/", "");
        assertThat(identities().credentials().stands(session)).isTrue();
        AccessKey now = stored(second);
        assertThat(now.withSecret(second.key().sealedSecret(), second.key().rotation()))
                .isEqualTo(second.key());
        assertThat(now.rotation().millis()).isEqualTo(second.key().rotation().millis());
        assertThatThrownBy(() -> former.open(id, now.sealedSecret())).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void aKeyThatIsDisabledAtTheSameTimeStaysDisabled() throws Exception {
        AccessKeys.Issued key = newKey();
        AtomicBoolean first = new AtomicBoolean(true);
        store.metadata.intercept((call, proceed) -> {
            if (call.message() instanceof IdentityCommand.ReplaceAccessKey change
                    && key.key().equals(change.before())
                    && first.getAndSet(false)) {
                store.metadata.execute(new IdentityCommand.ReplaceAccessKey(
                        key.key(), key.key().withEnabled(false), 0, 0));
            }
            return proceed.get();
        });

        reseal();

        assertThat(stored(key).enabled()).isFalse();
        assertThat(identities().keys().reveal(Caller.GATEWAY, stored(key))).isEqualTo(key.secret());
    }

    @Test
    void passwordsAndSeedsStillProveTheirHolders() throws Exception {
        lab.newUser("ann");
        User ann = identities()
                .passwords()
                .set(
                        Caller.GATEWAY,
                        identities()
                                .entities()
                                .find(User.class, lab.account.id(), "ann")
                                .orElseThrow(),
                        PASSWORD,
                        false);
        Lineage ofRoot =
                Lineage.of(lab.account.id(), identities().passwords().setOfRoot(Caller.GATEWAY, lab.account, PASSWORD));
        Devices devices = identities().factors().devices();
        Device active = devices.create("active");
        Device pending = devices.create("pending");
        Device virtual = identities().factors().virtual().create(lab.account.id(), "virtual");
        devices.replace(ann.id(), null, active);
        devices.propose(ann.id(), Devices.Slot.PENDING, pending);
        List<TotpSecret> seeds = List.of(devices.seed(active), devices.seed(pending), devices.seed(virtual));
        VirtualDevices.Entry readBefore = new VirtualDevices.Entry(virtual, "");

        reseal();

        identities().factors().virtual().assign(lab.account.id(), readBefore, ann.id());
        assertThat(Lineage.of(identities().passwords().verify(Party.of(lab.account), ann, PASSWORD)))
                .isEqualTo(Lineage.of(ann));
        assertThat(identities().passwords().isCurrent(ofRoot)).isTrue();
        Devices now = identities().factors().devices();
        assertThat(List.of(
                        now.active(ann.id()).orElseThrow(),
                        now.find(ann.id(), Devices.Slot.PENDING).orElseThrow(),
                        identities()
                                .factors()
                                .virtual()
                                .list(lab.account.id())
                                .iterator()
                                .next()
                                .device()))
                .map(now::seed)
                .isEqualTo(seeds);
    }

    @Test
    void hooksRemotesTargetsAndDomainsAreUsable() throws Exception {
        store.gateway.profiles().change(new Holder.OfCluster(), layer -> layer.with(Switch.PURGE_HOOK, HOOK));
        Remotes remotes = store.gateway.store.remotes;
        Remote remote = new Remote("far", "https://far.example.test", "us-east-1", false, "", List.of(), 0, "AK", "");
        remotes.put(remotes.sealed(remote, "its secret"));
        TargetDefinition webhook = new TargetDefinition(
                new TargetSecrets(HOOK, "", "token", "", "", "", ""),
                EventTarget.Format.AMAZON,
                List.of(),
                false,
                EventTarget.DEFAULT_TIMEOUT);
        List<TargetId> ids =
                List.of(new TargetId("", "ours"), new TargetId(lab.account.id().value(), "theirs"));
        for (TargetId id : ids) {
            store.gateway.features.events.targets().put(id, webhook);
        }
        TestCertificate certificate = TestCertificate.of(Instant.ofEpochMilli(store.now()), WWW);
        store.gateway.features.domains.add(
                WWW,
                HostMatch.Kind.WEBSITE,
                store.metadata.bucket("media"),
                new DomainCertificate(certificate.chain(), certificate.key()));

        reseal();

        assertThat(store.gateway.clusterSwitches().get(Switch.PURGE_HOOK)).isEqualTo(HOOK);
        Remotes now = store.gateway.store.remotes;
        assertThat(now.areEqual(now.all().getFirst(), now.sealed(remote, "its secret")))
                .isTrue();
        EventTargets targets = store.gateway.features.events.targets();
        for (TargetId id : ids) {
            assertThat(targets.differences(targets.find(id).orElseThrow(), webhook))
                    .containsExactly("signingSecret");
        }
        store.gateway.domains().loadAndFollow();
        assertThat(store.gateway.domains().certificates()).hasSize(1);
        store.gateway.features.domains.remove(WWW);
        assertThat(text(ValueNames.DOMAIN_CERTIFICATE + WWW))
                .as("the erased key")
                .isEmpty();
    }

    @Test
    void theLinksOfADeletedBucketAreSealedAgainWithoutAChangeInItsWindow() throws Exception {
        lab.manage("POST", "buckets/media/delivery/keys", Map.of());
        Bucket bucket = store.metadata.bucket("media");
        LinkBook before = book(bucket, former);
        store.metadata.execute(
                new WindowCommand.SetWindow(bucket.id(), Duration.ofDays(7).toMillis()));
        lab.ok("DELETE", "/media", "");

        reseal();

        assertThat(before.keys()).hasSize(1);
        assertThat(book(bucket, newest)).isEqualTo(before);
        assertThat(store.metadata
                        .ask(new WindowQuery.GetWindow(bucket.id()))
                        .windows()
                        .getFirst()
                        .state()
                        .changes())
                .isEmpty();
    }

    private LinkBook book(Bucket bucket, Sealer sealer) throws RequestException {
        return LinkBook.open(
                sealer,
                bucket.id(),
                store.metadata
                        .ask(new BucketQuery.GetBucketDocument(bucket.id(), DocumentKind.DELIVERY))
                        .content());
    }

    @Test
    void settingsThePairsSaltAndTheKeysOfAcmeChangeOnlyInTheirSealing() throws Exception {
        write(
                ValueNames.SETTINGS,
                "ann\nldap.password\tsealed\t" + URLEncoder.encode(sealed("setting ldap.password"), UTF_8)
                        + "\nldap.user\tplain\tu\n");
        write(ValueNames.PAIR, """
                {"id":"p","peer":{"cluster":"c","root":"r","canonicalId":"i"},"preferred":true,"accessKey":"k",\
                "sealedSalt":"%s","sinceMillis":5,"startRevision":0}""".formatted(sealed("pair")));
        write(ValueNames.ACME, """
                {"orderer":"o","account":{"directory":"d","key":"%s","url":"u","email":"e"},"certificates":[{"name":"n","retired":false,\
                "revision":1,"expiresMillis":2,"renewMillis":3,"waitMillis":4,"failures":0,"error":"",\
                "order":{"url":"v","key":"%s","dns":false,"answer":"a","askedMillis":6}}]}""".formatted(sealed("acme"), sealed("acme")));
        String acme = opened(text(ValueNames.ACME), "acme", former);
        String pair = opened(text(ValueNames.PAIR), "pair", former);

        reseal();

        assertThat(opened(URLDecoder.decode(text(ValueNames.SETTINGS), UTF_8), "setting ldap.password", newest))
                .isEqualTo("ann\nldap.password\tsealed\tsecret\nldap.user\tplain\tu\n");
        assertThat(opened(text(ValueNames.ACME), "acme", newest)).isEqualTo(acme);
        assertThat(opened(text(ValueNames.PAIR), "pair", newest))
                .isEqualTo(pair.replace("\"startRevision\":0", "\"startRevision\":1"));
    }

    @Test
    void valuesWithoutAnOwnerAreFoundOnEveryPageAndAForeignOneBlocksNothing() throws Exception {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < 205; i++) {
            names.add(ValueNames.ACME_CERTIFICATE + i);
            store.metadata.execute(
                    new ClusterCommand.SetDocument(names.getLast(), 0, former.seal(names.getLast(), new byte[] {7})));
        }
        String foreign = ValueNames.ACME_CERTIFICATE + "00";
        store.metadata.execute(new ClusterCommand.SetDocument(
                foreign, 0, ClusterKey.make(random).sealer(random).seal(foreign, new byte[] {7})));

        reseal();

        for (String name : names) {
            assertThat(newest.open(
                            name, store.metadata.document(name).orElseThrow().value()))
                    .containsExactly(7);
        }
        assertThat(store.metadata.document(foreign).orElseThrow().revision()).isOne();
    }

    private String sealed(String of) {
        return ISO_8859_1
                .decode(Base64.getEncoder().encode(former.seal(of, "secret".getBytes(UTF_8))))
                .toString();
    }

    /** Replaces the results of {@link #sealed} in a text by their secrets. */
    private static String opened(String text, String of, Sealer sealer) {
        return Pattern.compile("A[\\w+/]{46}=").matcher(text).replaceAll(found -> {
            try {
                return new String(
                        sealer.open(of, ByteBuffer.wrap(Base64.getDecoder().decode(found.group()))), UTF_8);
            } catch (GeneralSecurityException e) {
                throw new AssertionError(of + " does not open", e);
            }
        });
    }

    private void write(String name, String text) {
        store.metadata.execute(new ClusterCommand.SetDocument(name, 0, UTF_8.encode(text)));
    }

    private String text(String name) {
        return UTF_8.decode(store.metadata.document(name).orElseThrow().value().duplicate())
                .toString();
    }
}
