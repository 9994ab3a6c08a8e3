import type { en } from "./en";

export const de: typeof en = {
  tiers: "Tiering",
  tiersText:
    "Eine Speicherklasse hält Objekte unter einer anderen Schutzrichtlinie oder in einem anderen S3-Speicher. Lebenszyklusregeln verschieben Objekte dorthin.",
  classes: "Speicherklassen",
  none: "Keine Speicherklassen",
  add: "Klasse hinzufügen",
  backlog: (keys, restores) => `Zu verschiebende Schlüssel: ${keys}. Laufende Wiederherstellungen: ${restores}.`,
  nameHint: "Zum Beispiel COLD oder GLACIER.",
  kind: "Art",
  remoteTier: "Anderer S3-Speicher",
  policy: "Schutzrichtlinie",
  place: "Ort",
  placeHint: "REMOTE/BUCKET/PREFIX, wobei REMOTE der Name einer Gegenstelle ist.",
  archive: "Clients müssen ein Objekt vor dem Lesen wiederherstellen",
  reading: "Lesbar",
  atOnce: "Sofort",
  afterRestore: "Nach Abruf",
  stored: "Gespeichert",
  held: "Einbehalten",
  state: "Zustand",
  active: "Aktiv",
  rescuing: "Sucht verlorene Objekte",
  recalling: "Wird zurückgeholt",
  recalled: "Zurückgeholt",
  removing: "Wird entfernt",
  recall: "Zurückholen",
  recallText:
    "Die Klasse nimmt keine Objekte mehr an, und ihre Objekte kehren zu den Richtlinien ihrer Buckets zurück. Der Cluster braucht Platz dafür.",
  resume: "Fortsetzen",
  resumeText: "Das Zurückholen endet, und die Klasse nimmt wieder Objekte an.",
  takeOver: "Übernehmen",
  takeOverText:
    "Dieser Cluster wird Eigentümer des Speicherorts. Tun Sie das nur, wenn kein anderer Cluster ihn nutzt, etwa nach einer Wiederherstellung der Metadaten.",
  removeText: "Die Klasse wird entfernt, sobald sie leer ist. Das lässt sich nicht rückgängig machen.",
};
