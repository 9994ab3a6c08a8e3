import type { en } from "./en";

export const de: typeof en = {
  branding: "Erscheinungsbild",
  purpose:
    "Die Kopfzeile, die Anmeldeseite und die Seiten von Links zeigen diesen Namen, dieses Logo und diese Farbe, sofern ein Mandant keine eigenen hat. Geben Sie jedem Cluster einen eigenen Namen, etwa „Coffer Frankfurt“.",
  purposeOfTenant:
    "Die Personen des Mandanten sehen diesen Namen, dieses Logo und diese Farbe. Auch die Empfänger seiner Links und die Besucher seiner Hostnamen sehen sie.",
  hosts: "Hostnamen",
  editHosts: "Hostnamen bearbeiten",
  hostsHint:
    "Trennen Sie die Namen durch Kommas. Geben Sie dem Mandanten nur Namen, die ihm gehören, und nie Ihre eigenen.",
  noHosts: "Keine. Der Anbieter weist sie zu.",
  editBranding: "Erscheinungsbild bearbeiten",
  productName: "Produktname",
  accent: "Akzentfarbe",
  accentHint: "Sehr helle und sehr dunkle Farben werden angepasst, damit Text lesbar bleibt.",
  accentFormat: "Geben Sie die Farbe in der Form #0b7285 an.",
  pickColor: "Farbe auswählen",
  logo: "Logo",
  logoHint: (size) => `PNG, JPEG, WebP oder SVG, bis ${size}. Es ist auch das Symbol des Browser-Tabs.`,
  logoTooLarge: "Diese Datei ist zu groß.",
  chooseFile: "Datei auswählen",
  preview: "Vorschau",
  reset: "Standard wiederherstellen",
  wasReset: "Der Standard wurde wiederhergestellt.",
};
