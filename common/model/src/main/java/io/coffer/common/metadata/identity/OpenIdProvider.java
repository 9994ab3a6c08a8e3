package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;
import java.util.List;

/** An OpenID Connect provider that the roles of an account may trust. Its name is its URL without the scheme. */
public record OpenIdProvider(EntityInfo info, String url, List<String> clientIds, List<String> thumbprints)
        implements Entity {
    public OpenIdProvider {
        clientIds = List.copyOf(clientIds);
        thumbprints = List.copyOf(thumbprints);
    }

    @Override
    public EntityKind kind() {
        return EntityKind.PROVIDER;
    }

    @Override
    public OpenIdProvider withInfo(EntityInfo now) {
        return new OpenIdProvider(now, url, clientIds, thumbprints);
    }

    public OpenIdProvider withClientIds(List<String> now) {
        return new OpenIdProvider(info, url, now, thumbprints);
    }

    public OpenIdProvider withThumbprints(List<String> now) {
        return new OpenIdProvider(info, url, clientIds, now);
    }

    @Override
    public IdentityMessages.Entity toMessage() {
        return IdentityMessages.Entity.newBuilder()
                .setInfo(info.toMessage())
                .setProvider(IdentityMessages.ProviderDetails.newBuilder()
                        .setUrl(url)
                        .addAllClientIds(clientIds)
                        .addAllThumbprints(thumbprints))
                .build();
    }

    static OpenIdProvider fromMessage(EntityInfo info, IdentityMessages.ProviderDetails m) {
        return new OpenIdProvider(info, m.getUrl(), m.getClientIdsList(), m.getThumbprintsList());
    }
}
