import type { Catalog } from "../catalog.ts";

export const accounts: Pick<Catalog, "settings/accounts"> = {
  "settings/accounts": {
    title: "Comptes et sauvegarde",
    continue: "Continuer",
    phraseVerified: (date) => `Phrase de récupération vérifiée le ${date}`,
    phraseDue: (date) => `Vérifiez de nouveau votre phrase de récupération. Dernière vérification le ${date}`,
    phraseUnverified: "Phrase de récupération non vérifiée",
    viewOnly: "Compte en lecture seule. Sa clé de dépense se trouve sur un autre appareil",
    addAccount: "Ajouter un compte",
    notFound: "Compte introuvable",
    notFoundText: "Ce compte a peut-être été retiré.",
    allAccounts: "Voir tous les comptes",

    backup: "Fichier de sauvegarde",
    backupText:
      "Une sauvegarde contient tous vos comptes, ainsi que les données qu’une phrase de récupération ne permet pas de restaurer : contacts, notes, rappels de cadeaux et réglages. Elle est chiffrée avec votre mot de passe actuel.",

    wallet: "Ce portefeuille",
    changePassword: "Modifier le mot de passe",
    changePasswordDetail: "Il sert à déverrouiller le portefeuille dans ce navigateur",
    currentPassword: "Saisissez votre mot de passe actuel.",
    newPassword: "Nouveau mot de passe",
    passwordChanged: "Mot de passe modifié",
    passwordChangedText:
      "Les fichiers de sauvegarde existants utilisent toujours votre ancien mot de passe. Si vous utilisiez une clé d’accès, configurez-la de nouveau dans « Sécurité ».",

    erase: "Effacer le portefeuille",
    eraseDetail: "Supprimer toutes les données du portefeuille de ce navigateur",
    eraseText:
      "Tous les comptes, contacts, notes et réglages seront supprimés de ce navigateur, à l’exception de la langue et du thème. Vos fonds restent sur le réseau, et vous aurez besoin de vos phrases de récupération ou d’une sauvegarde pour y accéder.",
    eraseWarningTitle: "Vous risquez de perdre vos fonds",
    eraseWarning: (accounts) =>
      `Vous n’avez pas vérifié la phrase de récupération pour ${accounts}. Sans cette phrase ni sauvegarde, ces fonds seront définitivement perdus.`,
    eraseAcknowledge: (accounts) =>
      `Je peux restaurer ${accounts} autrement, ou il n’y a pas de fonds à perdre`,
    holdToErase: "Maintenir pour tout effacer",

    name: "Nom du compte",
    nameHint: "Ce nom n’est visible que par vous.",
    nameRequired: "Donnez un nom à ce compte.",
    phrase: "Phrase de récupération",
    viewPhrase: "Voir la phrase de récupération",
    viewPhraseDetail: "Mot de passe requis",
    verifyPhrase: "Vérifier la phrase de récupération",
    accountLabel: (name) => `Compte : ${name}`,

    remove: "Retirer le compte",
    removeText:
      "Le compte et ses données seront supprimés de ce navigateur. Ses fonds restent sur le réseau, et vous pouvez le restaurer avec sa phrase de récupération.",
    removeViewOnlyText: "Le compte sera retiré de ce navigateur. L’appareil de signature n’est pas affecté.",
    openPayments: "Les paiements en cours peuvent encore être confirmés",
    openPaymentsText:
      "Retirer ce compte n’annule pas ses paiements. Vérifiez leur état avant de le retirer pour ne pas payer deux fois.",
    removePassword: "Saisissez votre mot de passe pour supprimer ce compte.",
    removeLastText: "C’est votre seul compte. Pour le retirer, effacez le portefeuille.",

    addText:
      "Chaque compte a sa propre adresse, son propre solde et sa propre phrase de récupération. Le registre n’établit aucun lien entre vos comptes.",
    addNameHint: "Par exemple, Épargne ou Loyer. Ce nom n’est visible que par vous.",
    createAccount: "Créer un compte",
    restoreAccount: "Restaurer un compte",
    importBackupName: (name) =>
      `Si la sauvegarde ajoute un seul compte, il s’appellera «\u00a0${name}\u00a0». Si elle en ajoute plusieurs, ils garderont leur nom.`,
    importBackupText:
      "Saisissez le mot de passe de cette sauvegarde. Les comptes et les données qui ne figurent pas encore dans ce portefeuille y seront ajoutés. Vos réglages ne changeront pas.",

    move: {
      title: "Transférer les fonds retrouvés",
      intro:
        "Transférez ces fonds vers l’adresse de ce compte pour qu’ils apparaissent sans recherche à chaque restauration. Vous ne payez que les frais de réseau.",
      several: (count) =>
        `Il faut ${count} paiements, chacun avec ses frais. Revenez sur cette page après chaque paiement.`,
      action: (amount) => `Transférer ${amount}`,
      hold: "Maintenir pour transférer",
      otherWallet:
        "Les fonds restent sur ce compte, mais un autre portefeuille utilisant la même phrase de récupération pourrait ne plus les afficher.",
      waiting: "En attente de la fin d’un paiement en cours",
      checking: "Vérification des fonds à transférer…",
      failed: "Impossible de vérifier les fonds à transférer. Réessayez plus tard.",
      done: "Si vous restaurez ce compte, son solde disponible apparaîtra sans recherche.",
      dust: "Les fonds retrouvés restants ne couvrent pas les frais de transfert.",
    },
    subaddressSearch: {
      offer:
        "Ce compte a reçu des fonds à une adresse créée par un autre portefeuille. La recherche peut prendre quelques minutes.",
      start: "Rechercher les adresses",
      stop: "Arrêter la recherche",
      complete: "Recherche d’adresses terminée",
      incomplete:
        "La recherche est terminée et votre solde inclut les fonds trouvés. Au moins une adresse reste inconnue. Si un autre portefeuille affiche davantage de fonds, utilisez-le pour les envoyer à ce portefeuille. Si ce compte a reçu des paiements de factures, récupérez-les avec le service de portefeuille.",
    },
    scan: {
      title: "Recherche de fonds",
      detail: "Retrouver les fonds reçus dans un autre portefeuille",
      offerTitle: "Vous avez utilisé cette phrase de récupération dans un autre portefeuille ?",
      offerText:
        "Les fonds reçus dans le portefeuille de bureau ou via un autre fournisseur Fog peuvent ne pas apparaître tant que vous n’avez pas lancé de recherche de fonds.",
      providerTitle: "Votre fournisseur Fog a changé",
      providerText:
        "Les fonds envoyés à votre ancienne adresse peuvent ne pas apparaître tant que vous n’avez pas lancé de recherche de fonds.",
      missingTitle: "Votre solde est peut-être incomplet",
      missingText:
        "Votre fournisseur Fog n’a pas transmis un de vos paiements. Analysez tous les blocs pour le retrouver.",
      offerAction: "Rechercher des fonds",
      dismiss: "Ignorer",
      view: "Voir la recherche",
      intro:
        "Les paiements envoyés à l’adresse de ce portefeuille apparaissent automatiquement. La recherche de fonds parcourt le registre pour retrouver les fonds reçus dans d’autres portefeuilles avec la même phrase de récupération. Elle peut aussi corriger un solde erroné.",
      cost: "La recherche peut être longue et consommer beaucoup de données : privilégiez le Wi-Fi.",
      privacy: "Qui peut voir cette recherche",
      server: "Serveur",
      pausing:
        "Vous pouvez utiliser le portefeuille pendant la recherche. Si vous le verrouillez, elle s’arrête, et la suivante reprendra au même point.",
      start: "Lancer la recherche",
      starting: "Lancement de la recherche…",
      progress: (blocks, total) => `Blocs analysés : ${blocks} sur ${total}`,
      running: "Recherche de fonds en cours",
      paused: "Recherche de fonds suspendue",
      pause: "Suspendre",
      resume: "Reprendre",
      failed: "Recherche de fonds interrompue",
      failedText:
        "Reprenez la recherche lorsque le réseau sera accessible. Elle continuera là où elle s’est arrêtée.",
      complete: "Recherche de fonds terminée",
      completeText: (blocks) =>
        `Blocs analysés : ${blocks}. Les éventuels fonds trouvés figurent désormais dans votre solde. Relancez la recherche si vous en recevez d’autres à une ancienne adresse.`,
      scanAgain: "Analyser les nouveaux blocs",
      repair: "Corriger un solde erroné",
      notNeeded: "Aucune recherche nécessaire",
      notNeededText: "Ce compte recherche déjà les paiements dans chaque bloc.",
    },
  },
};
