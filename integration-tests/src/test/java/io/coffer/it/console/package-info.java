/** Walks through the console in headless Chromium, against real servers. */
package io.coffer.it.console;
