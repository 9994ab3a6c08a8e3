import { count } from "../../language/format";
import type { en } from "./en";

export const de: typeof en = {
  cancel: "Abbrechen",
  close: "Schließen",
  save: "Speichern",
  create: "Erstellen",
  edit: "Bearbeiten",
  remove: "Entfernen",
  delete: "Löschen",
  undo: "Rückgängig",
  name: "Name",
  copy: "Kopieren",
  copied: "Kopiert",
  actions: "Aktionen",
  actionsFor: (name) => `Aktionen für ${name}`,
  loading: "Wird geladen",
  asCommand: "Als Befehl",
  typeToConfirm: (name) => `Geben Sie zur Bestätigung „${name}“ ein`,
  moreOnScrolling: (shown) => `${count(shown)} angezeigt. Weitere werden beim Scrollen geladen.`,
  failed: "Die Anfrage ist fehlgeschlagen",
  refused: "Die Anfrage wurde abgelehnt",
  unreachable: "Der Server ist nicht erreichbar. Prüfen Sie die Verbindung.",
  brokenResponse: "Die Antwort war unvollständig, daher ist das Ergebnis unbekannt.",
  answeredWith: (status) => `Der Server oder ein Proxy hat mit Status ${status} geantwortet.`,
  notAddressable: (name) =>
    `Ein Browser kann den Namen „${name}“ nicht adressieren. Verwenden Sie dafür die Kommandozeile.`,
  requestId: "Anfrage-ID",
  tryAgain: "Erneut versuchen",
  withheld: "Sie dürfen dies nicht sehen.",
  why: "Warum?",
  allowedByPolicies: "Die Richtlinien erlauben diese Anfrage. Eine Einstellung, Sperre oder ACL hat sie abgelehnt.",
};
