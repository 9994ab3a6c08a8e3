package io.coffer.common.config;

import io.coffer.common.io.GivenFile;
import io.coffer.common.text.SavedText;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/**
 * Where configuration comes from.
 *
 * @param name the file's name, for messages
 * @param yaml its content; empty for no file
 * @param environment the variables; those that begin with {@link #VARIABLE_PREFIX} count, and override the file. Those
 *     of Kubernetes' services are left out
 * @param otherVariables the variables that have the prefix but are not configuration keys
 */
public record ConfigSource(String name, String yaml, Map<String, String> environment, Set<String> otherVariables) {
    public static final String VARIABLE_PREFIX = "COFFER_";

    /** The size limit of a configuration file. No hand-written configuration is longer. */
    private static final int MAX_FILE_BYTES = 1024 * 1024;

    public ConfigSource {
        environment = Map.copyOf(ServiceVariables.removeFrom(environment));
        otherVariables = Set.copyOf(otherVariables);
    }

    /** Whether the text has nothing but blank lines and comments, as a failed template leaves it. */
    public boolean isBlank() {
        return yaml.lines()
                .map(String::strip)
                .allMatch(line -> line.isEmpty() || line.startsWith("#") || line.equals("---"));
    }

    public static ConfigSource ofEnvironment(Map<String, String> environment, Set<String> otherVariables) {
        return new ConfigSource("configuration", "", environment, otherVariables);
    }

    public static ConfigSource ofFile(String path, Map<String, String> environment, Set<String> otherVariables)
            throws ConfigException {
        try {
            byte[] content = GivenFile.read(path, MAX_FILE_BYTES);
            return new ConfigSource(path, SavedText.decodeLeniently(content), environment, otherVariables);
        } catch (FileNotFoundException e) {
            throw new ConfigException("no configuration file " + path);
        } catch (IOException e) {
            throw new ConfigException("can't read the configuration: " + e.getMessage());
        }
    }
}
