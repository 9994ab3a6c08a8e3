import type { en } from "./en";

export const de: typeof en = {
  tenants: "Mandanten",
  purpose: "Ein Mandant ist eine Menge von Konten mit eigenen Verwaltern, die nichts außerhalb sehen.",
  none: "Noch keine Mandanten",
  noneText: "Legen Sie einen für jeden Kunden oder jede Abteilung mit eigener Benutzerverwaltung an.",
  create: "Mandant anlegen",
  handOver: "Auch das erste Konto und einen Verwalter anlegen",
  active: "Aktiv",
  suspended: "Gesperrt",
  suspend: "Sperren",
  resume: "Entsperren",
  suspension:
    "Alle Schlüssel und Sitzungen dieses Mandanten werden abgelehnt, und seine Buckets sind für alle geschlossen. Nichts wurde gelöscht.",
  nowSuspended: (name) =>
    `${name} ist gesperrt. Die Schlüssel werden abgelehnt, und die Buckets sind für alle geschlossen.`,
  nowResumed: (name) => `${name} ist wieder aktiv.`,
  deletion:
    "Der Mandant und seine Einstellungen werden gelöscht. Seine Konten müssen zuvor gelöscht oder verschoben werden.",
  administrators: "Verwalter",
  noAdministrators: "Noch keine Verwalter",
  createAdministrator: "Verwalter anlegen",
  administratorName: "Benutzername des Verwalters",
  needsAccount: "Ein Verwalter ist Benutzer eines Kontos des Mandanten. Legen Sie zuerst ein Konto an.",
  withBuckets: "Zugriff auf die Dateien des Kontos erlauben",
  withBucketsEffect: "Weist AmazonS3FullAccess zu. Die Rolle allein gibt keinen Zugriff auf Dateien.",
  administratorReady: (account, user) => `${user} kann sich jetzt mit dem Konto ${account} anmelden.`,
  revokeRole: "Rolle entziehen",
  roleRevoked: (user) => `${user} ist kein Verwalter mehr.`,
};
