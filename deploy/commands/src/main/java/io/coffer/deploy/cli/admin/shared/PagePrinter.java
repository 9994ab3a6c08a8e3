package io.coffer.deploy.cli.admin.shared;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Prints the pages of a list as they arrive, as one table or one JSON array, so that a million items need no more memory than a page. */
public final class PagePrinter {
    private final Invocation admin;
    private final List<String> columns;
    private List<String> headings = List.of();
    private boolean begun;

    public PagePrinter(Invocation admin, List<String> columns) {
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
            List<String> needed = Table.shown(items, columns);
            boolean fits = headings.containsAll(needed);
            headings = fits ? headings : needed;
            String table = Table.of(items, headings);
            admin.write(fits ? table.substring(table.indexOf('\n') + 1) : table);
        }
        begun = true;
    }

    public void end() {
        if (!begun) {
            admin.print(JsonMapper.shared().createArrayNode(), columns);
        } else if (admin.printsJson()) {
            admin.write("]\n");
        }
    }
}
