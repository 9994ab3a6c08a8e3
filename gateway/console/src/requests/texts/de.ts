import type { en } from "./en";

export const de: typeof en = {
  title: "Anfragen",
  kinds: {
    recent: { tab: "Live", about: "Die letzten S3-Anfragen aller Gateways.", empty: "Noch keine Anfragen" },
    slow: {
      tab: "Langsam",
      about: "S3-Anfragen, die länger als eine Sekunde dauerten, zuzüglich einer Sekunde je übertragene 10 MB.",
      empty: "Keine langsamen Anfragen",
    },
    refused: {
      tab: "Abgelehnt",
      about: "Abgelehnte und gescheiterte S3-Anfragen mit ihren Gründen.",
      empty: "Keine abgelehnten Anfragen",
    },
  },
  emptyText: "Eine Anfrage erscheint hier, sobald sie endet. Bei einem Neustart vergisst ein Gateway seine Anfragen.",
  noMatch: "Keine Anfrage passt",
  filter: "Filter",
  filterHint: "Bucket, Absender, Vorgang, Status oder Grund",
  pause: "Anhalten",
  resume: "Fortsetzen",
  updating: "Wird aktualisiert",
  paused: "Angehalten",
  status: "Status",
  duration: "Dauer",
  timeSpent: "Verbrauchte Zeit",
  phases: {
    client: "Client",
    admission: "Warteschlange",
    limit: "Ratenlimit",
    metadata: "Metadaten",
    disks: "Platten",
    tier: "entfernte Speicherebene",
    gateway: "Gateway",
  },
  slowestDisk: "Langsamste Platte",
  size: "Größe",
  received: "Empfangen",
  sent: "Gesendet",
  brokenOff: "Abbruch",
  inAuditLog: "Im Audit-Protokoll suchen",
};
