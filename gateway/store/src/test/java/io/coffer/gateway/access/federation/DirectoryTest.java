package io.coffer.gateway.access.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.unboundid.ldap.sdk.Attribute;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.policy.IpRange;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class DirectoryTest {
    private static final Outbound OUTBOUND =
            Outbound.of(List.of(IpRange.parse("127.9.0.0/16").orElseThrow()), List.of());

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @AutoClose
    private final FakeDirectory fake = new FakeDirectory("127.0.0.1", true);

    DirectoryTest() throws Exception {}

    @Test
    void aPersonIsTheSameHoweverTheNameIsTyped() throws Exception {
        fake.addPerson("Ann");
        fake.setGroup("Domain Users", "Ann");
        fake.setGroup("others");

        try (Directory directory = open(fake.settings("a"))) {
            Directory.Entry ann = directory.findByName("aNN").orElseThrow();

            assertThat(directory.findByName("ANN")).contains(ann);
            assertThat(directory.findByOrigin(ann.origin())).contains(ann);
            assertThat(ann.name()).isEqualTo("Ann");
            assertThat(directory.withGroups(ann).groups()).containsExactly("Domain Users");
            assertThat(directory.accepts(ann, "secret")).isTrue();
            assertThat(directory.accepts(ann, "Secret")).isFalse();
            assertThat(directory.accepts(ann, "")).isFalse();
            assertThat(fake.personalBinds()).isEqualTo(2);
        }
    }

    @Test
    void aPasswordIsTriedWithoutAndWithTheWhiteSpaceAroundIt() throws Exception {
        fake.addPerson("ann", new Attribute("userPassword", " padded "));

        try (Directory directory = open(fake.settings("a"))) {
            Directory.Entry ann = directory.findByName("ann").orElseThrow();
            assertThat(directory.accepts(ann, " secret\n")).isTrue();
            assertThat(directory.accepts(ann, " padded ")).isTrue();
            assertThat(directory.accepts(ann, "padded")).isFalse();
            assertThat(directory.accepts(ann, " ")).as("no anonymous bind").isFalse();
        }
    }

    @Test
    void namesAreValuesAndNeverSyntax() throws Exception {
        String odd = "b*b (%d) $1\\ ü";
        fake.addPerson(odd);
        fake.setGroup("team", odd);

        try (Directory directory = open(fake.settings("a"))) {
            for (String name : List.of("*", "b*", "x)(uid=*", "*))(|(uid=*", "\\2a", "\0", "%s")) {
                assertThat(directory.findByName(name)).as(name).isEmpty();
            }
            Directory.Entry entry = directory.findByName(odd).orElseThrow();
            assertThat(directory.withGroups(entry).groups()).containsExactly("team");
        }
    }

    @Test
    void aNameThatFitsTwoEntriesIsNobodys() throws Exception {
        fake.addPerson("ann", new Attribute("mail", "office"));
        fake.addPerson("bob", new Attribute("mail", "office"));

        try (Directory directory = open(settings(List.of(fake.url()), true, "(mail=%s)", ""))) {
            assertThat(directory.findByName("office")).isEmpty();
        }
    }

    @Test
    void entriesOfActiveDirectoryAreKnownByTheirGuidAndNameTheirGroups() throws Exception {
        fake.addPerson(
                "ann",
                new Attribute("objectGUID", new byte[] {0, 42, (byte) 0xff, '('}),
                new Attribute("memberOf", "CN=Sales\\, North,OU=Groups,DC=Example", "CN=admins,OU=Own,DC=Example"));

        try (Directory directory = open(settings(List.of(fake.url()), true, "(uid=%s)", ""))) {
            Directory.Entry ann = directory.findByName("ann").orElseThrow();

            assertThat(ann.origin()).isEqualTo("ldap:objectGUID=002aff28");
            assertThat(directory.findByOrigin(ann.origin())).contains(ann);
            assertThat(directory.withGroups(ann).groups()).containsExactly("Sales, North");
        }
    }

    @Test
    void withoutAnIdAnEntryIsKnownByItsNormalisedDn() throws Exception {
        try (FakeDirectory bare = new FakeDirectory("127.0.0.1", false);
                Directory directory = open(bare.settings("a"))) {
            bare.server().add("dn: UID=Ann, OU=People,dc=example", "objectClass: top", "uid: Ann");
            String origin = directory.findByName("ann").orElseThrow().origin();

            assertThat(origin).isEqualTo("ldap:dn=uid=ann,ou=people,dc=example");
            assertThat(directory.findByOrigin(origin)).isPresent();
            bare.server().delete(FakeDirectory.dn("ann"));
            assertThat(directory.findByOrigin(origin)).isEmpty();
        }
    }

    @Test
    void aServerWithoutStartTlsGetsNoPassword() {
        assertThatIOException()
                .isThrownBy(() -> open(settings(List.of(fake.url()), false, "(uid=%s)", ""))
                        .findByName("ann"))
                .withMessageContaining(fake.url())
                .withMessageNotContaining("bind-dn");
    }

    @Test
    void aServerInAForbiddenNetworkIsPassedOver() throws Exception {
        try (FakeDirectory inside = new FakeDirectory("127.9.0.1", true)) {
            inside.addPerson("ann");
            assertThatIOException()
                    .isThrownBy(() -> open(inside.settings("a")).findByName("ann"))
                    .withMessageContaining("forbidden");

            try (Directory directory = open(settings(List.of(inside.url(), fake.url()), true, "(uid=%s)", ""))) {
                assertThat(directory.findByName("ann")).isEmpty();
            }
        }
    }

    @Test
    void aServerThatHangsOrIsBusyIsLeftForTheNextOne() throws Exception {
        fake.addPerson("ann");
        try (ServerSocket hanging = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
                FakeDirectory busy = new FakeDirectory("127.0.0.1", true)) {
            busy.failSearchesOf(FakeDirectory.PEOPLE);
            List<String> urls = List.of("ldap://127.0.0.1:" + hanging.getLocalPort(), busy.url(), fake.url());

            try (Directory directory =
                    open(FakeDirectory.settings(urls, true, "a", "(uid=%s)", "", Duration.ofSeconds(3)))) {
                assertThat(directory.accepts(directory.findByName("ann").orElseThrow(), "secret"))
                        .isTrue();
            }
            assertThat(busy.personalBinds()).isZero();
        }
    }

    @Test
    void anExpiredAccountOfActiveDirectoryIsNotFound() throws Exception {
        long now = 134_116_992_000_000_000L;
        fake.addPerson("expired", new Attribute("accountExpires", Long.toString(now - 10_000_000)));
        try (Directory directory = open(fake.settings("a"))) {
            assertThat(directory.findByName("expired")).isEmpty();
            for (long end : List.of(0L, now + 10_000_000, Long.MAX_VALUE)) {
                fake.addPerson("until" + end, new Attribute("accountExpires", Long.toString(end)));
                assertThat(directory.findByName("until" + end)).isPresent();
            }
        }
    }

    @Test
    void settingsThatCannotWorkAreRefused() {
        List<String> urls = List.of("ldaps://127.0.0.1");
        settings(
                urls,
                false,
                "(&(sAMAccountName=%s)(!(userAccountControl:1.2.840.113556.1.4.803:=2)))",
                "(member:1.2.840.113556.1.4.1941:=%d)");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings(List.of("127.0.0.1:389"), false, "(uid=%s)", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> settings(urls, false, "(uid=ann)", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> settings(urls, false, "(uid=%s", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> settings(urls, false, "(uid=%s)", "(cn=*)"));
        assertThat(fake.settings("a").toString()).doesNotContain("password");
    }

    private static DirectorySettings settings(List<String> urls, boolean plain, String userFilter, String groupFilter) {
        return FakeDirectory.settings(urls, plain, "a", userFilter, groupFilter);
    }

    private static Directory open(DirectorySettings settings) {
        return new Directory(
                settings,
                new DirectoryServers(settings, OUTBOUND.configured(), Trust.SYSTEM),
                settings.bindPassword(),
                () -> NOW);
    }
}
