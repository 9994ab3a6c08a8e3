package io.coffer.deploy.cli.admin.client;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The option that gives a one-time code to a command that cannot ask for it. */
public final class CodeOption {
    static final String VARIABLE = "COFFER_CODE";

    @Option(
            names = "--code",
            paramLabel = "CODE",
            scope = CommandLine.ScopeType.INHERIT,
            description = "A one-time code or a recovery code, if the store requires one. Default: " + VARIABLE
                    + ", or a question at the terminal")
    private @Nullable String code;

    /** The environment in which this option overrides its variable. */
    public Map<String, String> over(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        if (code != null) {
            all.put(VARIABLE, code);
        }
        return all;
    }
}
