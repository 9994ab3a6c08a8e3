package io.coffer.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConstrainedAuthorityTest {
    private static final String NO_ADDRESS =
            "0000000000000000 0000000000000000000000000000000000000000000000000000000000000000";

    private final TestAuthority cluster = new TestAuthority();

    private X509Certificate constrainedTo(String hosts) throws Exception {
        String pem = cluster.authority().constrainedTo(List.of(hosts.split(" ")));
        assertThat(pem).doesNotContain("PRIVATE");
        return Pem.decode(pem.getBytes(StandardCharsets.US_ASCII))
                .certificates()
                .getFirst();
    }

    @Test
    void itVerifiesEarlierCertificatesButOnlyForServers() throws Exception {
        X509Certificate node =
                cluster.node(Node.Role.GATEWAY, List.of("store-1")).certificate();
        X509Certificate constrained = constrainedTo("store-1");

        node.verify(constrained.getPublicKey());
        assertThat(constrained.getSubjectX500Principal().getEncoded())
                .isEqualTo(node.getIssuerX500Principal().getEncoded());
        assertThat(constrained.getSerialNumber())
                .isEqualTo(AuthorityKeyIdentifier.getInstance(JcaX509ExtensionUtils.parseExtensionValue(
                                node.getExtensionValue(Extension.authorityKeyIdentifier.getId())))
                        .getAuthorityCertSerialNumber());
        assertThat(constrained.getBasicConstraints()).isZero();
        assertThat(constrained.getExtendedKeyUsage()).containsExactly(KeyPurposeId.id_kp_serverAuth.getId());
        assertThat(constrained.getCriticalExtensionOIDs()).contains(Extension.nameConstraints.getId());
    }

    @ParameterizedTest
    @CsvSource({
        "Store-1 com store-1, com store-1, .com .store-1 " + NO_ADDRESS,
        "192.0.2.7, invalid c0000207ffffffff, ''",
        "2001:db8::1, invalid 20010db8000000000000000000000001ffffffffffffffffffffffffffffffff, ''",
        "s3.example.com *.s3.example.com a.s3.example.com 192.0.2.7, s3.example.com c0000207ffffffff, ''",
        "com *.s3.example.com 192.0.2.7, s3.example.com c0000207ffffffff, ''",
        "nas.example *.s3.nas.example 192.0.2.7, s3.nas.example nas.example c0000207ffffffff, ''",
        "xs3.example *.s3.example 192.0.2.7, s3.example xs3.example c0000207ffffffff, .xs3.example"
    })
    void itPermitsTheHostsAndLeavesNoOtherNameOrAddressOpen(String hosts, String permitted, String excluded)
            throws Exception {
        NameConstraints constraints = NameConstraints.getInstance(JcaX509ExtensionUtils.parseExtensionValue(
                constrainedTo(hosts).getExtensionValue(Extension.nameConstraints.getId())));

        assertThat(text(constraints.getPermittedSubtrees())).isEqualTo(permitted + " @invalid");
        assertThat(constraints.getExcludedSubtrees() == null ? "" : text(constraints.getExcludedSubtrees()))
                .isEqualTo(excluded);
    }

    /** An address appears with its mask, in hexadecimal. */
    private static String text(GeneralSubtree[] subtrees) {
        return Stream.of(subtrees)
                .map(GeneralSubtree::getBase)
                .map(name -> name.getName() instanceof ASN1OctetString address
                        ? HexFormat.of().formatHex(address.getOctets())
                        : (name.getTagNo() == GeneralName.rfc822Name ? "@" : "") + name.getName())
                .collect(Collectors.joining(" "));
    }
}
