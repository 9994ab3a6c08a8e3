import { count, plural } from "../../language/format";

export const en = {
  search: "Search",
  name: "File name",
  nameExample: "A part of a file's name, or a pattern such as report* or *.pdf",
  fields: {
    tag: "Tags",
    metadata: "Metadata",
    prefix: "Path begins with",
    minSize: "Minimum size",
    maxSize: "Maximum size",
    modifiedSince: "Modified since",
    modifiedBefore: "Modified before",
  },
  order: "Order",
  orders: { key: "By path", newest: "Newest first", largest: "Largest first" },
  results: "Results",
  path: "Path",
  size: "Size",
  modified: "Modified",
  noResults: "No file meets all conditions",
  noResultsText:
    "Tags and the values of metadata are case-sensitive. Deleted files and older versions are not searched.",
  noIndex: "This bucket has no search index, so a search reads every file's entry.",
  switchIndexOn: "Switch the index on",
  indexIncomplete: "The search index is being built. Until then, a search reads every file's entry.",

  index: "Search index",
  indexText: "Makes searches by tags, metadata, size, date and name fast in a large bucket.",
  removing: "Off. The index is being deleted.",
  building: (done: number, all: number) => `Being built: ${count(done)} of ${plural(all, "file", "files")}`,
  ready: (files: number, waiting: number) =>
    `Ready: ${plural(files, "file", "files")}${waiting ? `, ${plural(waiting, "waiting change", "waiting changes")}` : ""}`,
  verbs: { enable: "Switch on", rebuild: "Rebuild", disable: "Switch off" },
  effects: {
    enable:
      "The index is built in the background, and then follows every change. It takes about 350 bytes for each file.",
    rebuild: "Searches are slow until the index is complete again.",
    disable: "The index is deleted, and searches become slow. No file is changed.",
  },
};
