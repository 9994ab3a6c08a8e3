package io.coffer.it.console;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Goes through the menu, the tabs and the first row of each list, and presses each button and each item of a menu. */
final class Tour {
    private static final String LINKS = """
            () => [...document.querySelectorAll('.navigation a, .tabs a, main tbody tr:first-child td:is(:nth-child(-n+2)) a')]
              .map(link => link.getAttribute('href')).filter(address => address.startsWith('#')).map(address => address.slice(1))""";

    /** These change nothing but the view. */
    private static final String BUTTONS =
            "main button:visible:enabled:not(tbody tr + tr *, .sort, [aria-label=Copy], [aria-label=Calendar])";

    private static final String ITEMS = "button[role=menuitem]:enabled";
    private static final String NAMES = "all => all.map(each => each.ariaLabel || each.innerText.trim())";

    private final Console console;
    private final Page page;
    private final FormChecks checks;

    Tour(Console console, FormChecks checks) {
        this.console = console;
        this.page = console.page();
        this.checks = checks;
    }

    void visit(List<String> roots) {
        List<String> addresses = new ArrayList<>(roots.equals(List.of("/")) ? List.of("/overview") : roots);
        Set<String> seen =
                new HashSet<>(addresses.stream().map(Tour::withoutValues).toList());
        for (int next = 0; next < addresses.size(); next++) {
            String address = addresses.get(next);
            open(address);
            checks.page(address);
            for (String link : texts(page.evaluate(LINKS))) {
                if (roots.stream().anyMatch(link::startsWith) && seen.add(withoutValues(link))) {
                    addresses.add(link);
                }
            }
            for (String name : texts(page.locator(BUTTONS).evaluateAll(NAMES))) {
                press(address, name, "");
            }
        }
    }

    private static String withoutValues(String address) {
        return address.replaceAll("=[^&]*", "");
    }

    private static List<String> texts(Object list) {
        return ((List<?>) list).stream().map(String::valueOf).distinct().toList();
    }

    private void open(String address) {
        console.go("/nowhere").text("This page is not available").waitFor();
        try {
            // The address of a file opens a drawer in front of the page.
            console.go(address);
            page.locator("main [aria-label='Manual for this page']").first().waitFor();
        } catch (PlaywrightException e) {
            throw new AssertionError(address + " has not opened: " + page.innerText("body"), e);
        }
        checks.settle();
    }

    /** @param item empty for the button itself */
    private void press(String address, String name, String item) {
        String place = "%s: %s %s".formatted(address, name, item);
        try {
            if (!page.url().endsWith("#" + address)
                    || indexOf(BUTTONS, name) < 0
                    || page.locator("[role=dialog]").count() > 0) {
                open(address);
            }
            int index = indexOf(BUTTONS, name);
            if (index < 0) {
                return;
            }
            Locator button = page.locator(BUTTONS).nth(index);
            if (!"menu".equals(button.getAttribute("aria-haspopup"))) {
                checks.press(place, button);
                return;
            }
            button.press("Enter");
            page.locator("[role=menu]").waitFor();
            checks.settle();
            if (!item.isEmpty()) {
                checks.press(place, page.locator(ITEMS).nth(indexOf(ITEMS, item)));
                return;
            }
            List<String> items = texts(page.locator(ITEMS).evaluateAll(NAMES));
            button.evaluate("button => button.click()");
            page.waitForCondition(() -> page.locator("[role=menu]").count() == 0);
            items.forEach(each -> press(address, name, each));
        } catch (PlaywrightException e) {
            String step = Stream.of(e.getStackTrace())
                    .map(String::valueOf)
                    .filter(frame -> frame.startsWith("io.coffer"))
                    .limit(2)
                    .toList()
                    .toString();
            checks.fault(place, String.valueOf(e.getMessage()).replaceAll("(?s)stack=.*Call log", "") + " at " + step);
            checks.dropChanges();
            page.reload();
            open(address);
        }
    }

    private int indexOf(String selector, String name) {
        return ((List<?>) page.locator(selector).evaluateAll(NAMES)).indexOf(name);
    }
}
