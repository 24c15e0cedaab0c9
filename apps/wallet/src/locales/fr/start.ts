import type { Catalog } from "../catalog.ts";

export const start: Pick<
  Catalog,
  "credentials" | "errors" | "ledger-device" | "pay/return-link" | "shell" | "start"
> = {
  credentials: {
    continue: "Continuer",
    done: "Terminé",
    password: "Mot de passe",
    confirmPassword: "Confirmer le mot de passe",
    passwordHint:
      "Il déverrouille le portefeuille sur cet appareil. Utilisez au moins 8 caractères, par exemple quatre mots pris au hasard.",
    passwordTooShort: "Utilisez au moins 8 caractères.",
    passwordTooEasy: "Ce mot de passe est facile à deviner. Essayez plusieurs mots sans rapport entre eux.",
    passwordMismatch: "Les mots de passe ne correspondent pas.",
    show: "Afficher",
    hide: "Masquer",
    showPassword: "Afficher le mot de passe",
    hidePassword: "Masquer le mot de passe",
    capsLock: "La touche Verr. Maj est activée.",
    enterPassword: "Saisissez votre mot de passe",

    downloadBackup: "Télécharger la sauvegarde",
    backupDownloaded: "Sauvegarde téléchargée",
    restoreText: "Saisissez votre phrase de récupération mot par mot, ou collez-la en une ou plusieurs fois.",
    wordLabel: (position) => `Mot ${position}`,
    editWord: "Modifier le mot",
    suggestions: "Mots suggérés",
    prefixHint: "Les quatre premières lettres de chaque mot suffisent.",
    enteredWords: "Mots saisis",
    wordCount: (count) => (count < 2 ? `${count} mot saisi` : `${count} mots saisis`),
    phraseValid: "Cette phrase de récupération est valide",
    shortPhrase: (count) => `Votre phrase ne compte-t-elle que ${count} mots ?`,
    shortPhraseAdvice:
      "La plupart des phrases de récupération comptent 24 mots. Une partie de phrase peut sembler valide, mais elle ouvre un autre compte, qui sera vide. Si votre copie comporte d’autres mots, saisissez-les.",
    useShortPhrase: (count) => `Continuer avec ${count} mots`,
    rootEntropy: "Les fautes de frappe sont indétectables dans l’entropie racine",
    rootEntropyAdvice:
      "Un seul caractère erroné ouvre un autre compte, qui sera vide. Comparez chaque caractère avec votre copie.",
    invalidRootEntropy: "Cette entropie racine n’est pas valide",
    invalidRootEntropyAdvice: (count) =>
      `L’entropie racine compte 64 caractères, uniquement 0–9 et a–f. Caractères saisis : ${count}.`,
    unknownWord: (position, word) => `Le mot ${position}, « ${word} », n’est pas valide`,
    unknownWordAdvice: "Vérifiez l’orthographe sur votre copie papier.",
    wrongLength: (count) => (count < 2 ? `${count} mot détecté` : `${count} mots détectés`),
    wrongLengthAdvice:
      "Une phrase de récupération compte généralement 12 ou 24 mots. Vérifiez qu’aucun mot n’a été oublié ou répété.",
    wrongChecksum: "Cette phrase de récupération n’est pas valide",
    wrongChecksumAdvice:
      "Chaque mot est valide, mais il se peut que l’un d’eux soit erroné ou que deux soient inversés. Comparez-les à votre copie papier.",
    partialPhraseAdvice:
      "La plupart des phrases de récupération comptent 24 mots. Si votre copie comporte d’autres mots, saisissez-les. Sinon, vérifiez chaque mot et leur ordre.",
    corrections: "Ne choisissez une correction que si elle correspond à votre copie papier :",
    useWord: (position, word) => `Remplacer le mot ${position} par « ${word} »`,
    swapWords: (position) => `Inverser les mots ${position} et ${position + 1}`,
    chooseFile: "Importer une sauvegarde ou une phrase",
    dropFile: "Vous pouvez aussi déposer un fichier ici.",
    fileTooLarge: "Ce fichier est trop volumineux pour être une sauvegarde ou une phrase de récupération.",
    otherWallets: {
      signalTitle: "Vous utilisiez Signal ?",
      signalPhrase:
        "Dans Signal, ouvrez Paramètres, puis Paiements, et choisissez « Phrase de récupération » dans le menu. Saisissez ces 24 mots. Votre code PIN et votre clé de sauvegarde Signal ne fonctionneront pas ici.",
      signalBalance:
        "Signal utilise le service Fog de MobileCoin. Si ce portefeuille l’utilise aussi, les deux applications affichent le même solde, et aucune recherche de fonds n’est nécessaire.",
      signalLimits:
        "Les noms et les notes de Signal n’apparaîtront pas. Signal pour Android affiche une autre adresse pour le même compte. Vous pouvez utiliser l’une ou l’autre.",
      desktopTitle: "Vous utilisiez le portefeuille de bureau ?",
      desktopPhrase:
        "Saisissez la phrase de 24 mots de votre compte. Pour un compte plus ancien, collez plutôt son entropie de 64 caractères. Ne saisissez jamais la phrase d’un portefeuille matériel.",
      desktopScan:
        "Sauf si vous aviez activé le service Fog de MobileCoin pour ce compte, vous aurez ici une nouvelle adresse, et votre solde n’apparaîtra qu’après une recherche de fonds. Les paiements reçus par la suite à votre ancienne adresse nécessiteront une nouvelle recherche.",
      desktopLimits:
        "Les contacts et les codes cadeaux non récupérés n’apparaîtront pas. Annulez d’abord ces codes dans le portefeuille de bureau.",
    },

    phraseTitle: "Votre phrase de récupération",
    phraseText: (count) =>
      `Si cet appareil est perdu ou endommagé, ces ${count} mots permettent de restaurer votre compte sur n’importe quel autre. Toute personne qui les connaît peut s’emparer de vos fonds.`,
    phrasePrivate: "Assurez-vous que personne ne peut voir votre écran.",
    phrasePaper:
      "Notez les mots sur papier. Les photos et les applications de notes sont plus facilement accessibles à des tiers.",
    phraseNeverShare: "Ne les communiquez jamais. Aucun service d’assistance ne vous les demandera.",
    holdToReveal: "Maintenir pour afficher",
    hidePhrase: "Masquer la phrase",
    phraseHidden: "Phrase de récupération, masquée",
    phraseWritten: "Je l’ai notée",
    passwordManager: "Enregistrer dans un gestionnaire de mots de passe",
    clipboardWarning:
      "Les autres applications de cet appareil peuvent lire votre presse-papiers. Copiez autre chose une fois que vous avez terminé.",
    copyPhrase: "Copier la phrase",
    legacyPhrase: "Cet ancien compte utilise 16 groupes de 4 caractères à la place des mots.",

    quizText:
      "Saisissez ces trois mots à partir de votre copie papier pour confirmer que vous pouvez restaurer ce compte.",
    quizMissing: "Saisissez cette partie de votre phrase de récupération.",
    quizWrong:
      "Ces mots ne correspondent pas à votre phrase de récupération. Vérifiez leurs numéros et réessayez.",
    verify: "Vérifier",
    phraseLost: "Je ne retrouve pas ma phrase",
    groupLabel: (position) => `Groupe ${position}`,
    quizDone: "Phrase de récupération vérifiée",
    quizDoneText: (date) =>
      `Conservez-la en lieu sûr, à l’abri des regards. Nous vous conseillons de la vérifier de nouveau le ${date}.`,
  },
  errors: {
    errors: {
      WrongPassphrase: "Mot de passe incorrect. Réessayez.",
      WrongPasskey: "Cette clé d’accès ne déverrouille plus le portefeuille. Utilisez votre mot de passe.",
      PasskeyCanceled: "La demande de clé d’accès a été annulée ou n’a pas pu être vérifiée. Réessayez.",
      PasskeyUnsupported:
        "Ce navigateur ou ce gestionnaire de clés d’accès ne permet pas de déverrouiller le portefeuille. Utilisez votre mot de passe.",
      NoVault:
        "Il n’y a plus de portefeuille dans ce navigateur. Actualisez la page pour en créer ou en restaurer un.",
      VaultExists:
        "Un autre portefeuille a été créé dans ce navigateur. Rien n’a donc été modifié. Ouvrez le portefeuille dans un nouvel onglet pour le déverrouiller.",
      Locked: "Le portefeuille est verrouillé. Déverrouillez-le et réessayez.",
      AccountExists: "Ce compte figure déjà dans votre portefeuille.",
      NameTaken: "Un autre compte porte déjà ce nom. Choisissez-en un autre.",
      AccountsChanged:
        "Un compte a été ajouté dans un autre onglet. Rien n’a donc été modifié. Notez sa phrase de récupération ou téléchargez une nouvelle sauvegarde, puis revenez en arrière et recommencez.",
      UnknownAccount: "Ce compte a été retiré.",
      InvalidPhrase: "Cette phrase de récupération n’est pas valide.",
      UnsupportedAccountIndex:
        "Ce fichier de clés correspond à un compte supplémentaire d’une phrase de récupération. Ce portefeuille ne peut restaurer que le premier compte. Envoyez plutôt les fonds depuis le portefeuille qui a créé le fichier.",
      InvalidBackup:
        "Ce fichier n’est pas une sauvegarde de portefeuille, ou il est endommagé. Essayez avec une autre copie.",
      Damaged:
        "Certaines données du portefeuille sont endommagées dans ce navigateur. Vos fonds ne sont pas affectés. Restaurez le portefeuille avec votre phrase de récupération ou une sauvegarde.",
      TooNew:
        "Ces données ont été enregistrées par une version plus récente du portefeuille. Actualisez la page pour le mettre à jour.",
      StorageFull: "Le stockage de cet appareil est saturé. Libérez de l’espace et réessayez.",
      StorageUnavailable:
        "Ce navigateur empêche le portefeuille de stocker des données. Autorisez les données de ce site ou quittez la navigation privée.",
      WorkerUnavailable:
        "Le portefeuille n’a pas pu démarrer. Actualisez la page ou mettez à jour votre navigateur.",
    },
    partFailed: {
      gifts: "Impossible d’ouvrir vos cadeaux",
      requests: "Impossible d’ouvrir vos demandes de paiement",
      archive: "Impossible d’ouvrir vos paiements antérieurs à la resynchronisation",
      scans: "Impossible de vérifier si une analyse de récupération est nécessaire",
    },
    tryAgain: "Réessayer",
    notTextFile:
      "Ce fichier ne peut pas être lu comme du texte. Choisissez-en un autre ou enregistrez-le avec l’encodage UTF-8.",
    unexpectedError: "Une erreur s’est produite. Réessayez.",
  },
  "ledger-device": {
    connect: "Connecter un Ledger",
    connectText: "Votre clé de dépense reste sur votre Ledger, où vous approuvez chaque paiement.",
    steps: {
      plugIn: "Branchez votre Ledger et déverrouillez-le.",
      openApp: "Ouvrez-y l’application MobileCoin et fermez Ledger Live.",
      allow:
        "Sélectionnez Connecter, choisissez votre Ledger et autorisez la synchronisation sur l’appareil.",
    },
    connectNote: "Ce navigateur enregistre une clé de lecture qui affiche votre solde et votre activité.",
    startText:
      "Votre Ledger est connecté. Le portefeuille analyse les blocs pour trouver les fonds de ce compte.",
    options: {
      title: "Options avancées",
      index: "Index du compte",
      indexHint:
        "Chaque index est un compte distinct. Votre Ledger ne peut afficher que l’adresse du compte 0.",
      indexInvalid: "Saisissez un nombre entier, comme 0 ou 1",
      fog: "Utiliser une adresse Fog",
      fogHint:
        "Permet aux portefeuilles mobiles de trouver vos fonds si vous y restaurez ce compte. Créer l’adresse expose brièvement votre clé de dépense à cet ordinateur. Utilisez uniquement un ordinateur de confiance.",
    },
    connectAction: "Connecter",
    connectFailed: "Connexion à votre Ledger impossible",
    unsupported: "Ce navigateur ne peut pas se connecter à un Ledger",
    passwordText: "Votre mot de passe chiffre la clé de lecture de votre compte dans ce navigateur.",
    prompts: {
      connecting: "Connexion à votre Ledger",
      keyImages: "Vérification de vos fonds sur votre Ledger",
      approveSync: "Autorisez la synchronisation sur votre Ledger",
      approveTransaction: "Vérifiez le paiement sur votre Ledger",
      signing: "Signature en cours. Laissez votre Ledger branché.",
    },
    progress: (current, total) => `${current} sur ${total}`,
    blindAdvice:
      "Sur ce réseau, votre Ledger ne peut afficher ni le montant ni le destinataire. Il n’affiche que ce hachage. N’approuvez le paiement que si vous faites confiance à cet ordinateur.",
    hash: "Hachage de la transaction",
    alteredAddress: (address) =>
      `Votre Ledger ne connaît pas le serveur Fog du destinataire et affiche donc son adresse sous la forme ${address}.`,
    ownFundsAdvice: (address) =>
      `Ces fonds restent sur votre compte. Votre Ledger affiche donc « Receive » avec votre adresse, ${address}. Vérifiez les frais avant d’approuver.`,
    reviewAdvice:
      "Ne l’approuvez que si le montant, le destinataire et les frais affichés sur l’appareil sont corrects.",
    cancel: "Annuler",
    confirm: "Confirmer sur le Ledger",
    notSent: "Non envoyé. Aucuns fonds n’ont quitté votre compte.",
    address: {
      title: "Vérifier sur le Ledger",
      setFog: (setting) =>
        `Dans l’application MobileCoin de votre Ledger, ouvrez Settings, choisissez « ${setting} » et appuyez sur les deux boutons.`,
      compare: "Ouvrez Address et comparez chaque page.",
      mismatch: "En cas de différence, n’utilisez pas cette adresse.",
      unknownFog:
        "Votre Ledger ne connaît pas ce serveur Fog et ne peut afficher votre adresse que sans Fog.",
      otherIndex:
        "Votre Ledger ne peut afficher que l’adresse du compte 0. Pour vérifier ce compte, connectez-le à un autre ordinateur et comparez les adresses.",
    },

    unverifiedTitle: "Votre solde est peut-être incomplet",
    unverified: (amounts) =>
      `Ce compte a reçu ${amounts}, monnaie rendue comprise, qui ne figurent pas encore dans votre solde. Votre Ledger doit vérifier si ces fonds ont été dépensés.`,
    unverifiedHidden:
      "Ce compte a reçu des fonds qui ne figurent pas encore dans votre solde. Votre Ledger doit vérifier s’ils ont été dépensés.",
    verify: "Vérifier avec le Ledger",
    verifyFailed: "Impossible de vérifier votre solde",
    account: "Compte Ledger",
    accountText:
      "La phrase de récupération est celle que vous avez notée en configurant votre Ledger. Ne la saisissez jamais dans ce portefeuille.",
    removeText:
      "Le compte sera supprimé de ce navigateur. Vous pourrez l’ajouter de nouveau avec votre Ledger.",
    unavailable:
      "Les cadeaux, les échanges et la signature hors ligne ne sont pas disponibles pour un compte Ledger. Changez de compte.",
  },
  "pay/return-link": {
    returnTo: (host) => `Retourner sur ${host}`,
  },
  shell: {
    home: "Accueil",
    send: "Envoyer",
    receive: "Recevoir",
    contacts: "Contacts",
    settings: "Réglages",
    pending: "paiements en attente",
    lock: "Verrouiller",
    notFound: "Page introuvable",
    notFoundDetail: "Ce lien est peut-être incomplet ou obsolète.",
    accountRemoved: {
      title: (name) => `Le compte « ${name} » a été retiré de ce portefeuille`,
      detail:
        "Vérifiez quel compte est sélectionné avant d’envoyer ou de recevoir. Un paiement déjà confirmé peut encore aboutir.",
      dismiss: "Ignorer",
    },
    goHome: "Retour à l’accueil",
    loadFailed: "Impossible de charger cette page",
    loadFailedDetail: "Vérifiez votre connexion et réessayez.",
    crashed: "Une erreur s’est produite",
    crashedDetail:
      "Cette page n’a pas pu s’afficher. Si vous étiez en train d’envoyer un paiement, vérifiez son statut sur l’accueil avant de le renvoyer.",
    retry: "Réessayer",
    updateReady: "Une mise à jour est prête. Elle sera appliquée à la prochaine ouverture du portefeuille.",
    openFailed: "Impossible d’ouvrir le portefeuille",
    openFailedDetail:
      "Vérifiez votre connexion et réessayez. N’effacez pas les données de ce site, sauf si vous avez votre phrase de récupération ou une sauvegarde.",
    accountFailedDetail:
      "Impossible d’ouvrir vos comptes. Vos fonds ne sont pas affectés. Téléchargez une sauvegarde et notez vos phrases de récupération avant d’effacer les données de ce site.",
    phraseOf: (name) => `Phrase de récupération de « ${name} »`,
    technicalDetails: "Détails techniques",
    networks: {
      main: "Réseau principal",
      test: "Réseau de test",
      development: "Réseau de test local",
      custom: "Réseau personnalisé",
    },
    noValue: "Fonds sans valeur",
    notMain: "Vérifiez avant de payer",
    networkUnknown: "Impossible de charger les paramètres du réseau",
    networkUnknownDetail:
      "Le portefeuille n’a pas pu déterminer quel réseau ce site utilise. Vérifiez votre connexion et réessayez. Sur un Wi-Fi public, vous devrez peut-être d’abord vous identifier.",
    stillFailing: "Le problème persiste ?",
    useMainDetail:
      "Ce site ne fournit peut-être pas de paramètres réseau. Vous pouvez vous connecter directement au réseau principal, où les fonds ont une valeur réelle, et modifier ce choix plus tard dans les réglages.",
    useMain: "Utiliser le réseau principal",
    networkChange: {
      title: "Ce site a changé de réseau",
      detail:
        "Chaque réseau a ses propres soldes. Si vous changez de réseau, vous conservez vos comptes et vos fonds restent sur l’ancien réseau. Si ce changement vous surprend, contactez l’opérateur du site.",
      previous: "Ancien réseau",
      next: "Nouveau réseau",
      accept: "Changer de réseau",
    },
    fogChange: {
      title: "Ce site a changé de fournisseur Fog",
      detail:
        "Le fournisseur Fog retrouve vos paiements et fait partie de votre adresse. Si vous en changez, vous aurez une nouvelle adresse, et les fonds envoyés à l’ancienne n’apparaîtront peut-être qu’après une recherche de fonds. Si ce changement vous surprend, contactez l’opérateur du site.",
      previous: "Ancien fournisseur",
      next: "Nouveau fournisseur",
      provider: "Fournisseur",
      previousReportId: "Ancien ID de rapport",
      nextReportId: "Nouvel ID de rapport",
      previousKey: "Empreinte de l’ancienne clé",
      nextKey: "Empreinte de la nouvelle clé",
      accept: "Changer de fournisseur",
    },
    otherFog: {
      backup: "Votre sauvegarde utilise un autre fournisseur Fog",
      vault: "Votre portefeuille utilisait un autre fournisseur Fog",
    },
    noFog: "Aucun",
    cutOff: "Ce site ne se connecte plus à vos anciens serveurs",
    cutOffDetail:
      "Si vous ne changez pas, le portefeuille risque de ne plus pouvoir actualiser votre solde ni envoyer de paiements ici. Vos fonds ne sont pas affectés, et vous pouvez toujours afficher votre phrase de récupération et télécharger une sauvegarde. Vous pourrez changer plus tard dans les Réglages.",
    customChain: (chainId) => `Réseau personnalisé (ID de chaîne « ${chainId} »)`,
    networkNotSaved:
      "Impossible d’enregistrer vos réglages réseau. Ils peuvent manquer dans les sauvegardes.",
    keepNetwork: "Ne pas changer",
    keepNetworkDetail:
      "Si vous ne changez pas, le portefeuille ne recevra plus les mises à jour réseau de ce site. Après une mise à niveau des serveurs, il risque de ne plus se connecter tant que vous n’aurez pas choisi le réseau de ce site dans Réglages.",
    rescueBackup:
      "Vous avez un portefeuille à cette adresse. Téléchargez sa sauvegarde, puis restaurez-la à l’adresse sécurisée avec votre mot de passe.",
    browser: {
      insecure: {
        title: "Connexion sécurisée requise",
        detail:
          "Cette page a été chargée sans HTTPS. D’autres personnes sur votre réseau pourraient la modifier, et votre navigateur désactive des fonctionnalités nécessaires à l’envoi de paiements.",
        advice:
          "Ouvrez le portefeuille à une adresse commençant par https://, ou via localhost sur l’ordinateur qui l’héberge.",
      },
      storageBlocked: {
        title: "Les données du site sont bloquées",
        detail:
          "Le portefeuille doit stocker vos clés chiffrées dans ce navigateur, mais celui-ci l’en empêche.",
        advice:
          "Autorisez les cookies et les données de ce site dans les paramètres de votre navigateur, puis actualisez la page.",
      },
      unsupported: {
        title: "Ce navigateur n’est pas compatible",
        detail: "Le portefeuille a besoin de fonctionnalités absentes ou désactivées dans ce navigateur.",
        advice:
          "Utilisez la dernière version de Chrome, Edge, Firefox ou Safari. Si le mode Isolement ou un réglage de sécurité similaire est activé, ajoutez une exception pour ce site.",
      },
    },
    missing: (features) => `Fonctionnalités manquantes : ${features}`,
  },

  start: {
    accountName: "Mon compte",
    back: "Retour",
    continue: "Continuer",
    tryAgain: "Réessayer",

    welcomeTitle: "Bienvenue sur MobileCoin",
    welcomeText:
      "Envoyez et recevez des paiements en toute confidentialité. Aucune inscription n’est nécessaire et vos clés restent dans ce navigateur.",
    createWallet: "Créer un portefeuille",
    haveWallet: "J’ai déjà un portefeuille",

    offer: "Offre d’échange",
    offerLocked:
      "Déverrouillez votre portefeuille pour vérifier cette offre. Rien n’est échangé sans votre confirmation.",
    offerNoWallet:
      "Ce lien contient une offre d’échange de jetons. Pour la vérifier, restaurez votre portefeuille ou créez-en un. Un nouveau portefeuille est vide et doit être approvisionné avant d’accepter.",
    request: "Demande de paiement",
    requestLocked:
      "Déverrouillez votre portefeuille pour la vérifier. Rien n’est envoyé sans votre confirmation.",
    requestNoWallet:
      "Ce navigateur n’a pas encore de portefeuille. Restaurez le vôtre ou payez avec une autre application. Un nouveau portefeuille est vide et doit d’abord être approvisionné.",
    unlockTitle: "Ravis de vous revoir",
    unlock: "Déverrouiller",
    unlockWithPasskey: "Utiliser une clé d’accès",
    orPassword: "ou utilisez votre mot de passe",
    forgotPassword: "Mot de passe oublié ?",

    forgotTitle: "Mot de passe oublié ?",
    forgotText:
      "Votre mot de passe ne peut pas être réinitialisé, car personne d’autre que vous ne le connaît. Vous pouvez restaurer votre portefeuille avec votre phrase de récupération, ou avec un fichier de sauvegarde et son mot de passe.",
    forgotWarningTitle: "La restauration remplace ce portefeuille",
    forgotWarning:
      "Tous les comptes, contacts et notes de ce navigateur seront remplacés. Téléchargez d’abord une sauvegarde, au cas où vous retrouveriez votre mot de passe.",
    restoreWallet: "Restaurer le portefeuille",

    restoreTitle: "Restaurer votre portefeuille",
    newPasswordTitle: "Créer un mot de passe",
    newPasswordText: "Votre mot de passe chiffre votre phrase de récupération dans ce navigateur.",

    backupTitle: "Restaurer une sauvegarde",
    backupText: (name) =>
      `Saisissez le mot de passe que vous utilisiez lors de l’enregistrement de « ${name} ».`,

    noAccountTitle: "Ajouter un compte",
    noAccountText: "Ce portefeuille ne contient pas encore de compte.",
    createAccount: "Créer un compte",
    restoreAccount: "Utiliser une phrase de récupération",

    failedTitle: "Impossible d’ouvrir le portefeuille",

    quizTitle: "Vérifier votre phrase de récupération",

    storageCleared: {
      title: "Ne fermez pas cet onglet et ne l’actualisez pas",
      text: "Ce navigateur a supprimé les données de votre portefeuille. Cet onglet contient peut-être la seule copie de vos clés : enregistrez le portefeuille dès maintenant.",
      locked:
        "Ce navigateur a supprimé les données de votre portefeuille, et cet onglet contient peut-être la seule copie de vos clés. Déverrouillez le portefeuille pour le réenregistrer.",
      save: "Réenregistrer le portefeuille",
      viewPhrase: "Voir la phrase de récupération",
      saved:
        "Portefeuille enregistré. Si un paiement était en attente, consultez l’historique avant de le renvoyer.",
      saveFirst: "Enregistrez de nouveau le portefeuille avant de recharger.",
      otherWallet:
        "Un autre portefeuille, ou une autre copie de celui-ci, est maintenant enregistré dans ce navigateur. Téléchargez une sauvegarde, ouvrez le portefeuille dans un nouvel onglet, puis importez-la dans Réglages. Cet autre portefeuille conserve son mot de passe et ses options de sécurité.",
    },

    damagedWarning: "Tous les comptes, contacts et notes de ce navigateur seront remplacés.",
  },
};
