import { number } from "@mobilecoin-ts/ui/format";
import type { Catalog } from "../catalog.ts";

/** Prefixes a name with "de", elided before a vowel: "de Bruno", "d’Alice". */
const de = (name: string) => (/^[aeiouæœ]/i.test(name.normalize("NFD")) ? `d’${name}` : `de ${name}`);

/** Formats a count of transactions. In French, 0 takes the singular. */
const transactions = (count: number) => `${number(count)} ${count < 2 ? "transaction" : "transactions"}`;

export const home: Pick<
  Catalog,
  | "activity"
  | "contacts"
  | "home"
  | "home/history"
  | "masking"
  | "notifications"
  | "privacy"
  | "receive"
  | "settings/devices"
  | "settings/privacy"
  | "sharing"
  | "sync"
> = {
  activity: {
    unknownDate: "Date inconnue",
    verifiedSender: "Expéditeur vérifié",
    historyFailed: "Impossible de charger tout votre historique. Le portefeuille continuera de réessayer.",
    pending: "En attente",
    sentTo: (name) => `Envoyé à ${name}`,
    burned: "Fonds détruits",
    recipientAndOthers: (name, count) => `${name} et ${count} ${count < 2 ? "autre" : "autres"}`,
    transferTo: (name) => `Virement vers ${name}`,
    transferFrom: (name) => `Virement depuis ${name}`,
    alreadyDeducted: "Déjà débité",
    totals: { received: "Total reçu", sent: "Total envoyé", fees: "Total des frais" },
    categories: {
      selfTransfer: "Envoyé à vous-même",
      incomplete: "Variation du solde",
      received: "Reçu",
      sent: "Envoyé",
      merged: "Fonds regroupés",
      giftCreated: "Cadeau créé",
      giftClaimed: "Cadeau récupéré",
      giftCanceled: "Cadeau annulé",
      giftReceived: "Cadeau reçu",
      swapped: "Échange",
      paymentCanceled: "Paiement annulé",
      offerCanceled: "Offre d’échange annulée",
      fee: "Frais de réseau",
    },
  },
  contacts: {
    title: "Contacts",
    add: "Ajouter un contact",
    addShort: "Ajouter",
    empty:
      "Aucun contact pour le moment. Enregistrez une adresse pour la retrouver par son nom et reconnaître les paiements qui en proviennent.",
    search: "Rechercher un contact",
    noResults: "Aucun contact ne correspond à votre recherche.",
    lastReceived: (amount) => `Reçu : ${amount}`,
    lastSent: (amount) => `Envoyé : ${amount}`,
    noPayments: "Aucun paiement",

    contact: "Contact",
    notFound: "Ce contact n’existe pas. Il a peut-être été supprimé.",
    viewContacts: "Voir les contacts",
    send: "Envoyer",
    verified: "Adresse vérifiée",
    verifiedExplanation: (name) =>
      `Vous avez comparé vos numéros de sécurité avec ${name} et confirmé que cette adresse lui appartient.`,
    unverified: "Adresse non vérifiée",
    unverifiedExplanation:
      "Comparez vos numéros de sécurité pour vous assurer que cette adresse appartient bien à ce contact.",
    verify: "Vérifier l’adresse",
    verifyAgain: "Vérifier de nouveau",

    activity: "Historique",
    seeAll: "Tout voir",
    senderVerification: "Vérification des expéditeurs",
    senderVerificationExplanation: (name) =>
      `Un paiement peut contenir un mémo chiffré qui identifie l’adresse de l’expéditeur. Seul le titulaire de cette adresse peut le signer. ${name} n’apparaît comme expéditeur qu’une fois la signature vérifiée par cet appareil.`,
    address: "Adresse",
    note: "Note",
    noteHint: "Cette note n’est visible que par vous.",
    name: "Nom",
    edit: "Modifier le contact",
    save: "Enregistrer",
    cancel: "Annuler",
    delete: "Supprimer",
    deleteContact: "Supprimer le contact",
    deleteTitle: (name) => `Supprimer ${name} ?`,
    deleteExplanation:
      "Les paiements échangés avec ce contact et leurs notes restent dans votre historique, sans son nom. Vous pouvez ajouter de nouveau l’adresse à tout moment.",

    verifyTitle: (name) => `Vérifier l’adresse ${de(name)}`,
    verifyInstructions: (name) =>
      `Appelez ou rencontrez ${name}. Chacun de votre côté, ouvrez la fiche de l’autre dans ce portefeuille et sélectionnez « Vérifier l’adresse ». Lisez ensuite vos numéros de sécurité à voix haute.`,
    theirNumber: (name) => `Numéro de sécurité ${de(name)}`,
    yourNumber: "Votre numéro de sécurité",
    verifyWarning:
      "Assurez-vous de reconnaître sa voix. Quelqu’un d’autre pourrait utiliser son compte de messagerie.",
    match: "Ils sont identiques",
    mismatch: "Ils sont différents",
    mismatchTitle: "N’envoyez rien à cette adresse",
    mismatchExplanation: (name) =>
      `Ce n’est pas l’adresse utilisée par ${name}. Supprimez ce contact et redemandez l’adresse par un autre moyen.`,
    yourNumberFailed: "Impossible de charger votre numéro de sécurité. Fermez cette fenêtre et réessayez.",

    saveContact: "Enregistrer le contact",
    addressHint: "Collez une adresse ou un lien, scannez un QR code ou déposez son image ici.",
    addressOptionalHint:
      "Ajoutez l’adresse de ce contact pour vérifier qui a envoyé un paiement. Sans elle, le nom n’est qu’un libellé.",
    addressValid: "Adresse valide",
    addressMatches: "Cette adresse correspond à celle du paiement.",
    addressDiffers: "Cette adresse ne correspond pas à celle du paiement.",
    errors: {
      noCode: "Ce n’est pas une adresse MobileCoin. Copiez l’adresse ou le lien en entier et réessayez.",
      mistyped: "Cette adresse est incomplète ou contient une faute de frappe. Copiez-la de nouveau.",
      several:
        "Ce texte contient plusieurs adresses ou codes. Collez uniquement celui que vous voulez utiliser.",
      newer:
        "Ce code provient d’une application plus récente. Mettez à jour ce portefeuille ou demandez un autre code.",
      otherCurrency: "Cette adresse correspond à une autre cryptomonnaie.",
      phrase:
        "Ce texte ressemble à une phrase de récupération. Effacez ce champ et ne la communiquez jamais. Toute personne qui la connaît peut dépenser les fonds du compte.",
      noQrCode: "Aucun QR code n’a été détecté dans cette image.",
      gift: "Il s’agit d’un code cadeau, pas d’une adresse. Pour récupérer le cadeau, collez le code dans l’onglet Envoyer.",
      noName: "Saisissez un nom.",
      notSaved: "Impossible d’enregistrer vos modifications. Réessayez.",
    },
    duplicate: (name) => `Cette adresse est déjà enregistrée sous le nom « ${name} »`,
    viewContact: "Voir le contact",
    scan: "Scanner un QR code",
  },

  home: {
    title: "Accueil",
    send: "Envoyer",
    receive: "Recevoir",
    updatedJustNow: "Mis à jour à l’instant",
    updated: (when) => `Mis à jour ${when}`,
    updating: "Mise à jour…",
    notUpdated: "Dernier solde connu",
    asOfBlock: (block) => `Solde au bloc ${block}`,
    delayed: "Mises à jour retardées",
    delayedExplanation: (blocks) =>
      `Le serveur a ${blocks} ${blocks === "1" ? "bloc" : "blocs"} de retard sur le réseau. Des paiements récents peuvent donc manquer.`,
    offline: "Hors ligne",
    tryAgain: "Réessayer",
    unreachable: "Réseau inaccessible",
    unreachableAdvice:
      "Votre solde n’a pas encore été chargé, mais vos fonds ne sont pas affectés. Le portefeuille réessaiera automatiquement.",
    checkConnection: "Vérifiez votre connexion.",
    archivedPayments: "Paiements antérieurs à la resynchronisation",
    loading: "Chargement de votre solde. Cela prend quelques secondes la première fois.",
    available: (amount) => `Disponible pour l’envoi : ${amount}`,
    availableExplanation:
      "Le reste est réservé pour des paiements en attente ou des offres d’échange en cours.",
    unverified: (amount) =>
      `Vous avez aussi reçu ${amount}. Synchronisez le compte avec votre appareil de signature pour vérifier que ce montant n’a pas été dépensé.`,
    openSigning: "Ouvrir la signature hors ligne",
    otherTokens: "Autres jetons",
    hide: "Masquer les soldes",
    hiddenToast: "Les soldes seront masqués à chaque ouverture du portefeuille",
    undo: "Annuler",

    account: "Compte",
    accounts: "Comptes",
    addAccount: "Ajouter un compte",
    manageAccount: (name) => `Gérer « ${name} »`,
    switchFailed: "Impossible de changer de compte. Réessayez.",
    selected: "Sélectionné",
    notBackedUp: "Non sauvegardé",

    backupTitle: "Sauvegardez votre phrase de récupération",
    backupExplanation:
      "Vous en aurez besoin pour retrouver vos fonds si vous perdez cet appareil ou effacez les données de votre navigateur.",
    backUp: "Sauvegarder",

    otherDeviceTitle: "Activité sur un autre appareil",
    otherDeviceExplanation: (count) =>
      count < 2
        ? "Ce navigateur n’a aucune trace de l’envoi de cette transaction. C’est normal si vous utilisez aussi ce compte ailleurs."
        : `Ce navigateur n’a aucune trace de l’envoi de ces ${transactions(count)}. C’est normal si vous utilisez aussi ce compte ailleurs.`,
    otherDeviceMore: (count) => `${number(count)} de plus dans l’historique`,
    recognized: "C’était moi",
    notRecognized: "Ce n’était pas moi",
    secureTitle: "Transférez vos fonds vers un nouveau compte",
    secureExplanation:
      "Si vous n’êtes pas à l’origine de cette transaction, quelqu’un d’autre détient peut-être votre phrase de récupération ou vos clés et peut dépenser les fonds de ce compte. Changer de mot de passe ne l’en empêchera pas.",
    secureSteps: {
      create:
        "Créez un compte avec une nouvelle phrase de récupération. Utilisez un autre appareil si celui-ci ne vous semble pas sûr.",
      move: "Envoyez dès que possible la totalité du solde de chaque jeton vers le nouveau compte.",
      share: "N’utilisez plus l’adresse de ce compte et communiquez la nouvelle à vos contacts.",
    },

    faucetExplanation: "Les MOB de test sont gratuits et n’ont aucune valeur réelle.",
    faucetRequest: "Obtenir des MOB de test",
    faucetResults: {
      sent: "Vos MOB de test arrivent",
      unreachable: "Le distributeur de MOB de test est inaccessible. Vérifiez votre connexion et réessayez.",
      rateLimited: "Le distributeur de MOB de test a atteint sa limite. Réessayez plus tard.",
      failed: "Le distributeur de MOB de test n’a pas pu traiter votre demande. Réessayez plus tard.",
    },

    activity: "Historique",
    seeAll: "Tout voir",
    empty: "Aucune transaction pour le moment. Partagez votre adresse pour recevoir votre premier paiement.",
    emptyTestNetwork:
      "Aucune transaction pour le moment. Pour essayer le portefeuille, demandez des MOB de test. Ils sont gratuits et n’ont aucune valeur réelle.",
    unchecked: (amount) => `${amount} à vérifier`,
    otherAccountTitle: (name) => `Activité sur ${name} depuis un autre appareil`,
    reviewActivity: "Vérifier l’activité",
    moreNotices: "Afficher plus d’avis",
    fewerNotices: "Afficher moins d’avis",
    saveFailedAdvice:
      "Vos fonds ne sont pas affectés. Vérifiez qu’il reste de l’espace sur cet appareil. Le portefeuille continuera de réessayer.",
  },

  "home/history": {
    title: "Historique",
    search: "Rechercher dans l’historique",
    searchPlaceholder: "Nom, note, montant ou date",
    direction: "Sens",
    all: "Tous",
    received: "Reçus",
    sent: "Envoyés",
    token: "Jeton",
    allTokens: "Tous les jetons",
    contact: "Contact",
    allContacts: "Tous les contacts",
    resultCount: transactions,
    noResults: "Aucune transaction ne correspond à vos filtres.",
    clearFilters: "Effacer les filtres",
    empty: "Aucune transaction pour le moment. Vos paiements envoyés et reçus apparaîtront ici.",
    receive: "Recevoir",
    unreachable: "Votre historique n’a pas encore été chargé, mais vos fonds ne sont pas affectés.",
    asOfBlock: (block) => `Historique jusqu’au bloc ${block}.`,

    details: "Détails de la transaction",
    notFound: "Cette transaction est introuvable. Elle appartient peut-être à un autre compte.",
    viewActivity: "Voir l’historique",
    status: "Statut",
    confirmed: "Confirmé",
    from: "De",
    to: "À",
    address: "Adresse",
    amount: "Montant",
    unknownSender: "Expéditeur inconnu",
    unknownRecipient: "Destinataire inconnu",
    unsavedAddress: "Adresse non enregistrée",
    unverifiedSender:
      "Non vérifié. Enregistrez l’adresse de l’expéditeur pour vérifier qui a envoyé ce paiement.",
    verifiedSenderExplanation: (name) =>
      `Ce paiement contient un mémo que seul le titulaire de l’adresse ${de(name)} a pu signer à votre intention. Cet appareil a vérifié la signature.`,
    saveContact: "Enregistrer le contact",
    editName: "Modifier le nom",
    date: "Date",
    time: "Heure",
    block: "Bloc",
    viewBlock: (block) => `Voir le bloc ${block} dans l’explorateur`,
    fee: "Frais de réseau",
    total: "Total",
    request: "Demande",
    requestId: "ID de la demande",
    explanations: {
      merged:
        "De petits montants de votre compte ont été regroupés. Vous n’avez payé que les frais de réseau.",
      giftCreated:
        "Un cadeau est débité de votre solde dès sa création. Vous pouvez l’annuler tant qu’il n’a pas été récupéré.",
      giftClaimed:
        "Votre cadeau a été récupéré. Le montant avait déjà été débité de votre solde à sa création.",
      giftCanceled: "Le cadeau a été recrédité sur votre solde et son lien ne fonctionne plus.",
      giftReceived: "Un cadeau a été récupéré sur ce compte.",
      swapped: "Vous avez échangé un jeton contre un autre. Les éventuels frais de réseau sont déjà inclus.",
      selfTransfer: "Le montant est resté sur ce compte. Vous n’avez payé que les frais de réseau.",
      incomplete:
        "Le portefeuille ne voit qu’une partie de cette transaction. Elle a pu dépenser des fonds qu’il n’a pas encore trouvés ou vérifiés.",
      paymentCanceled: "Le destinataire n’a pas été payé. Vous n’avez payé que les frais de réseau.",
      offerCanceled:
        "L’offre d’échange ne peut plus être acceptée. Vous n’avez payé que les frais de réseau.",
      fee: "Cette transaction n’avait aucun autre destinataire. Vous n’avez payé que les frais de réseau.",
    },
    note: "Note",
    noteHint:
      "Cette note n’est visible que par vous. Elle est chiffrée sur cet appareil et dans vos sauvegardes.",
    save: "Enregistrer",
    saved: "Note enregistrée",
    saveFailed: "Impossible d’enregistrer la note. Réessayez.",

    receipt: "Justificatif",
    receiptExplanation:
      "Un justificatif permet au destinataire de retrouver ce paiement et de confirmer qu’il vient de vous. Personne d’autre ne peut s’en servir pour voir le montant.",
    createReceipt: "Créer un justificatif",
    receiptFor: (name) => `Justificatif pour ${name}`,
    receiptForRecipient: (position) => `Justificatif pour le destinataire ${position}`,
    copy: "Copier",
    noReceipt: "Le justificatif n’est disponible que sur l’appareil qui a envoyé le paiement.",
    receiptFailed: "Impossible de créer le justificatif. Réessayez.",

    verifyReceipt: "Vérifier un justificatif",
    verifyInstructions:
      "Pour confirmer qu’une personne vous a envoyé un paiement, collez son justificatif ou déposez le fichier ici.",
    verify: "Vérifier",
    invalidReceipt: "Ce justificatif n’est pas valide. Copiez le texte en entier et réessayez.",
    statuses: {
      received: (amount) => `Vous avez reçu ${amount}`,
      receivedExplanation: (block) => `Ce paiement a été confirmé dans le bloc ${block} et est irréversible.`,
      pending: "Paiement introuvable pour le moment",
      pendingExplanation:
        "Vous n’avez pas reçu ce paiement. Il peut encore arriver : vérifiez de nouveau dans une minute.",
      expired: "Paiement non reçu",
      expiredExplanation: "Ce paiement a expiré avant d’être confirmé. Demandez à l’expéditeur de réessayer.",
      invalid: "Ce justificatif n’est pas valide pour ce compte",
      invalidReasons: {
        encoding: "Le justificatif est incomplet ou endommagé.",
        confirmation: "Il concerne une autre personne ou un autre de vos comptes, ou bien il a été falsifié.",
        amount: "Le montant du justificatif ne correspond pas à celui du paiement.",
        tombstone: "Son expiration est trop lointaine pour un paiement authentique.",
      },
    },
    verifyFailed: "Impossible de vérifier le justificatif. Réessayez plus tard.",

    export: "Exporter l’historique",
    exportAll: (count) =>
      count < 2
        ? `Le fichier contiendra ${transactions(count)}.`
        : `Le fichier contiendra l’ensemble des ${transactions(count)}.`,
    exportFiltered: (count, total) =>
      `Le fichier contiendra ${transactions(count)} sur ${number(total)}. Effacez les filtres pour tout exporter.`,
    format: "Format",
    csvHint: "Pour Excel, LibreOffice et Google Sheets.",
    jsonHint: "Pour d’autres logiciels, avec les montants exacts.",
    numberFormat: "Format des nombres",
    download: "Télécharger",
    exportWarning: "Le fichier n’est pas chiffré. Toute personne qui le détient peut voir ces transactions.",
    columns: [
      "Date (UTC)",
      "Heure (UTC)",
      "Type",
      "Contact",
      "Note",
      "Montant",
      "Frais",
      "Jeton",
      "Montant exact",
      "Bloc",
    ],
  },

  masking: {
    show: "Afficher les soldes",
    hidden: "Montant masqué",
  },
  notifications: {
    received: (amount) => `Vous avez reçu ${amount}`,
    receivedFrom: (amount, sender) => `${sender} vous a envoyé ${amount}`,
    receivedCount: (count) => (count === 1 ? "Paiement reçu" : `${number(count)} paiements reçus`),
    view: "Voir",

    title: "Notifications",
    on: "Activées pour les paiements reçus",
    off: "Désactivées",
    enable: "M’avertir des paiements reçus",
    enableHint:
      "Affiche une notification système lorsqu’un paiement arrive alors que le portefeuille est en arrière-plan.",
    limits:
      "Les notifications fonctionnent pour le compte sélectionné tant que le portefeuille est ouvert et déverrouillé. Elles ne passent pas par un service push, et les téléphones peuvent mettre le portefeuille en pause en arrière-plan.",
    privacy:
      "Les notifications peuvent apparaître sur votre écran verrouillé. Si les soldes sont masqués, elles n’indiquent ni le montant ni l’expéditeur.",
    blocked: "Les notifications sont bloquées",
    blockedAdvice:
      "Autorisez les notifications pour ce site dans les paramètres de votre navigateur, puis activez-les ici.",
    unsupported: "Ce navigateur ne prend pas en charge les notifications",
    unsupportedAdvice:
      "Sur iPhone et iPad, ajoutez d’abord le portefeuille à votre écran d’accueil. Les paiements reçus restent visibles dans le portefeuille.",
  },

  privacy: {
    learned: "Peut voir",
    notLearned: "Ne peut pas voir",
    titles: {
      payment: "Qui peut voir ce paiement",
      gift: "Qui peut voir ce cadeau",
      offer: "Qui peut voir cet échange",
    },
    parties: {
      recipient: "Destinataire",
      servers: "Serveurs",
      recipientServer: (host) => `Fog du destinataire (${host})`,
      public: "Toute personne consultant le registre public",
      holder: "Toute personne ayant le lien",
      giftSender: "Expéditeur du cadeau",
      offerMaker: "Auteur de l’offre",
    },
    facts: {
      internetAddress: "Votre adresse IP et votre position approximative",
      connectionTimes: "Quand et à quelle fréquence vous vous connectez",
      rateTimes: "Quand et à quelle fréquence vous demandez les cours",
      paymentCount:
        "Le nombre approximatif de paiements reçus depuis la dernière synchronisation, et de pièces que vous détenez",
      thatYouPay: "Qu’une personne envoie un paiement depuis votre adresse IP, et le bloc qui le contient",
      someonePays: "Qu’une personne s’apprête à payer l’un de ses utilisateurs depuis votre adresse IP",
      amount: "Le montant et l’heure du paiement",
      sender: "Votre adresse, qui vous identifie comme expéditeur",
      transaction: "L’existence d’un paiement et son bloc",
      feeClass: "Le niveau de priorité des frais, et s’ils sont payés en MOB",
      giftClaimed: "Que le cadeau a été récupéré, et à quel moment",
      site: "Le site web qui héberge votre portefeuille",
      allRequests:
        "Tout le contenu de vos requêtes, y compris qui vous payez et quels paiements et pièces sont les vôtres, car ce réseau n’a pas d’enclaves sécurisées",
      balance: "Votre solde",
      ownPayments: "Quels paiements entrants sont les vôtres",
      payer: "L’expéditeur",
      payee: "L’adresse du destinataire",
      amounts: "Les montants",
      otherPayments: "Vos autres paiements",
      accounts: "La moindre information sur vos comptes",
      spentCoins: "Souvent, les pièces que vous dépensez et leur date de réception approximative",
      linkedPayments: "Que vos paiements proviennent du même portefeuille",
      scanStart: "Que vous lancez une recherche, et sa date de début, qui suggère l’âge de votre compte",
      gift: "Le cadeau que vous avez vérifié",
      burn: "Le montant et le mémo de la destruction",
      paymentAmount: "Le montant",
      unburnedAmount: "Le montant, sauf s’il est détruit",
      yourAddress: "Votre adresse",
      linkAmount: "Le montant, à moins d’avoir le lien",
      linkUsed: "Que le lien n’est plus utilisable, et depuis quand",
      giftAmount: "Le montant du cadeau, sa date de création et s’il a été récupéré",
      whichGift:
        "Souvent, de quel cadeau il s’agit, ce qui peut relier son expéditeur à toute personne qui le vérifie ou le récupère",
      whichOffer:
        "Souvent, de quelle offre il s’agit, ce qui peut relier son auteur à la personne qui l’accepte",
      offerTerms: "Les montants et les jetons de l’offre, et si elle est encore ouverte",
      offerCoin: "La valeur totale de la pièce qui finance l’offre, et à peu près quand vous l’avez reçue",
      offerTaken: "Que l’offre a été acceptée, quand et pour quel montant",
      laterTransaction: "Seulement si l’offre est acceptée : qu’un paiement a eu lieu, et son bloc",
      swapParties: "Qui participe à l’échange",
      swapAddresses: "Les adresses des deux parties",
    },
  },
  receive: {
    title: "Recevoir",
    yourAddress: "Votre adresse",
    accountAddress: (account) => `Votre adresse · ${account}`,
    addressExplanation:
      "Vous pouvez réutiliser cette adresse autant de fois que vous le souhaitez. Elle ne révèle ni votre solde ni votre historique.",
    copyAddress: "Copier l’adresse",
    requestAmount: "Demander un montant",
    openRequests: "Demandes en cours",
    paidRequests: "Demandes payées",

    amountHint: "Laissez ce champ vide pour que l’expéditeur choisisse le montant.",
    note: "Note",
    noteHint: "Toute personne disposant du lien de la demande peut voir cette note.",
    noteTooLong: "Raccourcissez la note pour que le QR code reste facile à scanner.",
    create: "Créer la demande",
    createFailed: "Impossible de créer la demande",
    createFailedAdvice:
      "Le stockage de votre navigateur est peut-être saturé. Libérez de l’espace et réessayez.",

    request: "Demande de paiement",
    anyAmount: "Montant libre",
    states: { open: "En attente de paiement", partial: "Partiellement payée", paid: "Payée" },
    openExplanation:
      "Cette page se met à jour dès qu’un paiement lié à cette demande arrive. Certains portefeuilles n’associent pas leurs paiements à une demande : consultez aussi l’historique.",
    partialExplanation: (received, remaining) =>
      `Vous avez reçu ${received}. Il reste ${remaining} à recevoir.`,
    receivedTotal: (amount) => `Reçu : ${amount}`,
    payments: "Paiements",
    wrongToken: "Paiement dans un autre jeton",
    wrongTokenExplanation: (symbol) =>
      `Cette demande est en ${symbol}. Les paiements dans d’autres jetons figurent dans votre solde, mais ne sont pas pris en compte pour cette demande.`,
    copyLink: "Copier le lien",
    requestCode: "Code de la demande",
    delete: "Supprimer la demande",
    deleteExplanation:
      "La demande est seulement retirée de votre liste. Toute personne disposant du lien peut encore la payer.",
    deleted: "Demande supprimée",
    saveFailed: "Impossible d’enregistrer vos modifications. Réessayez.",
    undo: "Annuler",
    notFound: "Cette demande n’est pas enregistrée dans ce compte sur cet appareil.",
    offline: "Réseau inaccessible",
    offlineAdvice:
      "Ce QR code fonctionne toujours. Les nouveaux paiements apparaîtront une fois le portefeuille reconnecté.",
    lagging: "Les nouveaux paiements peuvent tarder à apparaître",
  },
  "settings/devices": {
    title: "Autres appareils",
    intro:
      "Vous pouvez utiliser la même phrase de récupération sur plusieurs appareils. Chacun dispose d’un accès complet aux fonds du compte.",
    detected: "Des fonds ont été envoyés depuis un autre appareil",
    used: "Activité sur un autre appareil",
    detectedText:
      "Si ce n’était pas vous, quelqu’un d’autre détient votre phrase de récupération. Créez immédiatement un nouveau compte et transférez-y tous vos fonds.",
    wasMe: "C’était moi",
    wasNotMe: "Ce n’était pas moi",
    none: "Aucun paiement détecté depuis un autre appareil",
    unchecked: (names) => `Vérification en attente : ${names}`,
    uncheckedText:
      "Un compte doit être à jour pour être vérifié. Un compte Ledger ou en lecture seule a aussi besoin de son appareil de signature pour vérifier les nouveaux fonds.",
    allAccounts:
      "Tous vos comptes sont vérifiés tant que le portefeuille est déverrouillé. Le serveur peut voir que ces requêtes proviennent du même appareil.",
    detection: "Fonctionnement de la détection",
    detectionText:
      "Ce portefeuille enregistre les paiements qu’il envoie. Tout autre paiement effectué depuis l’ajout du compte provient forcément d’un autre appareil. Le portefeuille ne peut pas détecter une personne qui se contente de consulter votre compte.",
    syncing: "Synchronisation entre appareils",
    syncedBalance: "Votre solde et votre historique se synchronisent automatiquement à partir du registre.",
    notSynced:
      "Les contacts et les notes ne sont pas synchronisés. Utilisez un fichier de sauvegarde pour les transférer.",
    conflict:
      "Si deux appareils dépensent les mêmes fonds en même temps, l’un des paiements aboutit et l’autre est relancé automatiquement.",
  },

  "settings/privacy": {
    title: "Journal de confidentialité",
    intro:
      "Découvrez ce que les serveurs et d’autres personnes peuvent savoir lorsque vous utilisez le portefeuille. Ce journal est chiffré et stocké dans ce navigateur ainsi que dans les sauvegardes que vous téléchargez.",
    simulated: "Vous êtes sur un réseau de développement",
    simulatedDetail:
      "Il n’a pas d’enclaves sécurisées. Son opérateur peut donc lire toutes les requêtes de votre portefeuille.",
    empty: "Le journal est vide pour le moment.",
    clear: "Effacer le journal",
    clearTitle: "Effacer le journal de confidentialité ?",
    clearDetail:
      "Le journal sera supprimé de ce navigateur, mais pas des sauvegardes existantes. Cela ne change pas ce que d’autres ont déjà appris.",
    cancel: "Annuler",
    roles: {
      fog: (host) => `Fog (${host})`,
      node: (host) => `le nœud ${host}`,
      reports: (host) => `le service Fog du destinataire (${host})`,
      server: (host) => host,
      rates: (host) => host,
      recipient: () => "le destinataire",
      ledger: () => "toute personne consultant le registre public",
    },
    actions: {
      sync: "Compte synchronisé",
      pay: "Paiement envoyé",
      createGift: "Cadeau créé",
      inspectGift: "Cadeau vérifié",
      claimGift: "Cadeau récupéré",
      cancelGift: "Cadeau annulé",
      createOffer: "Offre d’échange créée",
      takeOffer: "Offre d’échange acceptée",
      cancelOffer: "Offre d’échange annulée",
      merge: "Fonds regroupés",
      rates: "Cours mis à jour",
    },
    learned: {
      allRequests: "Les serveurs ont pu lire toutes les requêtes de votre portefeuille.",
      spentCoins:
        "Les serveurs ont appris votre adresse IP, que vous avez envoyé une transaction et peut-être quelles pièces vous avez dépensées.",
      offerCoin: "Les serveurs ont appris votre adresse IP, et peut-être quelle pièce finance votre offre.",
      thatYouPay: "Les serveurs ont appris votre adresse IP et que vous avez envoyé une transaction.",
      gift: "Les serveurs ont appris votre adresse IP et quel cadeau vous avez vérifié.",
      paymentCount:
        "Les serveurs ont appris votre adresse IP, vos heures de connexion et le nombre approximatif de paiements reçus.",
      internetAddress: "Le serveur a appris votre adresse IP et vos heures de connexion.",
    },
    hidden: {
      paymentAmount:
        "Le destinataire et le montant sont restés cachés aux serveurs et au public, sauf en cas de destruction de fonds.",
      ownPayments: "Votre solde et les paiements qui vous appartiennent sont restés cachés.",
      balance: "Votre solde est resté caché aux serveurs.",
      payer: "Le registre public n’indique pas que c’était vous.",
    },
    times: (times) => `${times} fois`,
  },
  sharing: {
    otherWallets: "Formats pour d’autres portefeuilles",
    appLink: "Lien d’application",
  },
  sync: {
    tryAgain: "Réessayer",
    chainChanged: "L’historique du réseau a changé",
    chainChangedAdvice:
      "Le réseau a peut-être été réinitialisé, et votre solde n’est plus à jour. Si ce n’était pas prévu, contactez d’abord son opérateur. La resynchronisation conserve vos clés, vos contacts et vos relevés de paiement, et ne renvoie rien. Un paiement en attente peut encore être confirmé. Vérifiez votre activité avant de payer à nouveau.",
    resync: "Resynchroniser",
    wrongClock: "L’horloge de cet appareil est peut-être déréglée",
    wrongClockAdvice:
      "Le portefeuille ne peut pas vérifier les serveurs avec l’heure de cet appareil. Vos fonds ne sont pas affectés. Vérifiez la date, l’heure et le fuseau horaire. S’ils sont corrects, réessayez plus tard.",
    scanProgress: (blocks, total) => `Blocs analysés : ${blocks} sur ${total}`,
    pauseScan: "Suspendre",
    resumeScan: "Reprendre",
    scanExplanation:
      "Ce compte retrouve ses paiements en analysant le registre. La progression est enregistrée, même si vous fermez le portefeuille.",
    saveFailed: "Impossible d’enregistrer les modifications dans ce navigateur",
    scanStart: {
      label: "Quand ce compte a-t-il reçu ses premiers fonds ?",
      hint: "Les paiements antérieurs n’apparaîtront pas. Vous pourrez choisir un mois antérieur dans les paramètres du compte.",
      all: "Je ne sais pas (tout analyser)",
      allHint: "Choisissez un mois pour accélérer la recherche.",
      unused: "Jamais (nouveau compte)",
      estimating: "Estimation du téléchargement…",
      estimate: (size) => `Téléchargement : environ ${size}`,
      covered: "Ce mois est déjà inclus. Choisissez un mois antérieur.",
      failed: "Impossible d’estimer le téléchargement. Réessayez plus tard.",
      retry: "Réessayer",
      earlier: "Analyser les mois antérieurs",
      earlierDetail: "Retrouver les paiements antérieurs à la date de début",
      earlierText: (block) =>
        `Ce compte affiche les paiements à partir du bloc ${block}. Choisir un mois antérieur relance la recherche, et votre appareil de signature devra revérifier le solde.`,
      change: "Modifier le mois de début",
    },
  },
};
