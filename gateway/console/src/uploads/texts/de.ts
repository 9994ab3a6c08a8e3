import { count, plural } from "../../language/format";
import type { en } from "./en";

const files = (value: number) => plural(value, "Datei", "Dateien");

export const de: typeof en = {
  upload: "Hochladen",
  uploads: "Uploads",
  files: "Dateien",
  folder: "Ordner",
  withoutEmptyFolders:
    "Beim Auswählen eines Ordners lässt der Browser leere Ordner aus. Ziehen Sie ihn auf die Liste, um sie zu behalten.",
  dropToUpload: "Zum Hochladen ablegen",
  uploading: (done, all) => `Upload: ${count(done)} von ${count(all)} fertig`,
  paused: (done, all) => `Angehalten: ${count(done)} von ${count(all)} fertig`,
  uploaded: (done) => `${files(done)} hochgeladen`,
  uploadedSome: (done, all) => `${count(done)} von ${files(all)} hochgeladen`,
  partOf: (part, whole) => `${part} von ${whole}`,
  timeLeft: (time) => `noch ${time}`,
  progress: "Fortschritt",
  reconnecting: "Warten auf den Server. Der Upload wird von selbst fortgesetzt.",
  pause: "Anhalten",
  resume: "Fortsetzen",
  cancelAll: "Alle abbrechen",
  cancelOne: (name) => `${name} abbrechen`,
  retryAll: "Alle wiederholen",
  showCause: "Ursache zeigen",
  showFiles: "Dateien zeigen",
  hideFiles: "Dateien ausblenden",
  more: (value) => `und ${count(value)} weitere`,
  statuses: {
    waiting: "Wartet",
    running: "Wird hochgeladen",
    exists: "Vorhanden",
    failed: "Fehlgeschlagen",
    done: "Hochgeladen",
    skipped: "Übersprungen",
    cancelled: "Abgebrochen",
  },
  counts: {
    failed: (value) => `${count(value)} fehlgeschlagen`,
    skipped: (value) => `${count(value)} übersprungen`,
    cancelled: (value) => `${count(value)} abgebrochen`,
  },
  exist: (value) => plural(value, "Datei ist bereits vorhanden", "Dateien sind bereits vorhanden"),
  replacingLoses: "Ohne Versionierung lässt sich eine ersetzte Datei nicht wiederherstellen.",
  appliesToRest: "Ihre Wahl gilt auch für den Rest dieses Uploads.",
  replace: "Ersetzen",
  skip: "Überspringen",
  interrupted:
    "Die Verbindung wurde bei dieser Anfrage wiederholt getrennt. Möglicherweise begrenzt ein Proxy ihre Größe oder Dauer.",
  proxyLimit: (size) =>
    `Ein Proxy hat ${size} als zu groß abgelehnt (413). Sein Betreiber muss das Limit erhöhen, in nginx client_max_body_size.`,
  tooLarge: (limit) => `Die Datei überschreitet die Höchstgröße von ${limit}.`,
  unreadable: "Die Datei ist nicht lesbar oder wurde seit der Auswahl geändert. Wählen Sie sie erneut aus.",
  doesNotFit: (size: string, room: string) =>
    `Diese Datei braucht ${size}, aber das Kontingent lässt nur ${room} frei. Es wurde nichts gesendet.`,
  quotaOfBytes: "Das Kontingent hat keinen Platz für diese Datei.",
  quotaOfFiles: "Das Kontingent erlaubt keine weiteren Dateien.",
  makeRoom: "Löschen Sie Dateien oder ältere Versionen, oder bitten Sie um ein größeres Kontingent.",
  disksFull: "Die Datenträger des Speichers haben keinen Platz für diese Datei. Informieren Sie den Betreiber.",
  partsKept: "Ein neuer Versuch macht hier weiter. Abbrechen löscht die gesendeten Teile.",
  unfinished: (name: string) =>
    `Der Upload von „${name}“ ist unvollständig und belegt Platz. Laden Sie die Datei erneut hoch, um ihn fortzusetzen.`,
  discard: "Verwerfen",
};
