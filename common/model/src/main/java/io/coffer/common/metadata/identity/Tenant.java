package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;

/** A part of the cluster that has its own administrators. All keys of its accounts are refused while it is disabled. */
public record Tenant(String name, String description, boolean enabled, long createdMillis) {

    public Tenant withEnabled(boolean now) {
        return new Tenant(name, description, now, createdMillis);
    }

    public IdentityMessages.Tenant toMessage() {
        return IdentityMessages.Tenant.newBuilder()
                .setName(name)
                .setDescription(description)
                .setEnabled(enabled)
                .setCreatedMillis(createdMillis)
                .build();
    }

    public static Tenant fromMessage(IdentityMessages.Tenant m) {
        return new Tenant(m.getName(), m.getDescription(), m.getEnabled(), m.getCreatedMillis());
    }
}
