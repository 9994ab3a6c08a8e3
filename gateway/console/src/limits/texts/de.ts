import type { en } from "./en";

const HOLDERS = { tenant: "Dieser Mandant", account: "Dieses Konto", user: "Dieser Benutzer", bucket: "Dieser Bucket" };

export const de: typeof en = {
  quota: {
    one: "Kontingent",
    many: "Kontingente",
    of: (name) => `Kontingent von ${name}`,
    purpose:
      "Ein Schreibzugriff, der eine Grenze überschreiten würde, wird abgelehnt. Lesen und Löschen bleiben möglich.",
    empty: "Noch keine Kontingente",
    whereToSet:
      "Legen Sie ein Kontingent auf der Seite eines Mandanten oder Kontos oder in den Einstellungen eines Buckets fest.",
    none: (kind) => `${HOLDERS[kind]} hat kein ${kind === "tenant" ? "" : "eigenes "}Kontingent.`,
    setBy: {
      OPERATOR: "Ein Betreiber hat dieses Kontingent festgelegt, und nur Betreiber können es ändern.",
      TENANT: "Der Administrator des Mandanten hat dieses Kontingent festgelegt, und das Konto kann es nicht ändern.",
      ACCOUNT: "Das Konto hat dieses Kontingent selbst festgelegt.",
    },
    add: "Kontingent hinzufügen",
    edit: "Kontingent bearbeiten",
    remove: "Kontingent entfernen",
    removal: "Alle Grenzen dieses Kontingents werden entfernt. Die Kontingente anderer Ebenen gelten weiter.",
  },
  rate: {
    one: "Ratenlimit",
    many: "Ratenlimits",
    of: (name) => `Ratenlimit von ${name}`,
    purpose:
      "Grenzen pro Sekunde für alle Gateways zusammen. Anfragen über einer Grenze werden verzögert und bei zu langer Wartezeit abgelehnt.",
    empty: "Noch keine Ratenlimits",
    whereToSet:
      "Legen Sie ein Ratenlimit auf der Seite eines Mandanten, Kontos oder Benutzers oder in den Einstellungen eines Buckets fest.",
    none: (kind) => `${HOLDERS[kind]} hat kein ${kind === "tenant" ? "" : "eigenes "}Ratenlimit.`,
    setBy: {
      OPERATOR: "Ein Betreiber hat dieses Ratenlimit festgelegt, und nur Betreiber können es ändern.",
      TENANT: "Der Administrator des Mandanten hat dieses Ratenlimit festgelegt, und das Konto kann es nicht ändern.",
      ACCOUNT: "Das Konto hat dieses Ratenlimit selbst festgelegt.",
    },
    add: "Ratenlimit hinzufügen",
    edit: "Ratenlimit bearbeiten",
    remove: "Ratenlimit entfernen",
    removal: "Die Grenzen für Anfragen und Bandbreite werden entfernt. Die Ratenlimits anderer Ebenen gelten weiter.",
  },
  kind: "Ebene",
  kinds: { tenant: "Mandant", account: "Konto", bucket: "Bucket", user: "Benutzer" },
  state: "Zustand",
  withinLimits: "Im Rahmen",
  nearlyFull: "Fast voll",
  full: "Voll",
  usedOf: (used, limit) => `${used} von ${limit}`,
  warnsFrom: (share) => `Es warnt ab ${share}.`,
  formText: "Legen Sie mindestens eine Grenze fest. Ein leeres Feld bedeutet keine Grenze.",
  fields: {
    bytes: "Größe",
    objects: "Objekte",
    entries: "Metadateneinträge",
    buckets: "Buckets",
    softPercent: "Warnschwelle in Prozent",
    reads: "Lesen",
    writes: "Schreiben",
    lists: "Auflisten",
    bytesIn: "Upload-Rate",
    bytesOut: "Download-Rate",
  },
  hints: {
    bytes: "Alle Versionen und hochgeladenen Teile zählen. Geben Sie eine Einheit an, etwa 500 GiB oder 1,5 TB.",
    objects: "Alle Versionen und unfertigen Uploads zählen.",
    entries: "Versionen, Löschmarkierungen und Uploads zählen. Der Wert auto folgt den anderen Grenzen.",
    buckets: "Auch leere Buckets zählen.",
    softPercent: "Das Kontingent warnt ab diesem Anteil einer Grenze.",
    reads: "Lesende Anfragen pro Sekunde, etwa 500/s.",
    writes: "Schreibende und löschende Anfragen pro Sekunde.",
    lists: "Auflistungen pro Sekunde.",
    bytesIn: "Geben Sie eine Einheit an, etwa 10 MB/s oder 100 Mbit/s.",
    bytesOut: "Geben Sie eine Einheit an, etwa 50 MiB/s oder 1 Gbit/s.",
  },
  errors: {
    size: "Geben Sie eine Zahl mit höchstens zwei Nachkommastellen und eine Einheit wie MiB, GB oder TiB ein.",
    entries: "Geben Sie auto oder eine ganze Zahl ab 1 ein.",
    percent: "Geben Sie eine ganze Zahl von 1 bis 100 ein.",
    requestRate: "Geben Sie eine ganze Zahl ab 1 ein.",
  },
  used: "Genutzt",
  nearest: "Knappste Grenze",
};
