package io.coffer.gateway.feature.exposure;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.key.OwnedKey;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import java.time.InstantSource;

/** The operators who sign in elsewhere, the access keys that work, the passwords and the devices, without those that every renewal ends. */
public record IdentitySecrets(MetadataService metadata, Identities identities, InstantSource clock)
        implements SecretSource {
    @Override
    public void showTo(Viewer viewer) throws RequestException {
        for (Account account : metadata.read(new AccountQuery.ListAccounts()).accounts()) {
            if (account.root()) {
                identities.entities().operators(account.id()).stream()
                        .filter(user -> user.enabled()
                                && user.operator().isOfCluster()
                                && !user.origin().isEmpty())
                        .forEach(user -> viewer.dated(SecretKind.OPERATORS, user.name(), 0));
            }
        }
        Pages.forEach(this::keys, owned -> {
            if (owned.key().enabled() && !owned.hasExpired(clock.millis()) && !isOfOperator(owned)) {
                viewer.dated(SecretKind.ACCESS_KEYS, owned.key().accessKey(), owned.secretMadeMillis());
            }
        });
        identities
                .passwords()
                .forEachOfClients(
                        (name, password) -> viewer.dated(SecretKind.PASSWORDS, name, password.createdMillis()));
        identities
                .factors()
                .devices()
                .forEachActive(device -> viewer.undated(SecretKind.DEVICES, device.serial(), device.id()));
    }

    private Page<OwnedKey> keys(String after) throws RequestException {
        Page<AccessKeys.Listed> page = identities.keys().list(null, null, after, IdentityQuery.MAX_PAGE);
        return new Page<>(
                OwnedKey.allOf(
                        page.items(),
                        identities.entities(),
                        id -> identities.tenants().findAccount(id.value())),
                page.next());
    }

    private static boolean isOfOperator(OwnedKey owned) {
        User user = owned.user();
        return !owned.key().isLimited()
                && (user == null ? owned.account().root() : user.operator().isOfCluster());
    }
}
