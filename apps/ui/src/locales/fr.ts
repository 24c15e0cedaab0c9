import type { UiMessages } from "../messages.ts";

export const ui: UiMessages = {
  back: "Retour",
  close: "Fermer",
  copy: "Copier",
  copied: "Copié",
  notShared: "Partage impossible. Copiez plutôt le contenu.",
  notCopied: "Copie impossible. Sélectionnez le texte et copiez-le manuellement.",
  share: "Partager",
  qrCode: "QR code",
  pressAgain: "Appuyez de nouveau pour confirmer",
  holdHint: "Appuyez longuement pour confirmer",
  loading: "Chargement",
  verified: "Vérifié",
  navigation: "Menu principal",
  optional: "facultatif",
  invalidDate: "Cette date est incomplète ou n’existe pas",
  step: (number, total, name) => `Étape ${number} sur ${total} : ${name}`,
  showAll: "Tout afficher",
  showLess: "Réduire",
  language: "Langue",
  languageFailed: "Impossible de télécharger cette langue. Vérifiez votre connexion et réessayez.",
};
