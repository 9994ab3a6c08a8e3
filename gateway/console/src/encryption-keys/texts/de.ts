import type { en } from "./en";

export const de: typeof en = {
  status: {
    objects: "Objekte",
    coverage: {
      ENCRYPTED: "Alle verschlüsselt",
      CONVERTING: "Alte Objekte werden verschlüsselt",
      UPGRADE_UNFINISHED: "Wartet auf den Abschluss des Upgrades",
      UNKNOWN: "Unbekannt",
    },
    progress: "Fortschritt",
    done: (done, total) => `${done} von ${total}`,
    key: "Verschlüsselungsschlüssel",
    keys: {
      BUILT_IN: "Der eingebaute Schlüssel",
      OPERATOR: "Ihr eigener Schlüssel",
      CHANGING: "Wechsel zu Ihrem eigenen Schlüssel",
    },
    inTiers: "Unverschlüsselt in Tiers",
    plaintextDrives: "Gelöschter Klartext kann liegen auf",
    newDrives: "Neue Laufwerke",
    reached: "Klartext kann sie noch erreichen",
    spared: "Sie erhalten keinen Klartext",
    keyDrives: "Der eingebaute Schlüssel kann liegen auf",
  },
  title: "Hauptschlüssel",
  about:
    "Diese Schlüssel verschlüsseln gespeicherte Objekte und verlassen den Speicher nie. Ein Bucket wählt seinen Schlüssel in seinen Einstellungen.",
  none: "Keine Hauptschlüssel",
  noneText: "Mit einem eigenen Schlüssel können Sie den Zugriff auf alle seine Objekte begrenzen oder sperren.",
  create: "Schlüssel erstellen",
  nameHint: "Clients nennen den Schlüssel alias/NAME. Schlüssel lassen sich nicht löschen.",
  description: "Beschreibung",
  account: "Konto",
  accountHint: "Der Eigentümer des Schlüssels. Vorgabe ist Ihr Konto.",
  accounts: "Konten",
  accountsHint: "Durch Kommas getrennt. Der Eigentümer kann den Schlüssel immer nutzen.",
  users: "Nutzbar für",
  versions: "Genutzte Versionen",
  state: "Zustand",
  enabled: "Aktiv",
  disabled: "Gesperrt",
  rewrapping: "Wird umgestellt",
  stopped: (key: string, reason: string) => `Die alten Versionen von ${key} wurden nicht abgelöst: ${reason}`,
  rotate: "Rotieren",
  rotateText: "Der Schlüssel erhält eine neue Version für neue Objekte. Vorhandene Objekte bleiben lesbar.",
  rewrap: "Alte Versionen ablösen",
  rewrapText:
    "Vorhandene Objekte wechseln im Hintergrund zur neuesten Version des Schlüssels. Ihr Inhalt wird nicht neu geschrieben, und sie bleiben lesbar.",
  share: "Teilen",
  shareText:
    "Zum Lesen eines Objekts braucht man Zugriff auf Bucket und Schlüssel. Ein entferntes Konto kann Objekte mit diesem Schlüssel nicht mehr lesen, auch die eigenen nicht.",
  disable: "Sperren",
  disableText:
    "Alle Objekte mit diesem Schlüssel werden binnen einer Sekunde unlesbar, und Uploads damit schlagen fehl. Nichts wird gelöscht: Nach dem Aktivieren sind sie wieder lesbar.",
  enable: "Aktivieren",
  enableText: "Objekte mit diesem Schlüssel lassen sich wieder lesen und schreiben.",
  readOnly: "Hier lassen sich keine Schlüssel erstellen",
  readOnlyText:
    "Öffnen Sie die Konsole eines Gateways, nicht die eines Metaservers. Ein begonnenes Upgrade muss außerdem abgeschlossen sein.",
  earlierRootKey: "Einige Schlüssel hängen noch von einem anderen Verschlüsselungsschlüssel ab",
  earlierRootKeyText:
    "Bewahren Sie ihn vorerst auf. Der Speicher stellt diese Schlüssel selbst um, sobald jedes Gateway den neuen hat und kein Upgrade mehr offen ist.",
  scopes: {
    "": "Gewählte Konten",
    "every-account": "Jedes Konto",
    anybody: "Alle",
  },
  builtIn: {
    "alias/coffer/sse-s3": "Eingebaut, für die Standardverschlüsselung",
    "alias/coffer/converted": "Eingebaut, für Objekte, die frühere Versionen unverschlüsselt gespeichert haben",
    "alias/aws/s3": "Eingebaut, für SSE-KMS ohne genannten Schlüssel",
  } as Record<string, string>,
};
