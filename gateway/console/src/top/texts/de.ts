import type { en } from "./en";

export const de: typeof en = {
  title: "Rangliste",
  about: "Die aktivsten Absender, Buckets und Platten der letzten Minute, an allen Gateways.",
  rankBy: "Ordnen nach",
  figures: { requests: "Anfragen", bytes: "Bytes", errors: "Fehler", latency: "Latenz" },
  rankings: {
    keys: { title: "Zugriffsschlüssel", name: "Schlüssel" },
    addresses: { title: "Adressen", name: "Adresse" },
    buckets: { title: "Buckets", name: "Bucket" },
    disks: { title: "Platten", name: "Platte" },
  },
  account: "Konto",
  lastError: "Letzter Fehler",
  empty: "Keine Anfragen in der letzten Minute",
  emptyText: "Eine Anfrage zählt, wenn sie endet.",
};
