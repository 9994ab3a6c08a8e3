import { plural } from "../../language/format";
import type { en } from "./en";

export const de: typeof en = {
  system: "System",
  upgrade: "Upgrade",
  jobs: "Jobs",
  certificates: "Zertifikate",
  monitoring: "Überwachung",
  branding: "Erscheinungsbild",
  state: "Zustand",

  version: "Version",
  release: "Release dieses Servers",
  clusterVersion: "Clusterversion",
  newestVersion: "Neueste bekannte Version",
  finished: "Kein Upgrade steht aus",
  finishedText:
    "Die Clusterversion bestimmt, welche Formate geschrieben werden dürfen. Sie ist die neueste, die die Knoten kennen.",
  unfinished: "Das Upgrade ist nicht abgeschlossen",
  unfinishedText:
    "Bis zum Abschluss können Sie zum früheren Release zurückkehren, und Funktionen der neueren Version bleiben aus.",
  finishUpgrade: "Upgrade abschließen",
  finishText: (from, to) =>
    `Dies hebt die Clusterversion von ${from} auf ${to}. Alle Daten bleiben, aber danach gibt es kein Zurück: Frühere Releases starten nicht mehr.`,
  ignoreAway: "Ohne die ausgefallenen Dataserver fortfahren",
  ignoreAwayHint: "Sie behalten ihre Platten und brauchen für die Rückkehr das neue Release.",
  beforeUpgrade: "Vor dem nächsten Upgrade",
  checkAgain: "Erneut prüfen",
  ready: "Bereit für ein Upgrade",
  notReady: "Nicht bereit für ein Upgrade",
  checkText:
    "Führen Sie auch die Prüfung des neuen Releases aus, die dessen Änderungen kennt. Starten Sie dann einen Prozess nach dem anderen mit dem neuen Release, und warten Sie jeweils auf volle Redundanz.",
  nodes: "Knoten",
  noNodes: "Keine Knoten",
  node: "Knoten",
  role: "Rolle",
  up: "Läuft",
  down: "Ausgefallen",
  restarts: "Neustarts",
  restartsText:
    "Starten Sie immer nur einen Host neu, und warten Sie, bis er bereit ist, bevor Sie den nächsten wählen.",
  host: "Host",
  restart: "Neustart",
  restartNow: "Jetzt möglich",
  restartWait: "Warten",
  restartNever: "Nicht entbehrlich",
  restartReasons: "Gründe",
  knownVersions: "Bekannte Versionen",

  job: "Job",
  jobsText:
    "Hintergrundjobs. Ein ruhender Job meldet sich alle zehn Minuten und kann seit der letzten Meldung gelaufen sein.",
  noJobs: "Keine Jobs",
  progress: "Fortschritt",
  lateBy: (time) => `${time} im Verzug`,
  lastRun: "Letzter Lauf",
  lastError: "Letzter Fehler",
  lastErrorTime: "Zeit des Fehlers",
  owners: "Läuft auf",
  processes: "In jedem Prozess",
  failing: "Gestört",
  paused: "Angehalten",
  running: "Läuft",
  idle: "Wartet",
  standby: "Reserve",
  unknown: "Unbekannt",
  inactive: "Inaktiv",
  pause: "Anhalten",
  resume: "Fortsetzen",
  pauseJob: (job) => `${job} anhalten`,
  resumeJob: (job) => `${job} fortsetzen`,
  pausedNotice: (job) => `${job} ist angehalten, bis Sie den Job fortsetzen, auch über Neustarts hinweg.`,
  resumed: (job) => `${job} wird fortgesetzt.`,
  notPausable: "Er lässt sich nicht anhalten, weil Daten, Verfügbarkeit oder Zugriffskontrolle von ihm abhängen.",

  certificatesText:
    "Knoten erneuern ihre Zertifikate selbst; die der Datenserver werden nicht aufgeführt. Nach coffer setup ist das Standardzertifikat eines Gateways sein Knotenzertifikat und erneuert sich daher ebenfalls selbst. Die Gateways erneuern die per ACME bestellten, und die übrigen müssen Sie erneuern.",
  nextRenewal: "Nächste Erneuerung",
  retryNow: "Jetzt wiederholen",
  retryOrder: (name: string) => `Jetzt wiederholen: ${name}`,
  retrying: (name: string) => `Die Bestellung für ${name} wird wiederholt.`,
  noCertificates: "Keine Zertifikate",
  noCertificatesText: "Zertifikate erscheinen hier, wenn TLS eingeschaltet ist oder eine eigene Domain eines erhält.",
  purpose: "Zweck",
  expires: "Läuft ab",
  purposes: {
    TLS: "Endpunkt",
    DOMAIN: "Eigene Domain",
    NODE: "Knoten",
    AUTHORITY: "CA des Clusters",
    ACME: "Per ACME bestellt",
  },
  validity: {
    VALID: "Gültig",
    EXPIRING: "Läuft bald ab",
    EXPIRED: "Abgelaufen",
    PENDING: "Wird bestellt",
    FAILING: "Fehlgeschlagen",
  },

  heldOrphans: "Zurückgehaltene verwaiste Chunks",
  heldOrphansText:
    "Keine Metadaten verweisen auf diese Chunks. Sie bleiben bis zu Ihrer Entscheidung, weil gültige Daten nach einem Verlust von Metadaten genauso aussähen.",
  orphansOn: (chunks, size, disk) => `${plural(chunks, "Chunk", "Chunks")} (${size}) auf ${disk}`,
  manyOrphans:
    "Es sind ungewöhnlich viele. Löschen Sie sie nur, wenn abgebrochene Uploads sie erklären und keine Metadaten verloren sind.",
  restoredOrphans:
    "Sie wurden nach der wiederhergestellten Sicherung geschrieben. Stellen Sie eine neuere wieder her, falls vorhanden; sonst sind ihre Objekte verloren.",
  olderOrphans:
    "Sie sind älter als die Metadaten und werden nie gelöscht. Stoppen Sie den Server, und bringen Sie die ursprünglichen Metadaten zurück.",
  beingDeleted: "Wird gelöscht",
  deleteOrphans: "Verwaiste Chunks löschen",
  deleteOrphansText: (size) =>
    `Dies löscht ${size} endgültig von der Platte. Gelistete Objekte bleiben, aber Objekte mit verlorenen Metadaten sind dann nicht mehr zu retten.`,
};
