package io.coffer.common.metadata.identity;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** Tenants, by name. */
public record TenantsReply(List<Tenant> tenants) implements Reply {
    public TenantsReply {
        tenants = List.copyOf(tenants);
    }
}
