import type { en } from "./en";

export const de: typeof en = {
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
  noRootKey: "Auf diesem Server ist kein Verschlüsselungsschlüssel eingerichtet",
  rootKeyElsewhere:
    "Diese Schlüssel brauchen den vorhandenen Verschlüsselungsschlüssel. Erstellen Sie keinen neuen. Öffnen Sie die Konsole eines Gateways, das ihn hat, oder richten Sie ihn auf diesem Server ein.",
  withoutRootKey: "Der Verschlüsselungsschlüssel schützt alle anderen, daher lässt sich ohne ihn keiner erstellen.",
  ownRootKey: "Der Speicher nutzt einen, der bei seinen Daten liegt. Das schützt gestohlene Platten nicht.",
  setRootKey:
    "Erstellen Sie einen mit diesem Befehl, tragen Sie dieselbe Datei auf jedem Gateway als encryption.root-key-file ein und starten Sie die Gateways neu. Bewahren Sie anderswo eine Kopie auf: Ohne ihn sind verschlüsselte Objekte verloren.",
  earlierRootKey: "Einige Schlüssel hängen noch von einem anderen Verschlüsselungsschlüssel ab",
  earlierRootKeyText:
    "Bewahren Sie ihn vorerst auf. Wenn er bei den Daten des Speichers liegt, sind gestohlene Platten noch nicht geschützt. Führen Sie diesen Befehl aus, sobald jedes Gateway den neuen Verschlüsselungsschlüssel hat.",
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
