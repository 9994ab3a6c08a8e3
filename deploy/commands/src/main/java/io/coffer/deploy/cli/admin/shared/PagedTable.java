package io.coffer.deploy.cli.admin.shared;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Prints the pages of a list as they arrive, as one table or one JSON array, so that a million items need no more memory than a page.
 *
 * @param <T> the record of a row
 */
public final class PagedTable<T extends Record> {
    private final Invocation admin;
    private final Columns<T> columns;
    private List<String> headings = List.of();
    private boolean begun;

    public PagedTable(Invocation admin, Columns<T> columns) {
        this.admin = admin;
        this.columns = columns;
    }

    /** The columns of each page are as wide as its own items need. A page that needs a further column repeats the headings. */
    public void print(JsonNode items) {
        if (items.isEmpty()) {
            return;
        }
        if (admin.printsJson()) {
            String array = items.toString();
            admin.write((begun ? "," : "[") + array.substring(1, array.length() - 1));
        } else {
            List<T> rows = columns.read(items);
            List<String> needed = columns.headingsFor(rows);
            boolean fits = headings.containsAll(needed);
            headings = fits ? headings : needed;
            String table = columns.format(rows, headings);
            admin.write(fits ? table.substring(table.indexOf('\n') + 1) : table);
        }
        begun = true;
    }

    public void end() {
        if (admin.printsJson()) {
            admin.write(begun ? "]\n" : "[]\n");
        } else if (!begun) {
            admin.write(columns.format(List.of()));
        }
    }
}
