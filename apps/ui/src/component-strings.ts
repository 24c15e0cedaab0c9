import { defineWords } from "./words.ts";

/** The built-in strings of the components. */
export const own = defineWords({
  en: {
    back: "Back",
    close: "Close",
    copy: "Copy",
    copied: "Copied",
    notCopied: "Not copied: select the text and copy it yourself",
    share: "Share",
    qrCode: "QR code",
    pressAgain: "Press again to confirm",
    loading: "Loading",
    verified: "Verified",
    places: "Places",
    optional: "optional",
    step: (number: number, all: number) => `Step ${number} of ${all}`,
    showAll: "Show all",
    showLess: "Show less",
  },
  de: {
    back: "Zurück",
    close: "Schließen",
    copy: "Kopieren",
    copied: "Kopiert",
    notCopied: "Nicht kopiert: Markiere den Text und kopiere ihn selbst",
    share: "Teilen",
    qrCode: "QR-Code",
    pressAgain: "Zum Bestätigen noch einmal drücken",
    loading: "Wird geladen",
    verified: "Geprüft",
    places: "Bereiche",
    optional: "optional",
    step: (number, all) => `Schritt ${number} von ${all}`,
    showAll: "Alles zeigen",
    showLess: "Weniger zeigen",
  },
});
