import type { UiMessages } from "../messages.ts";

export const ui: UiMessages = {
  back: "Zurück",
  close: "Schließen",
  copy: "Kopieren",
  copied: "Kopiert",
  notShared: "Teilen fehlgeschlagen. Kopiere den Inhalt stattdessen.",
  notCopied: "Kopieren fehlgeschlagen. Markiere den Text und kopiere ihn manuell.",
  share: "Teilen",
  qrCode: "QR-Code",
  pressAgain: "Zum Bestätigen erneut drücken",
  holdHint: "Zum Bestätigen gedrückt halten",
  loading: "Wird geladen",
  verified: "Verifiziert",
  navigation: "Hauptmenü",
  optional: "optional",
  invalidDate: "Dieses Datum ist unvollständig oder existiert nicht",
  step: (number, total, name) => `Schritt ${number} von ${total}: ${name}`,
  showAll: "Alles anzeigen",
  showLess: "Weniger anzeigen",
  language: "Sprache",
  languageFailed: "Die Sprache konnte nicht geladen werden. Prüfe deine Verbindung und versuche es erneut.",
};
