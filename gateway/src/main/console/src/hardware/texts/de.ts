import { count, plural } from "../../language/format";
import type { en } from "./en";

export const de: typeof en = {
  hardware: "Hardware",
  summary: (nodes, disks, used, total) =>
    `${count(nodes)} Knoten · ${plural(disks, "Platte", "Platten")} · ${used} von ${total} belegt`,
  disks: "Platten",
  nodes: "Knoten",
  node: "Knoten",
  thisServer: "Dieser Server",
  site: "Standort",
  rack: "Rack",
  noLocation: "(ohne)",
  formerDisk: (id) => `${id} (alt)`,
  diskTitle: (name) => `Platte ${name}`,
  diskOn: (disk, node) => `${disk} auf ${node}`,
  usedOf: (part, total) => `${part} von ${total}`,
  legend: "Platten nach Zustand",
  counted: (what, number) => `${what}: ${count(number)}`,
  noDisks: "Noch keine Platten",
  noDisksText: "Fügen Sie einen Dataserver mit Platten hinzu, damit der Cluster Objekte speichern kann.",
  noNodes: "Keine Knoten",
  state: "Zustand",
  reason: "Grund",
  role: "Rolle",
  location: "Ort",
  address: "Adresse",
  used: "Belegt",
  free: "Frei",
  volumes: "Volumes",
  volumeMembers: "Volume-Mitglieder",
  id: "ID",
  gone: "Nicht Teil des Clusters",
  goneText: "Diese Platte oder dieser Knoten wurde ersetzt oder entfernt, oder die Adresse ist falsch.",
  conditions: {
    healthy: "In Ordnung",
    rebuilding: "Wird aufgebaut",
    draining: "Wird geleert",
    nearlyFull: "Fast voll",
    full: "Voll",
    readOnly: "Nur lesbar",
    placeholder: "Platzhalter",
    unreachable: "Nicht erreichbar",
    down: "Ausgefallen",
    failed: "Defekt",
    lost: "Verloren",
    replaced: "Aufgegeben",
  },
  advice: {
    healthy: "",
    rebuilding: "Die Platte erhält die Daten, die ihr fehlen. Sie müssen nichts tun.",
    draining: "Ihr Knoten wird geleert, daher wandern ihre Daten auf andere Knoten.",
    nearlyFull:
      "Weniger als ein Zehntel ist frei. Fügen Sie Platten hinzu oder löschen Sie Objekte, bevor sie voll ist.",
    full: "Die Platte nimmt nichts mehr an, bleibt aber lesbar. Löschen Sie Objekte, oder fügen Sie so viele Platten hinzu, wie das Schutzschema Teile hat.",
    readOnly:
      "Die Platte nimmt nichts an, bleibt aber lesbar. Prüfen Sie das Kernel-Protokoll ihres Hosts, und hängen Sie sie wieder beschreibbar ein.",
    placeholder:
      "Dieser Eintrag verhindert, dass ein leerer Einhängepunkt zur Platte wird. Ersetzen Sie ihn, um dort eine neue Platte zu nutzen, oder entfernen Sie ihn.",
    unreachable:
      "Ihr Knoten antwortet nicht. Starten Sie den Knoten. Ist dies seine einzige Platte und ist sie defekt, ersetzen Sie sie.",
    down: "Starten Sie den Knoten wieder. Bleibt er aus, werden seine Daten auf anderen Knoten aufgebaut, standardmäßig nach fünf Minuten.",
    failed:
      "Ist die Platte nur ausgehängt, hängen Sie sie wieder ein; sie holt dann auf. Ist sie kaputt, ersetzen Sie sie.",
    lost: "Seine Daten werden auf anderen Knoten aufgebaut, soweit Platz ist. Starten Sie ihn wieder, oder fügen Sie einen Dataserver hinzu und entfernen Sie diesen, sobald er leer ist.",
    replaced:
      "Dieser Eintrag verschwindet, sobald kein Volume ihn mehr braucht. Erscheint die neue Platte nicht binnen einer Minute, starten Sie ihren Server neu.",
  },
  attention: "Braucht Aufmerksamkeit",
  whatToDo: "Was ist zu tun?",
  andMore: (more) => `${count(more)} weitere sind unten markiert.`,

  redundancy: "Redundanz",
  redundancyComplete: "Redundanz ist vollständig",
  redundancyBack: "Redundanz ist wiederhergestellt",
  redundancyReduced: "Redundanz ist verringert",
  writesAtRisk: "Schreiben kann fehlschlagen",
  dataUnavailable: "Manche Daten sind nicht verfügbar",
  spare: (disks) => `Jedes Volume verträgt den Ausfall von ${plural(disks, "weiteren Platte", "weiteren Platten")}.`,
  noSpare: "Manche Daten haben keine weitere Kopie und können beim nächsten Plattenausfall verloren gehen.",
  unreadable: (volumes) =>
    `Nicht vollständig lesbare Volumes: ${count(volumes)}. Bringen Sie die fehlenden Platten zurück, wenn möglich.`,
  metadataLackCopy: "Die Volumes sind vollständig, aber eine Kopie der Metadaten fehlt oder holt auf.",
  crowded: (volumes) =>
    `Volumes mit zu vielen Mitgliedern in einem Host, Rack oder Standort: ${count(volumes)}. Sie überstehen dessen Verlust möglicherweise nicht.`,
  repair: "Reparatur",
  volumesComplete: (whole, all) => `${count(whole)} von ${count(all)} Volumes sind vollständig`,
  leftToRebuild: "Noch aufzubauen",
  left: (size, atLeast, rate) => `${atLeast ? "Mindestens" : "Etwa"} ${size}, mit ${rate}/s`,
  damagedChunks: "Beschädigte Chunks",
  standIns: "Wartet auf Erasure Coding",
  expectedEnd: "Erwartetes Ende",
  endsIn: (time, at) => `Noch ${time} (${at})`,
  endUnknown: "Noch unbekannt",
  endBlocked: "Unbekannt, solange die Reparatur blockiert ist",
  repairBlocked: "Die Reparatur ist blockiert",

  dataSafe: "Keine Daten sind verloren",
  dataRebuilt: "Die anderen Platten genügen, um alles hier Gespeicherte zu liefern und wieder aufzubauen.",
  dataElsewhere: "Kein Volume hat hier noch Daten.",
  dataAtStake: "Dies kann die letzte Kopie mancher Daten sein",
  dataAtStakeText:
    "Manche Volumes sind von den anderen Platten nicht vollständig lesbar. Bringen Sie die fehlenden Platten zurück, wenn möglich. Sonst können Objekte endgültig verloren sein; „coffer admin verify“ listet sie auf.",
  withSystemd: "Der Befehl mit systemd",
  replace: "Ersetzen",
  replaceEffect: "Setzt eine neue, leere Platte an diesen Pfad und baut die Daten wieder auf.",
  replaceTitle: (name) => `${name} ersetzen`,
  stopServer:
    "Stoppen Sie den Server. Speicher und Konsole sind bis zum Start nicht verfügbar, aber Sie können diese Seite offen lassen.",
  stopNode: (name, location) => `Stoppen Sie ${name} in ${location}. Lassen Sie solange alle anderen Knoten laufen.`,
  mountNew: (path) =>
    `Hängen Sie die neue, leere Platte unter ${path} ein, und machen Sie sie für den Server beschreibbar.`,
  startAgain: "Starten Sie den Server wieder.",
  declareStep:
    "Geben Sie die alte Platte mit der Schaltfläche unten auf. Bis dahin wird an ihrem Pfad nichts geschrieben, weil eine neue Platte wie ein fehlender Mount aussieht.",
  declareLost: "Alte Platte aufgeben",
  replacedNotice: "Die alte Platte wurde aufgegeben. Die neue erscheint binnen Sekunden, wenn ihr Server läuft.",
  replacedStartNotice: (name) => `Die alte Platte wurde aufgegeben. Starten Sie jetzt ${name}.`,
  adopt: "Übernehmen",
  adoptEffect: "Gibt eine intakte Platte mit ihren Daten einem anderen Dataserver.",
  adoptTitle: (name) => `${name} in einen anderen Knoten umziehen`,
  adoptText:
    "Hängen Sie die Platte zuerst am anderen Host ein, tragen Sie ihren Pfad in „disks“ ein und starten Sie jenen Dataserver neu. Die Platte behält ihre Daten; nur Verpasstes wird kopiert.",
  adoptNode: "Der Dataserver, der sie jetzt hat",
  removeTitle: (name) => `${name} entfernen`,
  removeDiskEffect: "Vergisst die Platte ohne Ersatz.",
  removeDiskLater: "Die Platte lässt sich ohne Ersatz entfernen, sobald ihre Daten anderswo aufgebaut sind.",
  removeDiskText:
    "Kein Volume nutzt diese Platte, es gehen also keine Daten verloren. Entfernen Sie zuerst ihren Pfad aus der Konfiguration, sonst wird ein leeres Verzeichnis dort zur neuen Platte.",
  showSteps: "Schritte zeigen",
  retireEffect: "Eine funktionierende Platte wird auf ihrem Host außer Betrieb genommen.",
  retireTitle: (path) => `${path} außer Betrieb nehmen`,
  retireWarning:
    "Die Redundanz ist verringert, bis der Inhalt der Platte neu aufgebaut ist, und Daten mit nur einer Kopie gehen verloren.",
  retireCheck:
    "Prüfen Sie, dass die Redundanz vollständig ist und die anderen Platten nach Platz und Zahl für die Schutzrichtlinien genügen.",
  retireUnlist: (setting) =>
    `Entfernen Sie ihren Pfad aus „${setting}“, und starten Sie den Prozess neu. Die Platte gilt dann als defekt, und die Reparatur beginnt.`,
  retireFinish:
    "Ist die Redundanz wiederhergestellt, öffnen Sie die Platte hier und wählen Sie „Entfernen“. Bewahren Sie die Platte bis dahin auf.",
  addDisk: "Platte hinzufügen",
  addDiskText:
    "Eine Platte wird auf ihrem Host hinzugefügt. Soll sie eine defekte ersetzen, öffnen Sie diese und wählen Sie „Ersetzen“.",
  mountEmpty:
    "Hängen Sie ein leeres Dateisystem über /etc/fstab ein, und machen Sie es für den Benutzer „coffer“ beschreibbar. Außerhalb von /disks braucht die systemd-Unit den Pfad in ReadWritePaths.",
  listDirectory:
    "Tragen Sie den Pfad in der Konfiguration unter „directories“ oder bei den Argumenten von „coffer server“ ein.",
  listDisk: "Tragen Sie den Pfad in der Konfiguration des Dataservers unter „disks“ ein.",
  restartServer: "Starten Sie den Server neu. Der Speicher ist einige Sekunden nicht verfügbar.",
  restartNode: "Starten Sie den Dataserver neu, solange die Redundanz vollständig ist, und immer nur einen.",
  diskAppears:
    "Die Platte erscheint auf dieser Seite und erhält neue Volumes. Vorhandene Daten werden nicht nach freiem Platz umverteilt.",

  startNode: "Starten Sie den Knoten wieder, oder fügen Sie einen anderen hinzu und entfernen Sie diesen.",
  drain: "Leeren",
  drainEffect:
    "Verschiebt seine Daten auf andere Knoten und gibt ihm keine neuen. Die anderen müssen für die Schutzrichtlinien genügen.",
  drainMetaserverEffect: "Metadatengruppen nehmen einen Metaserver nicht auf, solange er geleert wird.",
  drained: (name) => `${name} wird geleert.`,
  drainProgress: (members) =>
    members
      ? `Noch zu verschiebende Volume-Mitglieder: ${count(members)}. Sie warten, wenn kein anderer Knoten sie aufnehmen kann.`
      : "Der Knoten ist leer und kann entfernt werden.",
  undrain: "Leeren beenden",
  undrained: (name) => `${name} ist wieder in Betrieb.`,
  markLost: "Als verloren markieren",
  markLostEffect: "Beginnt den Wiederaufbau sofort, statt auf den Knoten zu warten.",
  markLostTitle: (name) => `${name} als verloren markieren`,
  markLostText:
    "Seine Daten werden jetzt auf den anderen Knoten aufgebaut, was deren Platten und das Netz belastet. Nichts wird gelöscht, und der Knoten kehrt zurück, wenn er wieder antwortet.",
  joinGroups: "In Gruppen aufnehmen",
  joinGroupsEffect: "Gibt ihm eine Kopie aller Metadaten und eine Stimme in jeder Gruppe.",
  joinedGroups: (name) => `${name} tritt allen Gruppen bei.`,
  leaveGroups: "Aus Gruppen nehmen",
  leaveGroupsTitle: (name) => `${name} aus den Metadatengruppen nehmen`,
  leaveGroupsEffect:
    "Die Metadaten verlieren diese Kopie und vertragen womöglich weniger Ausfälle. Fügen Sie zuerst einen anderen Metaserver hinzu.",
  removeNodeEffect: "Entfernt den Knoten endgültig aus dem Cluster.",
  removeDataserverLater: "Der Knoten lässt sich entfernen, sobald er vollständig geleert ist.",
  removeMetaserverLater: "Der Knoten lässt sich entfernen, sobald er in keiner Metadatengruppe mehr ist.",
  removeNodeText:
    "Der Knoten hält keine Daten, es gehen also keine verloren. Sein Prozess endet, und sein Host kann nur als neuer Knoten zurückkehren. Das lässt sich nicht rückgängig machen.",
  removeGatewayText:
    "Nehmen Sie ihn zuerst aus dem Load Balancer. Liefert er diese Konsole aus, machen Sie an einem anderen Gateway weiter.",

  addNode: "Knoten hinzufügen",
  nameTaken: "Ein anderer Knoten hat diesen Namen.",
  locationHint: "Standort, Rack und Host. Knoten auf derselben Hardware brauchen denselben Ort.",
  hostName: "Hostname",
  hostNameHint: "Die anderen Knoten erreichen ihn unter diesem Namen oder dieser IP-Adresse.",
  disksHint: "Die Einhängepunkte seiner leeren Platten, durch Kommas getrennt.",
  createToken: "Beitrittstoken anlegen",
  startTitle: (name) => `${name} starten`,
  installStep:
    "Installieren Sie das Release-Archiv und seine systemd-Units auf dem Host, und öffnen Sie dort eine Shell als root.",
  tokenStep: (expires) =>
    `Führen Sie diese Zeile aus, fügen Sie das Token ein und drücken Sie die Eingabetaste. Das Token wird nur jetzt gezeigt und lässt bis ${expires} einen Knoten ein.`,
  startStep: "Konfigurieren und starten Sie den Knoten.",
  token: "Beitrittstoken",
  waitingForNode: "Warten auf den Knoten",
  joined: "Der Knoten ist beigetreten",
  tokenExpired: "Das Token ist abgelaufen",
  tokens: "Offene Beitrittstokens",
  noTokens: "Kein Token ist offen",
  noTokensText: "Ein Beitrittstoken lässt einen neuen Knoten ein. Es steht hier, bis es benutzt wird oder abläuft.",
  expires: "Läuft ab",
  withdraw: "Zurückziehen",
  withdrawTitle: (id) => `Token ${id} zurückziehen`,
  withdrawText: "Kein Knoten kann damit mehr beitreten. Bereits beigetretene Knoten sind nicht betroffen.",

  groups: "Metadatengruppen",
  groupsText:
    "Jede Gruppe hält einen Teil der Metadaten auf mehreren Metaservern und arbeitet, solange deren Mehrheit läuft. Öffnen Sie einen Metaserver, um seine Mitgliedschaft zu ändern.",
  noGroups: "Keine Metadatengruppen",
  noGroupsText: "Ein einzelner Server hält in jedem seiner Verzeichnisse eine Kopie der Metadaten.",
  group: "Gruppe",
  systemGroup: "System",
  bucketGroup: (id) => `Buckets ${id}`,
  members: "Mitglieder",
  preferredLeader: "Bevorzugter Leader",
  catchingUp: "Holt auf",
  noMajority: "Keine Mehrheit",
  tolerates: (failures) =>
    failures ? `Verträgt ${plural(failures, "Ausfall", "Ausfälle")}` : "Verträgt keinen Ausfall",
};
