import type { en } from "./en";

export const de: typeof en = {
  domains: "Domains",
  purpose: "Eine Domain liefert die Website eines Buckets oder seine Dateien und Links unter einem eigenen Namen aus.",
  none: "Keine Domains",
  noneText: "Mit einer Domain erreichen Besucher einen Bucket unter einem Namen wie www.example.org.",
  add: "Domain hinzufügen",
  domain: "Domain",
  domainHint: "Etwa www.example.org. Lassen Sie den Namen im DNS auf diesen Speicher zeigen.",
  bucket: "Bucket",
  gone: (name: string) => `${name} (gelöscht)`,
  serves: "Liefert",
  servesHint: "Schalten Sie auch Website oder Auslieferung in den Einstellungen des Buckets ein.",
  website: "Website",
  delivery: "Dateien und Links",
  certificate: "Zertifikat",
  noCertificate: "Kein eigenes",
  unknown: "Unbekannt",
  optional:
    "HTTPS braucht ein Zertifikat. Lassen Sie den Rest leer, wenn der Speicher Zertifikate selbst bestellt oder schon eines für diesen Namen hat.",
  chain: "Zertifikatskette (PEM)",
  key: "Privater Schlüssel (PEM)",
  keyHint: "Er wird verschlüsselt gespeichert und nie wieder angezeigt.",
  setCertificate: "Zertifikat festlegen",
  replaceCertificate: "Zertifikat ersetzen",
  removeCertificate: "Zertifikat entfernen",
  removeCertificateText:
    "Das Zertifikat und sein Schlüssel werden gelöscht. Die Domain bleibt, aber HTTPS schlägt fehl, bis der Speicher ein anderes Zertifikat dafür hat.",
  remove: "Domain entfernen",
  removeText:
    "Alle Adressen mit diesem Namen funktionieren nicht mehr, und das Zertifikat wird gelöscht. Der Bucket und seine Dateien bleiben.",
};
