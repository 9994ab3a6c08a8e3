package io.coffer.deploy.config;

import io.coffer.gateway.core.host.Regions;

/** Refuses a configured region that is no name of one. */
public final class RegionName {

    private RegionName() {}

    public static boolean isOne(String text) {
        return Regions.isName(text);
    }

    /** For stores that are new. Those that have such a region go on with it. */
    public static void require(String text) throws StartException {
        if (!isOne(text)) {
            throw new StartException("s3.region '" + text
                    + "' is no name of a region, which has letters, digits and hyphens, such as eu-central-1");
        }
    }
}
