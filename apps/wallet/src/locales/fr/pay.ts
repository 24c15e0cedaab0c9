import type { Catalog } from "../catalog.ts";

export const pay: Pick<
  Catalog,
  | "errors/transfers"
  | "gateway"
  | "pay"
  | "pay/amount"
  | "pay/gifts"
  | "pay/scan"
  | "pay/swaps"
  | "payments"
  | "settings/signing"
  | "spend"
> = {
  "errors/transfers": {
    failures: {
      unreachable: "Le portefeuille ne parvient pas à joindre le réseau. Vérifiez votre connexion.",
      outage: "Le portefeuille ne parvient pas à joindre le réseau pour le moment. Réessayez plus tard.",
      heldByOffer: "Une offre d’échange en cours a réservé ces fonds. Annulez-la ou attendez son expiration.",
      notEnough: "Votre solde ne couvre pas le montant et les frais de réseau.",
      signerSyncNeeded:
        "Votre solde confirmé est insuffisant. Synchronisez d’abord le compte avec votre appareil de signature.",
      feeOutdated:
        "Les frais de réseau ont augmenté depuis la préparation de ce paiement. Le réseau le rejetterait donc. Réessayez plus tard, ou annulez-le et créez un nouveau paiement une fois qu’il apparaît comme annulé.",
      nothingAfterFee: "Les frais de réseau absorberaient la totalité du montant que vous recevez.",
      feeChanged:
        "Les frais de réseau ont augmenté depuis la vérification. Cette transaction n’a donc pas été envoyée. Vérifiez les nouveaux frais pour continuer.",
      repeated:
        "Ce paiement n’a pas été envoyé, car il pourrait faire doublon. Vérifiez d’abord votre activité.",
      fogCertificateExpired:
        "Le certificat de votre serveur Fog ou de celui du destinataire a expiré. Ses utilisateurs ne peuvent ni envoyer ni recevoir de paiements tant que l’opérateur ne l’a pas renouvelé.",
      recipientUnreachable:
        "Le serveur du destinataire n’a pas fourni la clé nécessaire au paiement. Réessayez plus tard ou demandez une autre adresse au destinataire.",
      refused: "Le réseau a rejeté la transaction.",
      expired: "La transaction a expiré avant d’être confirmée par le réseau.",
      spentElsewhere:
        "Un autre paiement de ce compte a utilisé les mêmes fonds. Consultez votre solde et votre historique.",
      wrongClock:
        "L’horloge de cet appareil est peut-être déréglée. Le portefeuille ne peut donc pas vérifier le serveur. Vérifiez la date, l’heure et le fuseau horaire, puis réessayez.",
      untrusted:
        "La vérification d’un serveur a échoué. Le portefeuille ne l’utilisera donc pas. Réessayez plus tard.",
      outdated: "Cette version du portefeuille est obsolète. Actualisez la page pour le mettre à jour.",
      storage:
        "Le portefeuille ne peut pas enregistrer de données dans ce navigateur. Libérez de l’espace et réessayez.",
      tooYoung:
        "Ce réseau ne compte pas encore assez de transactions pour préserver la confidentialité de la vôtre. Réessayez plus tard.",
      giftClaimed: "Ce cadeau a déjà été récupéré ou annulé.",
      giftCancelled: "Ce cadeau a été annulé.",
      giftPending: "Ce cadeau n’est pas encore confirmé. Réessayez dans une minute.",
      giftInvalid: "Ce code cadeau est incorrect ou incomplet. Demandez à l’expéditeur de vous le renvoyer.",
      offerGone: "Cette offre d’échange n’est plus disponible. Demandez-en une nouvelle.",
      offerInvalid: "Cette offre d’échange n’est pas valide. Demandez-en une nouvelle.",
      inPieces:
        "Ce montant est réparti sur un trop grand nombre de petits dépôts. Regroupez d’abord vos fonds.",
      fundsUnchecked:
        "Ce montant nécessite des fonds que votre Ledger n’a pas encore vérifiés. Sélectionnez « Vérifier avec le Ledger » sur l’accueil, puis réessayez.",
      deviceNotConnected:
        "Votre Ledger n’est pas connecté ou a été débranché. Branchez-le, fermez Ledger Live et réessayez.",
      deviceLocked: "Votre Ledger est verrouillé. Saisissez-y votre code PIN et réessayez.",
      deviceWrongApp: "Ouvrez l’application MobileCoin sur votre Ledger et réessayez.",
      deviceWrongAccount:
        "Ce Ledger contient un autre compte. Connectez celui avec lequel vous avez ajouté ce compte et utilisez le même code PIN.",
      deviceRejected: "La demande a été refusée sur votre Ledger ou n’a pas été approuvée à temps.",
      deviceFailed:
        "Votre Ledger n’a pas pu traiter la demande. Rouvrez l’application MobileCoin et réessayez.",
      deviceUnsupported:
        "L’application MobileCoin de votre Ledger ne peut pas signer cette transaction, ou sa version n’est pas prise en charge.",
      deviceNoWebHid:
        "Un Ledger nécessite Chrome, Edge ou un autre navigateur basé sur Chromium sur un ordinateur, et un site qui autorise l’accès aux appareils USB (WebHID).",
      deviceNotLoaded:
        "Le module Ledger n’a pas pu être téléchargé. Vérifiez votre connexion et rechargez la page.",
      deviceCanceled:
        "Vous avez annulé la demande. Si votre Ledger l’affiche encore, refusez-la sur l’appareil. Si votre Ledger affiche Loading Transaction, appuyez sur les deux boutons.",
      unexpected:
        "Une erreur inattendue s’est produite. Actualisez la page et consultez l’historique avant de réessayer.",
    },
  },
  gateway: {
    unsupportedRecipient: "Envoi impossible à cette adresse depuis ce site",
    unsupportedRecipientDetail: (host) =>
      `Le portefeuille du destinataire utilise le serveur ${host}, auquel ce site ne se connecte pas. Demandez à l’opérateur du site de l’ajouter, ou demandez une autre adresse au destinataire.`,
  },

  pay: {
    send: "Envoyer",
    viewOnly: "Ce compte est en lecture seule",
    viewOnlyAdvice:
      "Pour envoyer des fonds, préparez le paiement ici, puis signez-le sur l’appareil qui détient les clés du compte.",
    preparePayment: "Préparer un paiement",

    to: "À",
    toPlaceholder: "Nom, adresse ou lien",
    scan: "Scanner un QR code",
    matches: (count) => (count < 2 ? `${count} résultat` : `${count} résultats`),
    noMatches: "Aucun contact trouvé",
    noMatchesAdvice: "Collez l’adresse du destinataire ou scannez son QR code.",
    contacts: "Contacts",
    noContacts: "Collez une adresse MobileCoin ou un lien de paiement, ou scannez un QR code.",
    ownAccounts: "Vos comptes",
    testRecipient: "Destinataire de test",
    otherWays: "Autres modes d’envoi",
    gift: "Cadeaux",
    giftDetail: "Envoyer des fonds par lien ou récupérer un cadeau",
    more: "Plus d’options",
    moreDetail: "Offres d’échange, liens de paiement et destruction de jetons",
    problems: {
      mistyped: "Cette adresse est incomplète ou contient une faute de frappe. Copiez-la de nouveau.",
      several:
        "Ce texte contient plusieurs adresses ou codes. Collez uniquement celui que vous voulez utiliser.",
      newer:
        "Ce code nécessite une version plus récente du portefeuille. Actualisez la page pour le mettre à jour.",
      otherCurrency: "Cette adresse correspond à une autre cryptomonnaie. Saisissez une adresse MobileCoin.",
      phrase:
        "Ce texte ressemble à une phrase de récupération. Ne la communiquez jamais : toute personne qui la connaît peut dépenser vos fonds.",
      noQrCode:
        "Aucun QR code n’a été détecté dans cette image. Choisissez-en une où le code apparaît en entier.",
      unreadable: "Le portefeuille n’a pas pu lire ce contenu. Actualisez la page et réessayez.",
    },

    newRecipient: "Nouveau destinataire",
    unsavedAddress: "Adresse non enregistrée",
    ownAccount: "Votre compte",
    burnAddress: "Adresse de destruction",
    address: "Adresse",
    verified: "Adresse vérifiée",
    saveContact: "Enregistrer le contact",
    name: "Nom",
    save: "Enregistrer",
    otherServer: (host) => `Ce destinataire utilise ${host}`,
    otherServerAdvice:
      "Pour cet envoi, le portefeuille a besoin d’une clé de ce serveur, qui verra votre adresse IP. Si vous l’autorisez, le portefeuille sera actualisé et verrouillé.",
    allowServer: "Autoriser et actualiser",
    request: "Demande de paiement",
    requestFor: (amount) => `Demande de paiement de ${amount}`,
    amountChanged: "Ce n’est pas le montant demandé",
    amountChangedAdvice: (requested, amount) =>
      `La demande est de ${requested}, mais vous envoyez ${amount}.`,
    requestNote: (note) => `Note du destinataire : « ${note} »`,
    requestSite: (host) => `Lien de retour indiqué : ${host}`,
    requestUnverified: "Ces informations proviennent du demandeur. Le portefeuille ne peut pas les vérifier.",
    expired: "Cette demande a expiré",
    expiredAdvice: (time) =>
      `Le lien a expiré le ${time}. Le destinataire peut refuser un paiement tardif. Demandez-lui un nouveau lien.`,
    ownAddress: "Il s’agit de votre propre adresse",
    ownAddressAdvice: "Les fonds reviendront sur ce compte et vous paierez les frais de réseau.",
    note: "Note",
    noteHint:
      "Cette note n’est visible que par vous. Elle est enregistrée sur cet appareil et dans vos sauvegardes.",
    continue: "Continuer",
    lagging: "Votre solde n’est peut-être pas à jour",
    laggingAdvice: "Le portefeuille est en retard sur le réseau. Vous pouvez tout de même envoyer des fonds.",
    offline: "Réseau inaccessible",
    offlineAdvice:
      "Vous pouvez saisir les informations maintenant et envoyer le paiement une fois la connexion rétablie.",

    burn: "Détruire des jetons",
    burnDetail: "Détruire définitivement des jetons, par exemple pour en obtenir le remboursement",
    burnWarning: "La destruction est irréversible",
    burnAdvice:
      "Ces fonds seront détruits et le montant sera public. Certains émetteurs remboursent les jetons détruits.",
    redemption: "Mémo public",
    redemptionHint:
      "64 caractères au maximum, ou exactement 128 chiffres hexadécimaux. Utilisez le mémo fourni par l’émetteur.",
    redemptionTooLong:
      "Ce mémo est trop long. Les lettres accentuées et les emojis comptent pour plusieurs caractères.",
    swaps: "Offres d’échange",
    swapsDetail: "Échanger un jeton contre un autre, sans intermédiaire",
    links: "Ouvrir les liens de paiement ici",
    linksDetail: "Utiliser ce portefeuille pour les liens commençant par « mob: »",
    linksRequested:
      "Si votre navigateur vous le demande, autorisez ce portefeuille à ouvrir les liens de paiement.",
    linksUnsupported:
      "Ce navigateur ne le permet pas. Collez plutôt les liens de paiement dans l’onglet Envoyer.",

    review: "Récapitulatif",
    holdToSend: (amount) => `Maintenir pour envoyer ${amount}`,
    holdToBurn: (amount) => `Maintenir pour détruire ${amount}`,
    actionFailed: "Une erreur s’est produite",
    changeAmount: "Modifier le montant",

    mergeTitle: "Regroupez d’abord vos fonds",
    mergeReason: (amount) =>
      `Votre solde est réparti sur un trop grand nombre de petits dépôts pour envoyer ${amount} en une seule fois. Le regroupement les réunit en les renvoyant sur votre compte.`,
    mergeSteps: "Transactions",
    mergeFees: "Total des frais",
    mergeTime: "Durée estimée",
    seconds: (count) => `${count} secondes`,
    minutes: (count) => `${count} minutes`,
    merge: "Regrouper les fonds",
    withoutMerging: (amount) => `Vous pouvez envoyer jusqu’à ${amount} sans regroupement.`,
    merging: (done, total) => `Regroupement : ${done} sur ${total}`,
    mergingAdvice: "Gardez cette page ouverte. Vous pouvez arrêter à tout moment sans perdre la progression.",
    stop: "Arrêter",
    stopping: "Arrêt après les transactions en attente",
    mergeStopped: "Regroupement arrêté",
    mergeProgress: (done) =>
      `${done} ${done < 2 ? "transaction effectuée" : "transactions effectuées"}. Les fonds regroupés restent sur votre compte, déduction faite des frais de réseau.`,
    resumeMerging: "Reprendre le regroupement",
  },

  "pay/amount": {
    amount: "Montant",
    token: "Jeton",
    max: "Max",
    available: (amount) => `Disponible : ${amount}`,
    problems: {
      nothing: "Saisissez un montant supérieur à 0",
      form: "Saisissez un nombre, par exemple 12,5",
      unit: "Cette unité ne correspond pas à la devise sélectionnée",
      tooLarge: "Ce montant est trop élevé",
    },
    ambiguous: (options) => `Vouliez-vous dire ${options} ? Saisissez le montant sous cette forme.`,
    tooManyPlaces: (limit) =>
      limit === 0
        ? "Saisissez un nombre entier"
        : `Saisissez au plus ${limit} ${limit === 1 ? "décimale" : "décimales"}`,
    belowFee: (fee) => `Saisissez plus de ${fee}. Le destinataire paie ces frais de réseau sur ce montant.`,
    withAvailable: (problem, amount) => `${problem}. Vous disposez de ${amount}.`,
    shortfalls: {
      balance: "Ce montant dépasse votre solde",
      reserved:
        "Une partie de votre solde est réservée pour un paiement, un cadeau ou une offre d’échange en attente",
      fee: "Il ne reste pas assez pour les frais de réseau",
      inPieces: "Ce montant est réparti sur trop de petits dépôts pour un seul paiement",
    },
    enterIn: (currency) => `Saisir en ${currency}`,
    showLocalCurrency: "Afficher en devise locale",
    noPrice: (symbol) => `Aucun cours récent n’est disponible. Saisissez le montant en ${symbol}.`,
  },

  "pay/gifts": {
    gifts: "Cadeaux",
    gift: "Cadeau",
    about: "Envoyez de l’argent avec un simple lien, même à une personne qui n’a pas encore de portefeuille.",
    createGift: "Créer un cadeau",
    claimGift: "Récupérer un cadeau",
    yourGifts: "Vos cadeaux",
    empty: "Vous n’avez pas encore créé de cadeau.",
    refreshFailed: "Impossible d’actualiser vos cadeaux",
    states: { claimable: "Non récupéré", claimed: "Récupéré", cancelled: "Annulé" },
    pending: "En attente",
    needsAttention: "À vérifier",
    notCreatedTitle: "Ce cadeau n’a peut-être pas été créé",
    notCreatedText:
      "Le portefeuille s’est fermé avant de pouvoir confirmer ce cadeau. S’il ne figure pas parmi vos cadeaux, votre compte n’a pas été débité.",
    dismiss: "Ignorer",
    overdue: "Votre cadeau n’a toujours pas été récupéré",
    overdueText:
      "Les cadeaux n’expirent pas. Partagez de nouveau le lien, ou annulez le cadeau pour reprendre les fonds.",
    reminderDue: "Date de rappel atteinte",
    dismissReminder: "Ignorer le rappel",
    viewGift: "Voir le cadeau",
    amountWithNote: (amount, note) => `${amount} · ${note}`,

    note: "Note privée",
    noteHint: "Cette note n’est visible que par vous.",
    noteTooLong: "Limitez la note à 50 caractères environ",
    remindOn: "M’avertir s’il n’est pas récupéré d’ici le",
    remindHint: "Les cadeaux n’expirent pas. Vous pouvez annuler un cadeau tant qu’il n’a pas été récupéré.",
    remindProblems: {
      invalid: "Saisissez une date avec une année à quatre chiffres",
      past: "Choisissez aujourd’hui ou une date ultérieure",
    },
    supportedWallets:
      "Le destinataire récupère le cadeau dans un navigateur. La plupart des applications pour Android, iOS et ordinateur ne le permettent pas.",
    showLink: "Afficher le lien cadeau",
    review: "Continuer",
    reviewGift: "Récapitulatif du cadeau",
    reminder: "Rappel",
    holdToCreate: "Maintenir pour créer le cadeau",
    loadingLink: "Votre cadeau est confirmé, mais son lien n’a pas encore pu être chargé",

    secretTitle: "Ce lien équivaut à de l’argent liquide",
    secretText:
      "Toute personne qui le détient peut récupérer le cadeau. Ne le partagez qu’avec le destinataire.",
    link: "Lien cadeau",
    code: "Code cadeau",
    copyLink: "Copier le lien",
    remindsOn: (date) => `Un rappel s’affichera le ${date} si le cadeau n’a toujours pas été récupéré.`,
    cancel: {
      label: "Annuler le cadeau",
      title: "Annuler ce cadeau ?",
      details:
        "Les fonds seront recrédités sur votre solde, déduction faite des frais de réseau. Le cadeau peut encore être récupéré tant que l’annulation n’est pas confirmée.",
      failed: "Le cadeau n’a pas été annulé",
    },
    outcomes: {
      claimed: "Ce cadeau a été récupéré. Le registre public n’indique pas par qui.",
      cancelled:
        "Vous avez annulé ce cadeau. Les fonds ont été recrédités sur votre solde, déduction faite des frais de réseau.",
    },
    notFound: "Ce cadeau ne figure pas dans ce compte.",

    claimField: "Lien ou code cadeau",
    claimHint: "Collez-le ou scannez-le. Les anciens codes de transfert fonctionnent aussi.",
    scan: "Scanner un QR code",
    checking: "Vérification du cadeau…",
    notGift: "Ce n’est ni un lien cadeau ni un code cadeau",
    mistypedGift: "Ce code cadeau est incomplet ou contient une faute de frappe. Copiez-le de nouveau.",
    claimFailed: "Impossible de récupérer ce cadeau",
    viewOnly: "Un compte en lecture seule ne peut ni créer ni récupérer de cadeaux. Changez de compte.",
    otherGift: "Saisir un autre cadeau",
    tryAgain: "Réessayer",

    welcomeTitle: "Vous avez reçu un cadeau",
    welcomeCreate: "Créez un portefeuille MobileCoin pour le récupérer. Un mot de passe suffit.",
    welcomeUnlock: "Déverrouillez votre portefeuille pour le récupérer.",
    createWallet: "Créer un portefeuille",
    haveWallet: "J’ai déjà un portefeuille",
    unlockWallet: "Déverrouiller le portefeuille",
    readyToClaim: "Prêt à être récupéré",
    noLongerAvailable: "N’est plus disponible",
    lookupPrivacy:
      "Lorsque vous vérifiez un cadeau, le serveur du réseau peut connaître votre adresse IP et savoir de quel cadeau il s’agit. Il ne reçoit jamais le code cadeau.",
    problems: {
      claimed: {
        title: "Ce cadeau a déjà été récupéré ou annulé",
        text: "Un cadeau ne peut être récupéré qu’une seule fois. Si vous ne l’avez pas récupéré, contactez l’expéditeur.",
      },
      cancelled: { title: "Ce cadeau a été annulé", text: "Les fonds ont été restitués à l’expéditeur." },
      pending: {
        title: "Ce cadeau n’est pas encore sur le réseau",
        text: "Réessayez dans une minute. S’il n’apparaît toujours pas, il est peut-être destiné à un autre réseau.",
      },
      invalid: {
        title: "Ce lien cadeau n’est pas valide",
        text: "Il est peut-être incomplet ou destiné à un autre réseau. Demandez à l’expéditeur de vous le renvoyer.",
      },
      unavailable: {
        title: "Impossible de vérifier ce cadeau",
        text: "Vous pouvez continuer. Le portefeuille vérifiera de nouveau le cadeau avant que vous ne le récupériez.",
      },
    },
  },

  "pay/scan": {
    scan: "Scanner un QR code",
    hint: "Placez le QR code dans le cadre",
    choose: "Choisir une image",
    camera: "Aperçu de la caméra",
    problems: {
      denied: "L’accès à la caméra est bloqué",
      none: "Aucune caméra détectée",
      busy: "Impossible d’activer la caméra",
      insecure: "Caméra indisponible",
    },
    advice: {
      denied:
        "Autorisez ce site à accéder à la caméra dans les paramètres de votre navigateur, ou choisissez une image du QR code.",
      none: "Choisissez une image du QR code ou collez le code sous forme de texte.",
      busy: "Une autre application l’utilise peut-être. Fermez cette application ou choisissez une image du QR code.",
      insecure:
        "Les navigateurs n’autorisent la caméra que sur les pages HTTPS. Choisissez plutôt une image du QR code.",
    },
    noCode: "Aucun QR code détecté",
    noCodeAdvice: "Essayez avec une image nette, prise de face, où le code apparaît en entier.",
  },

  "pay/swaps": {
    swaps: "Offres d’échange",
    about:
      "Échangez un jeton contre un autre de personne à personne. Les deux transferts ont lieu ensemble ou pas du tout : vous n’avez donc pas besoin de vous faire mutuellement confiance.",
    createOffer: "Créer une offre",
    takeOffer: "Accepter une offre",
    empty: "Vous n’avez aucune offre d’échange en cours.",
    openOffers: "Offres en cours",
    refreshFailed: "Impossible d’actualiser vos offres",
    terms: (give, receive) => `${give} contre ${receive}`,
    youGive: "Vous donnez",
    youReceive: "Vous recevez",
    expiresIn: "Expire dans",
    blocks: (count) => `${count} ${count === "1" ? "bloc" : "blocs"}`,
    atMostBlocks: (count) => `${count} blocs au maximum`,
    withTime: (blocks, time) => `${blocks} (environ ${time})`,
    earlyExpiry:
      "Le réseau peut fixer une expiration plus proche. Le nombre exact de blocs s’affichera une fois l’offre créée.",
    minimum: "Montant minimum",
    shareHint:
      "Toute personne disposant du lien peut accepter cette offre, mais uniquement à ces conditions. Si une messagerie tronque le lien ou si le destinataire utilise une autre application de portefeuille, envoyez plutôt le fichier.",
    copyLink: "Copier le lien",
    saveFile: "Enregistrer le fichier",
    cancel: {
      label: "Annuler l’offre",
      title: "Annuler cette offre ?",
      details:
        "L’annulation entraîne des frais de réseau. L’offre peut encore être acceptée tant que l’annulation n’est pas confirmée.",
      failed: "L’offre n’a pas été annulée",
    },

    newOffer: "Créer une offre d’échange",
    sameToken: "Choisissez deux jetons différents",
    allowPartial: "Autoriser les échanges partiels",
    allowPartialHint:
      "Permet d’accepter une partie de l’offre au même taux. Le premier échange met fin à l’offre.",
    minimumMissing: "Saisissez un montant minimum ou désactivez les échanges partiels",
    minimumTooHigh: "Ne dépassez pas le montant que vous donnez",
    expiryHint:
      "Les offres expirent après un certain nombre de blocs. Le délai dépend donc de l’activité du réseau.",
    review: "Continuer",
    reviewOffer: "Récapitulatif de l’offre",
    creatingOffer: "Création de l’offre…",
    holdToOffer: (amount) => `Maintenir pour proposer ${amount}`,
    reserved:
      "La pièce qui finance cette offre est réservée en entier jusqu’à l’acceptation, l’annulation ou l’expiration de l’offre. Elle peut valoir bien plus que l’offre, voire la totalité de votre solde.",

    offer: "Offre d’échange",
    offerField: "Lien de l’offre",
    offerHint: "Collez le lien ou le texte que vous avez reçu.",
    chooseFile: "Choisir un fichier",
    notOffer: "Ce n’est pas une offre d’échange complète. Copiez le lien en entier et réessayez.",
    checkFailed: "Impossible de vérifier cette offre",
    closed: {
      taken: "Cette offre a déjà été acceptée",
      cancelled: "Cette offre a été annulée",
      expired: "Cette offre a expiré",
      invalid: "Cette offre n’est pas valide",
      malformed: "Ce lien est incomplet",
    },
    askForNew: "Demandez une nouvelle offre à l’expéditeur.",
    askForFile:
      "Certaines messageries tronquent les liens longs. Demandez à l’expéditeur de partager l’offre sous forme de fichier.",
    otherOffer: "Saisir une autre offre",
    ownOffer: "Il s’agit de votre propre offre",
    ownOfferAdvice:
      "Si vous l’acceptez, les deux montants reviendront sur ce compte et vous paierez les frais de réseau.",
    feeNote: "Les frais de réseau sont déduits du montant que vous recevez.",
    fillAmount: "Montant à recevoir",
    fillRange: (minimum, maximum) => `Saisissez un montant compris entre ${minimum} et ${maximum}`,
    reviewSwap: "Récapitulatif de l’échange",
    holdToSwap: (amount) => `Maintenir pour échanger ${amount}`,
    tryAgain: "Réessayer",
  },

  payments: {
    outbox: "En cours",
    needsAttention: "À vérifier",
    preparing:
      "Ce paiement est en préparation. Gardez le portefeuille ouvert et ne renvoyez pas le paiement.",
    updatingBalance: "Votre solde et votre activité seront bientôt mis à jour.",
    feeRose:
      "Les frais de réseau ont augmenté après votre confirmation. Ce paiement a peu de chances d’être accepté s’ils ne baissent pas. S’il expire, votre compte ne sera pas débité.",
    proofRejected:
      "Votre fournisseur Fog a peut-être envoyé des données incorrectes. Lancez une recherche de fonds dans tous les blocs. Si le problème persiste, changez de fournisseur.",
    openScan: "Ouvrir la recherche de fonds",
    payment: "Paiement",
    to: (name) => `À ${name}`,
    toSeveral: (count) => `À ${count} destinataires`,
    burn: "Destruction de jetons",
    purposes: {
      pay: "Paiement",
      merge: "Regroupement de fonds",
      fundGift: "Nouveau cadeau",
      claimGift: "Récupération de cadeau",
      cancelGift: "Annulation de cadeau",
      swap: "Échange",
      cancelSwap: "Annulation d’offre",
      adopted: "Paiement",
    },
    titles: {
      waiting: "En attente d’un paiement précédent",
      sending: "Envoi en cours",
      notSent: "Non envoyé",
      pending: "En attente",
      delayed: "Plus long que d’habitude",
      rejected: "Rejeté par le réseau",
      ready: "Prêt à être envoyé",
      stopped: "Peut encore aboutir",
      canceling: "Annulation en cours",
      tooLate: "Trop tard : payé",
      canceled: "Annulé",
      confirmed: "Confirmé",
      failed: "Échec",
      unknown: "Statut inconnu",
      unsigned: "En attente de signature",
    },
    details: {
      waiting:
        "Ce paiement sera envoyé après la confirmation du précédent. Gardez le portefeuille ouvert d’ici là.",
      sending: "Gardez cette page ouverte quelques instants.",
      notSent: "Votre compte n’a pas été débité. Ce paiement ne sera envoyé que si vous le décidez.",
      pending: "En attente de confirmation par le réseau. Cela prend généralement quelques secondes.",
      delayed:
        "Le portefeuille ne voit pas encore le résultat de ce paiement. Il a peut-être déjà abouti ou peut encore aboutir. Ne le renvoyez pas. Le portefeuille continue d’essayer tant qu’il est ouvert.",
      rejected:
        "Ce paiement a peu de chances d’aboutir, mais son échec ne sera certain qu’à son expiration. Vous pouvez réessayer ici sans risque : il ne sera jamais payé deux fois.",
      ready:
        "Une copie de cette transaction existe hors du portefeuille. Elle pourrait donc être confirmée même si vous ne l’envoyez pas. Vous pouvez l’envoyer ici sans risque : elle ne sera jamais payée deux fois.",
      canceling:
        "Le paiement peut encore aboutir tant que le réseau n’a pas confirmé l’annulation. Ne le renvoyez pas pour l’instant.",
      canceled:
        "Vous avez annulé ce paiement, et le destinataire n’a pas été payé. Pour le payer, créez un nouveau paiement.",
      tooLate:
        "Le paiement a été confirmé avant de pouvoir être annulé. Le destinataire a donc été payé. L’annulation ne vous a rien coûté.",
      exported:
        "Signez ce paiement sur votre appareil hors ligne. Une fois qu’il est signé, toute personne qui possède le fichier signé peut l’envoyer.",
      stoppedByUser:
        "Vous avez arrêté ce paiement et le portefeuille ne l’enverra plus. Il a peut-être déjà atteint le réseau. Ne payez pas à nouveau tant qu’il n’apparaît pas comme annulé.",
      stopped:
        "Le portefeuille n’enverra pas ce paiement. Si une tentative précédente a atteint le réseau, il pourrait encore être confirmé et apparaîtrait alors dans votre historique.",
      unknown:
        "Le portefeuille ne peut pas déterminer si ce paiement a abouti. Consultez votre historique avant de le renvoyer.",
      unsigned: "Votre compte n’a pas été débité. Signez ce paiement sur votre appareil hors ligne.",
    },
    confirmedIn: (block) => `Inclus dans le bloc ${block}.`,
    expiresAt: (block, time) =>
      `Il expirera s’il n’est pas confirmé d’ici le bloc ${block} (dans environ ${time}).`,
    failures: {
      expired: "Ce paiement a expiré avant d’être confirmé. Votre compte n’a pas été débité.",
      inputSpent:
        "Les fonds prévus pour ce paiement ont été utilisés ailleurs entre-temps. Il n’a donc pas été envoyé.",
      interrupted: "Ce paiement a été interrompu avant son envoi. Votre compte n’a pas été débité.",
      discarded: "Vous avez annulé ce paiement. Votre compte n’a pas été débité.",
      outputTaken:
        "Ce paiement était en conflit avec une autre transaction. Votre compte n’a pas été débité.",
      keyReused: "Ce paiement était en conflit avec un paiement précédent. Votre compte n’a pas été débité.",
    },
    switchedTo: (name) => `Le compte « ${name} » est maintenant sélectionné`,
    youReceive: "Vous recevez",
    fee: "Frais de réseau",
    note: "Note",
    review: "Vérifier",
    holdToSend: "Maintenir pour envoyer",
    cancel: "Annuler le paiement",
    cancelTitle: "Annuler ce paiement ?",
    stop: "Arrêter le paiement",
    stopDetails:
      "Le portefeuille cessera immédiatement d’envoyer ce paiement. C’est gratuit et cela fonctionne hors ligne. Si le paiement a déjà atteint le réseau, il peut encore aboutir.",
    stopNextStep:
      "Vous pourrez ensuite finaliser l’annulation en payant des frais de réseau, ou attendre que le paiement expire.",
    finishCancel: "Finaliser l’annulation",
    cancellationFee: "Frais d’annulation",
    payCancelFee: "Payer les frais et annuler",
    staysStopped:
      "Si vous fermez cette fenêtre, le paiement reste arrêté et vous pourrez finaliser l’annulation plus tard.",
    cancelDetails:
      "Ce paiement est peut-être déjà en route. Si le réseau confirme d’abord l’annulation, vous ne payez que ces frais. Sinon, le destinataire est payé et l’annulation ne coûte rien.",
    cancellationFailed: "L’annulation n’a pas abouti.",
    cancelFailed: "Impossible d’annuler ce paiement. Vérifiez son statut.",
    dismiss: "Masquer",
    dismissFailed: "Impossible d’enregistrer cette modification. Réessayez.",
    openSigning: "Ouvrir la signature hors ligne",
    done: "Terminé",
    sendAnother: "Envoyer un autre paiement",
    notFound: "Cet appareil n’a aucune trace de ce paiement. Vérifiez votre activité avant de le renvoyer.",
    goHome: "Retour à l’accueil",
  },
  "settings/signing": {
    title: "Signature hors ligne",
    intro:
      "Conservez votre clé de dépense sur un appareil qui ne se connecte jamais à Internet. Un compte en lecture seule prépare les paiements sur un autre appareil, et vous transférez des fichiers entre les deux pour les signer.",
    fileHint: "Collez le contenu du fichier ou déposez le fichier ici.",
    chooseFile: "Choisir un fichier",

    sign: "Signer une demande",
    signText:
      "Ouvrez une demande provenant de votre compte en lecture seule. Vous pourrez la vérifier avant de signer.",
    requestFile: "Fichier de demande",
    invalidRequest:
      "Cette demande n’est pas valide pour ce compte. Sélectionnez le compte correspondant et utilisez le fichier de demande le plus récent.",
    syncRequest: (outputs) => `Demande de synchronisation des paiements reçus (${outputs})`,
    syncRequestText:
      "La réponse indique lesquels de ces paiements ont été dépensés. Elle ne permet pas de transférer des fonds.",
    downloadResponse: "Télécharger la réponse",
    review: "Vérifier le paiement",
    to: "À",
    thisAccount: "Ce compte",
    amount: "Montant",
    fee: "Frais de réseau",
    total: "Total",
    expiry: "Expire au bloc",
    timeLeft: "Temps restant estimé",
    unknownRecipient:
      "Ce destinataire ne figure pas dans vos contacts. Confirmez avec lui l’empreinte de son adresse :",
    swap: "Échange de jetons",
    unusualOutput: (index) => `Ce paiement transfère des fonds vers la sous-adresse ${index}`,
    unusualOutputText: (amount) =>
      `Il manquera ${amount} à votre solde, sauf si votre portefeuille suit cette sous-adresse. Ne signez que si vous l’utilisez.`,
    holdToSign: "Maintenir pour signer",
    signReason: "Vos réglages de sécurité exigent votre mot de passe pour un paiement de ce montant.",
    signed:
      "Paiement signé. Pour l’envoyer, importez le fichier téléchargé dans votre compte en lecture seule.",
    responseSaved: "Réponse téléchargée. Importez-la dans votre compte en lecture seule.",

    exportKeys: "Exporter la clé de lecture",
    exportKeysText:
      "Toute personne disposant de ce fichier peut voir tous les paiements passés et futurs reçus sur ce compte, et vous ne pouvez pas révoquer cet accès.",
    oldGiftsTitle: "Les anciens liens cadeaux peuvent mettre vos fonds en danger",
    oldGiftsText:
      "Si ce compte a déjà créé un cadeau avec la version 0.11 ou une version antérieure, ou dans une autre application, toute personne disposant de ce fichier et du lien cadeau, même déjà utilisé, peut s’emparer de tous vos fonds. Dans ce cas, transférez d’abord vos fonds vers un nouveau compte.",
    oldGiftFoundTitle: "Ce compte a un ancien lien cadeau",
    oldGiftFoundText:
      "Toute personne disposant de ce fichier et de ce lien, même déjà utilisé, peut s’emparer de tous vos fonds. Transférez vos fonds vers un nouveau compte avant de partager le fichier.",
    downloadAnyway: "Télécharger quand même",
    exportKeysReason:
      "La clé de lecture permet de consulter de façon permanente les paiements reçus sur ce compte.",
    downloadKeys: "Télécharger la clé de lecture",

    addViewOnly: "Ajouter un compte en lecture seule",
    addViewOnlyText:
      "Importez une clé de lecture pour voir le solde d’un compte et préparer des paiements à signer. La première synchronisation analyse le registre, ce qui peut prendre du temps. Vous pouvez la suspendre.",
    name: "Nom du compte",
    nameRequired: "Donnez un nom à ce compte.",
    keysFile: "Fichier de clé de lecture",
    invalidKeys: "Ce fichier de clé de lecture n’est pas valide.",
    accountExists: "Ce compte figure déjà dans votre portefeuille.",
    addAccount: "Ajouter le compte",

    viewOnly: "Ce compte est en lecture seule",
    viewOnlyText:
      "Ici, vous pouvez voir les paiements reçus et préparer des envois. Ceux-ci doivent ensuite être signés sur votre appareil de signature.",
    sync: "Synchroniser avec votre appareil de signature",
    synced: "Votre solde est à jour. Il n’y a rien à synchroniser.",
    unsynced: (amount) =>
      `Vous avez reçu ${amount}, mais ce montant ne figure pas encore dans votre solde. Seul votre appareil de signature peut confirmer qu’il n’a pas été dépensé.`,
    downloadSyncRequest: "Télécharger la demande",

    prepare: "Préparer un paiement",
    recipient: "Adresse du destinataire",
    invalidRecipient: "Saisissez une adresse MobileCoin valide.",
    preparePayment: "Préparer le paiement",
    prepareFailed: "Impossible de préparer le paiement",
    errors: {
      other: "Vérifiez votre connexion et réessayez.",
    },

    prepared: "Paiements préparés",
    awaitingSignature: (amount) => `${amount}, en attente de signature`,
    readyToSend: (amount) => `${amount}, paiement signé et prêt à être envoyé`,
    downloadRequest: "Télécharger la demande à signer",
    cancelPayment: "Annuler le paiement",
    reviewAndSend: "Vérifier et envoyer",

    importResponse: "Importer une réponse",
    responseFile: "Fichier de votre appareil de signature",
    invalidResponse: "Ce fichier ne correspond à aucune demande de ce compte.",
    responseImported: "Réponse importée",
  },
  spend: {
    fee: "Frais de réseau",
    total: "Total",
    youReceive: "Vous recevez",
    remaining: "Solde restant",
    account: "Compte",
    sending: "Envoi en cours…",
    cannotPrepare: "Impossible de préparer ce paiement",
    tryAgain: "Réessayer",
    passwordRequired: (amount) => `Mot de passe requis à partir de ${amount}.`,
    unusualFee: {
      title: "Les frais de réseau sont anormalement élevés",
      advice:
        "Cela peut être temporaire, ou un serveur indique peut-être de faux frais. Réessayez plus tard, sauf si vous tenez à les payer.",
      usual: "Frais habituels",
      allow: "Autoriser ces frais",
    },
    repeats: {
      alreadyPaid: "Vous avez déjà envoyé un paiement pour cette demande",
      alreadyPaidAddress: "Vous avez déjà envoyé un paiement à cette adresse",
      alreadyPaidAdvice: "Ne continuez que si vous souhaitez envoyer un autre paiement.",
      invoiceAdvice:
        "Avant de payer à nouveau, ouvrez la page de paiement pour voir l’état actuel de la facture.",
      paidInFull: "Vous avez déjà payé cette demande en totalité",
      paidInFullAdvice: "Ne continuez que si vous souhaitez la payer à nouveau.",
      sentInTotal: (amount) => `Vous avez envoyé ${amount} au total.`,
      sentInBatch:
        "Un paiement à plusieurs destinataires incluait cette demande, mais sa part n’est pas connue sur cet appareil.",
      includesAccounts: (names) => `Cela inclut les paiements de vos autres comptes : ${names}.`,
      lastPaidOn: (day) => `Votre dernier paiement date du ${day}.`,
      justPaid: "Vous venez de payer ce destinataire",
      justPaidText: (amount) =>
        `Votre paiement de ${amount} a été confirmé. Si vous continuez, vous enverrez un autre paiement.`,
      earlierPayment: "Vous avez déjà lancé un paiement vers ce destinataire",
      earlierPaymentText: (amount) =>
        `Votre paiement de ${amount} n’a pas été confirmé. Si vous continuez, les deux paiements pourraient aboutir.`,
      viewPayment: "Voir le paiement",
      fromAccount: (name) => `Le paiement précédent provient de votre compte « ${name} ».`,
      earlierGift: "Vous avez déjà lancé un cadeau de ce montant",
      morePayments: (count) =>
        count === 1 ? "Il y a 1 autre paiement similaire." : `Il y a ${count} autres paiements similaires.`,
      notSent: "Ce paiement n’a pas été envoyé, car il pourrait faire doublon",
    },
  },
};
