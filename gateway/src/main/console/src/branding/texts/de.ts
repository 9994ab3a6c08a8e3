import type { en } from "./en";

export const de: typeof en = {
  branding: "Erscheinungsbild",
  purpose: "Alle sehen diesen Namen, dieses Logo und diese Farbe in der Konsole, auch vor der Anmeldung.",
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
