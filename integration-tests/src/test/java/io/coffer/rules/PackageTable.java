package io.coffer.rules;

import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The packages as their {@code package-info.java} describe them: a sentence, and the restricted libraries that each may use. */
record PackageTable(SortedMap<String, Row> rows) {
    private static final Pattern PACKAGE_INFO = Pattern.compile(
            "/\\*\\*.+?(?:<p>May use: (?<libraries>[^*]*)\\.\\s*)?\\*/.*?@NullMarked\\s+package io\\.coffer\\.(?<name>[a-z0-9.]+);",
            Pattern.DOTALL);

    record Row(List<String> libraries) {}

    static PackageTable of(Checkout checkout) {
        SortedMap<String, Row> rows = new TreeMap<>();
        for (Path info : checkout.files(name -> name.contains("/src/main/") && name.endsWith("/package-info.java"))) {
            Matcher parts = PACKAGE_INFO.matcher(Checkout.read(info));
            if (parts.find()) {
                String libraries = parts.group("libraries");
                rows.put(parts.group("name"), new Row(libraries == null ? List.of() : List.of(libraries.split(", "))));
            }
        }
        return new PackageTable(rows);
    }

    /** Full names of the packages that may use {@code library}. */
    String[] usersOf(String library) {
        return rows.entrySet().stream()
                .filter(row -> row.getValue().libraries().contains(library))
                .map(row -> "io.coffer." + row.getKey())
                .toArray(String[]::new);
    }
}
