import { count, plural } from "../../language/format";
import type { en } from "./en";

export const de: typeof en = {
  search: "Suchen",
  name: "Dateiname",
  nameExample: "Ein Teil des Dateinamens oder ein Muster wie bericht* oder *.pdf",
  fields: {
    tag: "Tags",
    metadata: "Metadaten",
    prefix: "Pfad beginnt mit",
    minSize: "Mindestgröße",
    maxSize: "Höchstgröße",
    modifiedSince: "Geändert seit",
    modifiedBefore: "Geändert vor",
  },
  order: "Reihenfolge",
  orders: { key: "Nach Pfad", newest: "Neueste zuerst", largest: "Größte zuerst" },
  results: "Ergebnisse",
  path: "Pfad",
  size: "Größe",
  modified: "Geändert",
  noResults: "Keine Datei erfüllt alle Bedingungen",
  noResultsText:
    "Bei Tags und den Werten von Metadaten zählt die Groß- und Kleinschreibung. Gelöschte Dateien und ältere Versionen werden nicht durchsucht.",
  noIndex: "Dieser Bucket hat keinen Suchindex, daher liest eine Suche den Eintrag jeder Datei.",
  switchIndexOn: "Index einschalten",
  indexIncomplete: "Der Suchindex wird aufgebaut. Bis dahin liest eine Suche den Eintrag jeder Datei.",

  index: "Suchindex",
  indexText: "Beschleunigt in einem großen Bucket die Suche nach Tags, Metadaten, Größe, Datum und Name.",
  removing: "Aus. Der Index wird gelöscht.",
  building: (done: number, all: number) => `Im Aufbau: ${count(done)} von ${plural(all, "Datei", "Dateien")}`,
  ready: (files: number, waiting: number) =>
    `Bereit: ${plural(files, "Datei", "Dateien")}${waiting ? `, ${plural(waiting, "wartende Änderung", "wartende Änderungen")}` : ""}`,
  verbs: { enable: "Einschalten", rebuild: "Neu aufbauen", disable: "Ausschalten" },
  effects: {
    enable: "Der Index wird im Hintergrund aufgebaut und folgt dann jeder Änderung. Er belegt etwa 350 Bytes je Datei.",
    rebuild: "Suchen sind langsam, bis der Index wieder vollständig ist.",
    disable: "Der Index wird gelöscht, und Suchen werden langsam. Keine Datei wird verändert.",
  },
};
