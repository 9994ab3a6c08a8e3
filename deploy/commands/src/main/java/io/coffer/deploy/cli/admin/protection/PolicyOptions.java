package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that define a protection policy. The server checks them, and fills in those that are left out. */
final class PolicyOptions {
    @Option(
            names = "--large",
            paramLabel = "SCHEME",
            description =
                    "The scheme of large objects: replica-N, ec-K+M, or one for each site such as uk:3,us:2:async. Default: the store's configured scheme")
    private String large = "";

    @Option(
            names = "--small",
            paramLabel = "SCHEME",
            description =
                    "The scheme of small objects. Default: enough copies to tolerate as many failures as --large, at most five")
    private String small = "";

    @Option(
            names = "--small-below",
            paramLabel = "SIZE",
            description = "Objects are small below this size, such as 128KiB. Default for ec-K+M: K times 64KiB")
    private String smallBelow = "";

    @Option(
            names = "--across",
            paramLabel = "DOMAIN",
            description =
                    "The failure domain: site, rack, host, node or disk. Default: the widest of which there are enough")
    private String across = "";

    @Option(
            names = "--sites",
            paramLabel = "SITE[,SITE...]",
            description = "Store object data only in these sites. Default: all sites")
    private @Nullable String sites;

    @Option(
            names = "--on-site-loss",
            paramLabel = "CHOICE",
            description =
                    "Whether the writes under a scheme for each site go on while a site is absent: stop or continue. Default: stop")
    private String onSiteLoss = "";

    @Option(
            names = "--large-class",
            paramLabel = "CLASS",
            description = "The class of the disks for large objects. Default: the class named default")
    private @Nullable String largeClass;

    @Option(
            names = "--small-class",
            paramLabel = "CLASS",
            description = "The class of the disks for small objects. Default: the same as --large-class")
    private @Nullable String smallClass;

    /** The options as the fields of an admin request; the caller may add more. */
    Map<String, String> fields() throws AdminFailure {
        Map<String, String> fields =
                new TreeMap<>(Map.of("large", large, "small", small, "smallBelow", smallBelow, "across", across));
        if (sites != null) {
            if (sites.isBlank()) {
                throw new AdminFailure("--sites names no site; leave it out for a policy that uses all");
            }
            fields.put("sites", sites);
        }
        if (!onSiteLoss.isEmpty()) {
            fields.put("onSiteLoss", onSiteLoss);
        }
        putClass(fields, "large", largeClass);
        putClass(fields, "small", smallClass);
        return fields;
    }

    private static void putClass(Map<String, String> fields, String size, @Nullable String name) throws AdminFailure {
        if (name == null) {
            return;
        }
        if (name.isBlank()) {
            throw new AdminFailure("--" + size + "-class names no class; give one, or leave the option out");
        }
        fields.put(size + "Class", name);
    }
}
