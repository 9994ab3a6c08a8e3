package io.coffer.deploy.node;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.config.ConfigKey;
import io.coffer.common.config.ConfigSchema;
import io.coffer.common.config.KeyTable;
import io.coffer.common.suite.GeneratedPage;
import io.coffer.common.suite.Sources;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.StorableKeys;
import io.coffer.gateway.core.switches.SwitchKeys;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Generates the reference of settings from the configuration records. The meaning of a setting is the parameter comment of its component,
 * after those of its enclosing sections if they have any. A path such as {@code docs/operate/audit.md#files} in a comment becomes a link.
 */
final class ConfigurationPageTest {
    private static final String INTRODUCTION = """
            # Configuration

            This page lists the settings of `coffer server`, `gateway`, `metaserver` and `dataserver`, and of the agent `coffer hardware`. [Configure](../deploy/configure.md) explains how
            they are read and how values are written. [`coffer node`](../deploy/node.md) accepts the settings of all three roles besides its own. A blank default means that the setting is empty. `[]` marks a list of sections, which only a
            file can set. The processes include `cluster` if [the cluster can store the setting](../deploy/cluster-settings.md).

            `s3.profile` names a built-in [profile](../use/profiles.md), such as `nhn` or `backup`, and every [profile setting](switches.md) is also a
            key of the configuration. All servers except dataservers accept these keys, which are not repeated here.

            `ConfigurationPageTest` generates this page from the comments of the configuration records.
            """;

    private static final String TABLE_HEAD =
            "| Setting and variable | Default | Processes | Meaning |\n| --- | --- | --- | --- |\n";

    /** Processes share a row if the setting has the same default and meaning in them. */
    private record Row(ConfigKey key, String meaning) {}

    @Test
    void thePageExplainsEverySetting() throws IOException {
        List<String> profileSettings =
                new SwitchKeys().keys().stream().map(KeyTable.Key::path).toList();
        Map<String, Map<Row, List<String>>> sections = new TreeMap<>();
        for (var role : Surface.CONFIGURATIONS) {
            for (ConfigKey key : ConfigSchema.of(role.getValue()).keys()) {
                if (!profileSettings.contains(key.path())) {
                    int dot = key.path().indexOf('.');
                    sections.computeIfAbsent(
                                    dot < 0 ? "Top level" : key.path().substring(0, dot), _ -> new LinkedHashMap<>())
                            .computeIfAbsent(new Row(key, meaning(role.getValue(), key.path())), _ -> new ArrayList<>())
                            .add(role.getKey());
                }
            }
        }
        StringBuilder page = new StringBuilder(INTRODUCTION);
        sections.forEach((section, rows) -> {
            page.append("\n## " + section + "\n\n" + TABLE_HEAD);
            rows.forEach((row, roles) -> page.append(render(row, roles)));
        });
        GeneratedPage.assertCurrent("reference/configuration.md", page.toString());
    }

    /** The console's form shows these texts, without the references to the manual and the hints for files. */
    @Test
    void theProgramHasTheMeaningsOfTheSettingsThatTheClusterStores() throws IOException {
        StringBuilder text = new StringBuilder();
        for (ConfigKey key : ConfigSchema.of(GatewayConfig.class).keys()) {
            if (StorableKeys.isStorable(key.path())) {
                String meaning = meaning(GatewayConfig.class, key.path())
                        .replaceAll(" See \\[.*| Keep it out of .*|, instead of `ca-file`|`", "");
                text.append(key.path()).append('\t').append(meaning).append('\n');
            }
        }
        GeneratedPage.assertCurrent("../deploy/config/src/main/resources/" + StorableKeys.MEANINGS, text.toString());
    }

    @Test
    void aSettingWithoutACommentIsRefused() {
        assertThatThrownBy(() -> meaning(GatewayConfig.class, "shutdown"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("@param shutdown");
    }

    private static String render(Row row, List<String> roles) {
        ConfigKey key = row.key();
        return List.of(
                        code(key.path()) + (key.variable().isEmpty() ? "" : "<br>" + code(key.variable())),
                        code(key.defaultValue()),
                        roles.containsAll(List.of("server", "gateway", "metaserver", "dataserver"))
                                ? "all"
                                : String.join(", ", roles) + (StorableKeys.isStorable(key.path()) ? ", cluster" : ""),
                        row.meaning())
                .stream()
                .map(cell -> cell.replace("|", "\\|"))
                .collect(joining(" | ", "| ", " |\n"));
    }

    private static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    private static String meaning(Class<?> type, String path) throws IOException {
        String[] firstAndRest = path.split("\\.", 2);
        String name = firstAndRest[0].replace("[]", "").replace("-", "");
        RecordComponent component = Arrays.stream(type.getRecordComponents())
                .filter(candidate -> candidate.getName().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow();
        String comment = comment(component);
        if (firstAndRest.length == 1) {
            assertThat(comment)
                    .as("@param %s in the Javadoc of %s", component.getName(), type.getName())
                    .isNotEmpty();
            return comment;
        }
        Class<?> section = component.getGenericType() instanceof ParameterizedType container
                ? (Class<?>) container.getActualTypeArguments()[0]
                : component.getType();
        return (comment + " " + meaning(section, firstAndRest[1])).strip();
    }

    /** Returns the component's parameter comment as sentences in Markdown, or an empty string if it has none. */
    private static String comment(RecordComponent component) throws IOException {
        Matcher tag = Pattern.compile("@param " + component.getName() + " (.+?)(?= @param |$)")
                .matcher(javadoc(component.getDeclaringRecord()));
        if (!tag.find()) {
            return "";
        }
        String text = tag.group(1)
                .replaceAll("\\{@code ([^}]*)}", "`$1`")
                .replaceAll("docs/(([\\w/-]+\\.md)(#[\\w-]+)?)", "[$2](../$1)");
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    /** Returns the record's Javadoc on one line. */
    private static String javadoc(Class<?> type) throws IOException {
        String source = Sources.of(type);
        Matcher end = Pattern.compile("\\*/\\s*(public )?record " + type.getSimpleName() + "\\(")
                .matcher(source);
        return end.find()
                ? source.substring(source.lastIndexOf("/**", end.start()) + "/**".length(), end.start())
                        .replaceAll("\\s*\\n\\s*\\*?\\s*", " ")
                        .replaceAll(" +", " ")
                        .strip()
                : "";
    }
}
