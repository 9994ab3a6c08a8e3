package io.coffer.deploy.cli.admin;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Prints the pages of a list as they arrive, as one table or one JSON array, so that a million items need no more memory than a page. */
final class PagePrinter {
    private final AdminCommand admin;
    private final List<String> columns;
    private boolean begun;

    PagePrinter(AdminCommand admin, List<String> columns) {
        this.admin = admin;
        this.columns = columns;
    }

    /** The columns of each page are as wide as its own items need. */
    void print(JsonNode items) {
        if (items.isEmpty()) {
            return;
        }
        if (admin.printsJson()) {
            String array = items.toString();
            admin.write((begun ? "," : "[") + array.substring(1, array.length() - 1));
        } else {
            String table = Table.of(items, columns);
            admin.write(begun ? table.substring(table.indexOf('\n') + 1) : table);
        }
        begun = true;
    }

    void end() {
        if (!begun) {
            admin.print(JsonMapper.shared().createArrayNode(), columns);
        } else if (admin.printsJson()) {
            admin.write("]\n");
        }
    }
}
