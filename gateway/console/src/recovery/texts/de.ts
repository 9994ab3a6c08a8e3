import { plural } from "../../language/format";
import type { en } from "./en";

export const de: typeof en = {
  window: "Wiederherstellungsfenster",
  windowText:
    "Bewahrt alles Gelöschte und Überschriebene auf, sodass Sie jeden Zeitpunkt ansehen und wiederherstellen können.",
  withheld:
    "Sie dürfen das Fenster dieses Buckets nicht sehen. Wenn Sie Dateien verloren haben, bitten Sie einen Administrator seines Kontos, sie wiederherzustellen oder Ihnen admin:GetRecoveryWindow und admin:RollBackBucket zu erlauben, die s3:* nicht umfasst.",
  switchOn: "Einschalten",
  switchOff: "Ausschalten",
  off: "Aus",
  length: "Dauer",
  badLength: (longest) =>
    `Geben Sie mindestens eine Sekunde und nur ganze Sekunden ein. Die Höchstdauer ist ${longest}.`,
  earliest: "Frühester Zeitpunkt",
  kept: "Aufbewahrte Daten",
  keptAmount: (size, n) => `${size} in ${plural(n, "Version", "Versionen")}`,
  commitment:
    "Aufbewahrte Daten zählen zu Kontingenten und Nutzung. Um das Fenster später zu verkürzen, müssen Sie seine ganze Dauer abwarten.",
  shorteningWaits: (length) =>
    `Diese Änderung wartet etwa ${length}, damit ein gestohlener Schlüssel die aufbewahrten Daten nicht löschen kann. Bis dahin können Sie sie zurücknehmen.`,
  willShorten: (length, time) => `Das Fenster wird etwa am ${time} auf ${length} verkürzt.`,
  willEnd: (time) => `Das Fenster wird etwa am ${time} ausgeschaltet.`,
  keepLength: (length) => `${length} beibehalten`,

  final: "Das lässt sich nicht rückgängig machen.",
  windowUnknown:
    "Das kann endgültig sein. Die Konsole sieht nicht, ob ein Wiederherstellungsfenster die Daten aufbewahrt.",
  recoverable: (length) =>
    `Das Wiederherstellungsfenster bewahrt die Daten etwa ${length} auf. So lange lassen sie sich wiederherstellen und belegen weiter Platz.`,

  timeline: "Zeitleiste",
  timelineText: "Wählen Sie einen Zeitpunkt im Diagramm oder mit dem Regler, oder geben Sie ihn ein.",
  period: "Zeitraum",
  wholeWindow: "Ganzes Fenster",
  writes: "Geschrieben",
  losses: "Gelöscht oder überschrieben",
  written: (n, size) => `${plural(n, "Datei", "Dateien")} geschrieben (${size})`,
  lost: (n, size) => `${plural(n, "Datei", "Dateien")} gelöscht oder überschrieben (${size})`,
  barLength: (length) => `Jeder Balken umfasst ${length}.`,
  unusual: "Weit mehr als üblich",
  acknowledge: "Alarm bestätigen",
  acknowledgeText:
    "Das beendet die Alarme zu den Verlusten dieses Buckets und zu einem kürzeren Fenster. Es stellt nichts wieder her.",
  alarmEnds: (when) => `Der Alarm endet ${when}.`,
  justBefore: "Direkt vor diesen Verlusten",
  position: "Position in der Zeitleiste",
  moment: "Zeitpunkt",
  outside: (earliest) => `Wählen Sie einen Zeitpunkt zwischen ${earliest} und jetzt.`,
  browse: "Dateien anzeigen",
  asItWas: (time) => `Sie sehen die Vergangenheit: ${time}.`,
  readOnly: "Diese Dateien sind schreibgeschützt.",
  otherMoment: "Anderen Zeitpunkt wählen",
  toPresent: "Zurück zur Gegenwart",

  views: "Ansichten",
  viewText:
    "Eine Ansicht ist ein schreibgeschützter Bucket, der einen Zeitpunkt jedem S3-Client zeigt, dessen Schlüssel frühere Versionen lesen darf. Sie ist nie öffentlich.",
  viewShows: (time) => `Diese zeigt den ${time} und besteht bis zu 7 Tage.`,
  createView: "Ansicht erstellen",
  expires: "Läuft ab",
  deleteView: (name) => `Ansicht ${name} löschen?`,
  deleteViewText:
    "Programme können sie dann nicht mehr lesen. Liegt ihr Zeitpunkt nicht mehr im Fenster, gehen die Daten verloren, die nur sie aufbewahrt.",

  restore: "Wiederherstellen",
  undoRestore: "Wiederherstellung zurücknehmen",
  scope: "Umfang",
  wholeBucket: "Der ganze Bucket",
  allUnder: (prefix) => `Alle Pfade, die mit „${prefix}“ beginnen`,
  prefix: "Pfad beginnt mit",
  prefixHint: "Für den ganzen Bucket leer lassen.",
  newBucket: "In einen neuen Bucket",
  newBucketHint: "Leer lassen, um am ursprünglichen Ort wiederherzustellen.",
  plan: "Plan",
  nothingToRestore: "Für diesen Zeitpunkt gibt es nichts wiederherzustellen.",
  undeletes: "Der Bucket kommt mit seinen Einstellungen und Links zurück.",
  planned: {
    missing: (n) => `${plural(n, "gelöschte Datei kommt", "gelöschte Dateien kommen")} zurück.`,
    changed: (n) => `${plural(n, "Datei erhält", "Dateien erhalten")} den früheren Inhalt.`,
    added: (n) => `${plural(n, "neuere Datei wird", "neuere Dateien werden")} gelöscht.`,
    missingVersions: (n) => `${plural(n, "ältere Version kommt", "ältere Versionen kommen")} zurück.`,
    altered: (n) =>
      `${plural(n, "Version behält", "Versionen behalten")} spätere Änderungen an Tags, Rechten, Metadaten oder Sperren.`,
    copied: (n) => `${plural(n, "Datei wird", "Dateien werden")} kopiert.`,
  },
  plannedBytes: (size) => `Das stellt ${size} wieder her.`,
  undoable: "Innerhalb des Fensters können Sie es zurücknehmen.",
  disabledRules: (rules) =>
    `Diese Lebenszyklusregeln werden zuerst deaktiviert, weil sie die Dateien erneut löschen könnten: ${rules}.`,
  changedSettings: (settings) =>
    `Diese Einstellungen wurden nach dem Zeitpunkt geändert und bleiben, wie sie jetzt sind. Prüfen Sie sie: ${settings}.`,
  changedBeforeDeletion: (settings) =>
    `Diese Einstellungen wurden kurz vor dem Löschen geändert und kommen mit diesen Änderungen zurück. Prüfen Sie sie: ${settings}.`,
  linksReturn:
    "Links, die weder abgelaufen noch widerrufen sind, funktionieren wieder. Widerrufen Sie unerwünschte im Reiter Links.",
  removesLaterVersions:
    "Spätere Uploads werden abgebrochen, und spätere Versionen werden entfernt, sobald ihre Sperren enden.",
  blocksPublicAccess:
    "Der öffentliche Zugriff wird gesperrt, weil eine dieser Änderungen den Bucket öffentlich gemacht haben könnte.",
  blockedPublicAccess:
    "Der öffentliche Zugriff wurde gesperrt. Prüfen Sie Richtlinie und ACL des Buckets, bevor Sie ihn wieder erlauben.",
  keepPublic: "Den Bucket wieder öffentlich machen",
  newDates: "Den Dateien ein neues Datum geben",
  newDatesHint:
    "Nur für Programme, die den Bucket anhand des Datums spiegeln. Andere brauchen womöglich das frühere Datum.",
  unread: "Als verloren bekannte Dateien wurden ausgelassen. Die übrigen wurden nicht durch Lesen geprüft.",
  lastRestore: "Letzte Wiederherstellung",
  started: "Begonnen",
  running: "Läuft",
  waiting: "Wartet",
  done: "Wiederhergestellt",
  partlyDone: "Unvollständig",
  stopped: "Angehalten",
  failed: "Fehlgeschlagen",
  stop: "Anhalten",
  changesMade: (n, size) => `${plural(n, "Änderung", "Änderungen")}, ${size}`,
  failedKeys: (n) => `${plural(n, "Änderung war", "Änderungen waren")} nicht möglich.`,
  overtakenKeys: (n) =>
    `${plural(n, "Datei wurde", "Dateien wurden")} inzwischen geschrieben und daher nicht wiederhergestellt.`,
  runsOnServer: "Sie läuft auf dem Server; Sie können diese Seite verlassen.",
  unfinished: "Die bisherigen Änderungen bleiben; der Rest wurde nicht wiederhergestellt.",

  choose: {
    restore: "Bucket zum Wiederherstellen wählen",
    undelete: "Gelöschten Bucket wählen",
    window: "Bucket für das Wiederherstellungsfenster wählen",
  },
  noDeletedBuckets: "Kein Wiederherstellungsfenster bewahrt einen gelöschten Bucket auf.",
  deletedBuckets: "Gelöschte Buckets",
  deletedBucketsText:
    "Ihre Wiederherstellungsfenster bewahren sie noch auf. Öffnen Sie einen, um ihn anzusehen oder zurückzuholen.",
  deleted: "Gelöscht",
  wasDeleted: (time) => `Dieser Bucket wurde am ${time} gelöscht.`,
  keptUntil: (time) => `Er wird etwa bis ${time} aufbewahrt.`,
  undelete: "Bucket zurückholen",
  undeleteText: (name) =>
    `Das holt ${name} mit den Einstellungen und Dateien zurück, die er direkt vor dem Löschen hatte. Gingen Dateien schon früher verloren, stellen Sie stattdessen einen Zeitpunkt aus der Zeitleiste wieder her.`,
  purge: "Vorzeitig leeren",
  purgeText:
    "Versionen, die vor Ihrem Antrag gelöscht oder überschrieben wurden, gehen endgültig verloren. Aktuelle Dateien bleiben. Dafür ist eine Freigabe nötig, und Freigaben müssen schon so lange eingeschaltet sein, wie das Fenster dauert.",
  purged: (time: string) => `Die bis ${time} entfernten Versionen werden endgültig gelöscht.`,
};
