import type { en } from "./en";

export const de: typeof en = {
  destinations: "Alarmmeldungen",
  destinationsText: "Diese Ziele erhalten eine Nachricht, wenn ein Alarm beginnt und wenn er endet.",
  noDestinations: "Es ist kein Ziel eingerichtet, daher erfährt niemand von einem Alarm.",
  sendTest: "Testnachricht senden",
  testSent: "Die Testnachricht wurde gesendet.",
  destination: "Ziel",
  node: "Knoten",
  lastSent: "Letzte Nachricht",
  failure: "Fehler",
  levels: "Log-Level",
  levelsText: "Änderungen gelten für begrenzte Zeit, danach gilt wieder das konfigurierte Level.",
  noLevels: "Keine geänderten Level",
  noLevelsText: "Alle Knoten protokollieren mit ihrem konfigurierten Level.",
  changeLevel: "Level ändern",
  change: "Ändern",
  resetLevels: "Alle zurücksetzen",
  levelsReset: "Die konfigurierten Level gelten wieder.",
  notOnAll: (nodes: string) =>
    `Diese Knoten haben die Änderung nicht bestätigt: ${nodes}. Wiederholen Sie sie, sobald sie antworten.`,
  logger: "Logger",
  level: "Level",
  until: "Bis",
  allNodes: "Alle Knoten",
  duration: "Dauer",
  prometheus: "Prometheus und Grafana",
  prometheusText:
    "Führen Sie diesen Befehl auf einem Host aus. Er schreibt eine Scrape-Konfiguration mit einem Token, das nur Metriken lesen kann, die Alarmregeln und ein Dashboard.",
  bundle: "Support-Paket",
  bundleText:
    "Eine ZIP-Datei mit dem Zustand des Clusters und den Einstellungen, Logs, Threads und Metriken seiner Knoten. Sie enthält keine Geheimnisse, aber ihre Logs können Konten, Buckets und Objekte nennen.",
  download: "Herunterladen",
};
