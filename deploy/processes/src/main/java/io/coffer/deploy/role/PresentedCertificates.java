package io.coffer.deploy.role;

import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.core.tls.TlsSource;
import io.coffer.gateway.feature.acme.AcmeWatch;
import io.coffer.gateway.feature.address.AddressWatch;
import io.coffer.gateway.feature.domain.DomainWatch;
import io.coffer.gateway.feature.domain.InstalledCertificates;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All certificates of one server: those from files, the installed ones, those from ACME, the shared one, and those of custom domains.
 *
 * @param domains empty for a server that serves no sites
 * @param clientAuthorities for the store's own names; visitors of custom domains are never asked for a certificate
 */
record PresentedCertificates(
        Certificates files,
        InstalledCertificates installed,
        Predicate<String> ownNames,
        AcmeWatch acme,
        AddressWatch shared,
        Optional<DomainWatch> domains,
        List<X509Certificate> clientAuthorities)
        implements TlsSource {
    @Override
    public TlsIdentity identity() throws IOException {
        return files.identity().askingFor(clientAuthorities);
    }

    @Override
    public List<HostCertificate> others() throws IOException {
        List<HostCertificate> all = new ArrayList<>();
        domains.ifPresent(watch -> {
            all.addAll(watch.certificates());
            all.addAll(acme.ofDomains());
        });
        acme.ofNames().forEach(one -> all.add(isOfDomain(one) ? one : asking(one)));
        installed.presented().forEach(one -> all.add(asking(one)));
        files.others().forEach(one -> all.add(asking(one)));
        shared.certificates().shared().forEach(one -> all.add(asking(one)));
        return all;
    }

    @Override
    public boolean isOwnName(String host) {
        return ownNames.test(host);
    }

    private boolean isOfDomain(HostCertificate certificate) {
        return domains.isPresent() && domains.get().hosts().containsKey(certificate.onlyFor());
    }

    private HostCertificate asking(HostCertificate own) {
        return new HostCertificate(
                own.label(), own.onlyFor(), () -> own.source().identity().askingFor(clientAuthorities));
    }

    @Override
    public long revision() {
        return installed.changes()
                + acme.changes()
                + shared.certificates().changes()
                + (domains.isPresent() ? domains.get().certificateChanges() : 0);
    }
}
