package io.coffer.common.metadata.identity;

import java.util.List;

/** An entity that has policies. */
public sealed interface PolicyHolder extends Entity permits User, Group, Role {
    Permissions permissions();

    PolicyHolder withPermissions(Permissions now);

    @Override
    default List<String> links() {
        return permissions().links();
    }
}
