import type { en } from "./en";

export const de: typeof en = {
  quota: "Kontingent",
  quotas: "Kontingente",
  quotaOf: (name) => `Kontingent von ${name}`,
  purpose:
    "Ein Schreibzugriff, der eine Grenze überschreiten würde, wird abgelehnt. Lesen und Löschen bleiben möglich.",
  noQuotas: "Noch keine Kontingente",
  noQuotasText:
    "Legen Sie eines auf der Seite eines Mandanten oder Kontos oder in den Einstellungen eines Buckets fest.",
  none: {
    tenant: "Dieser Mandant hat kein Kontingent.",
    account: "Dieses Konto hat kein eigenes Kontingent.",
    bucket: "Dieser Bucket hat kein eigenes Kontingent.",
  },
  kind: "Ebene",
  kinds: { tenant: "Mandant", account: "Konto", bucket: "Bucket" },
  state: "Zustand",
  withinLimits: "Im Rahmen",
  nearlyFull: "Fast voll",
  full: "Voll",
  usedOf: (used, limit) => `${used} von ${limit}`,
  setBy: {
    OPERATOR: "Ein Betreiber hat dieses Kontingent festgelegt, und nur Betreiber können es ändern.",
    TENANT: "Der Administrator des Mandanten hat dieses Kontingent festgelegt, und das Konto kann es nicht ändern.",
    ACCOUNT: "Das Konto hat dieses Kontingent selbst festgelegt.",
  },
  warnsFrom: (share) => `Es warnt ab ${share}.`,
  edit: "Kontingent bearbeiten",
  remove: "Kontingent entfernen",
  removal: "Alle Grenzen dieses Kontingents werden entfernt. Die Kontingente anderer Ebenen gelten weiter.",
  formText: "Legen Sie mindestens eine Grenze fest. Ein leeres Feld bedeutet keine Grenze.",
  fields: { bytes: "Größe", objects: "Objekte", buckets: "Buckets", softPercent: "Warnschwelle in Prozent" },
  hints: {
    bytes: "Alle Versionen und hochgeladenen Teile zählen. Geben Sie eine Einheit an, etwa 500 GiB oder 1,5 TB.",
    objects: "Alle Versionen und unfertigen Uploads zählen.",
    buckets: "Auch leere Buckets zählen.",
    softPercent: "Das Kontingent warnt ab diesem Anteil einer Grenze.",
  },
  errors: {
    bytes: "Geben Sie eine Zahl mit höchstens zwei Nachkommastellen und eine Einheit wie MiB, GB oder TiB ein.",
    objects: "Geben Sie eine ganze Zahl ohne Trennzeichen ein.",
    buckets: "Geben Sie eine ganze Zahl ohne Trennzeichen ein.",
    softPercent: "Geben Sie eine ganze Zahl von 1 bis 100 ein.",
  },
};
