package io.coffer.deploy.config;

import io.coffer.gateway.core.host.Regions;

/** Checks that the configured region is a valid region name. */
public final class RegionName {

    private RegionName() {}

    public static boolean isValid(String text) {
        return Regions.isName(text);
    }

    /** Call it only for new stores: an existing store keeps its region even if the name is invalid. */
    public static void require(String text) throws StartException {
        if (!isValid(text)) {
            throw new StartException("s3.region '" + text
                    + "' is no name of a region, which has letters, digits and hyphens, such as eu-central-1");
        }
    }
}
