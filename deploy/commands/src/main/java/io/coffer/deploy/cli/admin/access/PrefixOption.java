package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The option that narrows a list of users, groups, roles or policies. */
final class PrefixOption {
    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Only names that begin with this text.")
    private String prefix = "";

    /** The parameters of the list's query. */
    Map<String, Object> and(Map<String, ?> others) {
        Map<String, Object> parameters = new LinkedHashMap<>(others);
        parameters.putAll(Noun.given("prefix", prefix));
        return parameters;
    }
}
