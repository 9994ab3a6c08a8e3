import { Marked } from "marked";
import { gfmHeadingId } from "marked-gfm-heading-id";
import type { Plugin } from "vite";

const DOCS = "../../../../docs/";
const SITE = "manual:/docs/";
/** The pages for contributors stay in the sources. */
const OMITTED = "internals";

function render(path: string, markdown: string): string {
  const marked = new Marked(gfmHeadingId(), {
    renderer: {
      link(link) {
        if (/^[a-z]+:/.test(link.href)) return false;
        const target = new URL(link.href, SITE + path).href;
        if (!target.startsWith(SITE) || target.startsWith(SITE + OMITTED)) return this.parser.parseInline(link.tokens);
        link.href = link.href.replace(/\.md(?=#|$)/, ".html");
        return false;
      },
    },
  });
  const body = marked.parse(markdown, { async: false });
  const top = "../".repeat(path.split("/").length - 1);
  return `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>${body.slice(0, body.indexOf("</h1>")).replace(/<[^>]*>/g, "")}</title><link rel="stylesheet" href="${top}manual.css">
<nav><a href="${top}README.html">Contents</a></nav><main>${body}</main></html>`;
}

/** Adds the manual to the bundle, so that the console can link to the pages of its own release without a network. */
export const withManual: Plugin = {
  name: "with-manual",
  async generateBundle() {
    const emit = (path: string, source: string | Uint8Array) =>
      this.emitFile({ type: "asset", fileName: `manual/${path}`, source });
    const add = async (folder: string) => {
      for (const entry of await this.fs.readdir(DOCS + folder, { withFileTypes: true })) {
        const path = folder + entry.name;
        if (path === OMITTED) continue;
        if (entry.isDirectory()) await add(`${path}/`);
        else if (!path.endsWith(".md")) emit(path, await this.fs.readFile(DOCS + path));
        else emit(path.replace(/md$/, "html"), render(path, await this.fs.readFile(DOCS + path, { encoding: "utf8" })));
      }
    };
    await add("");
    emit("manual.css", await this.fs.readFile("manual.css"));
  },
};
