import type { Catalog } from "../catalog.ts";

export const settings: Pick<
  Catalog,
  | "prices"
  | "settings"
  | "settings/about"
  | "settings/appearance"
  | "settings/install"
  | "settings/lock"
  | "settings/network"
  | "settings/rates"
  | "settings/verification"
> = {
  prices: {
    title: "Devise locale",
    disclosure: (provider) =>
      `Les cours sont fournis par ${provider}. Ce service voit votre adresse IP, votre devise, le site de ce portefeuille et les moments où celui-ci est ouvert. Il ne voit jamais vos adresses, vos soldes ni vos paiements.`,
    currency: "Devise",
    currencyOption: (code, name) => `${code} – ${name}`,
    turnOn: "Activer",
    turnOff: "Désactiver",
    saveFailed: "Impossible d’enregistrer ce réglage. Réessayez.",
    approximately: (value) => `≈ ${value}`,
    testFunds: "(fonds de test, sans valeur réelle)",
  },
  settings: {
    title: "Réglages",
    walletSection: "Portefeuille",
    privacySection: "Confidentialité et réseau",
    appSection: "Application",
    titles: {
      accounts: "Comptes et sauvegarde",
      lock: "Sécurité",
      devices: "Autres appareils",
      signing: "Signature hors ligne",
      programs: "Vérification des serveurs",
      network: "Réseau",
      learned: "Journal de confidentialité",
      rates: "Devise locale",
      look: "Langue et apparence",
      install: "Installer l’application",
      about: "À propos",
    },
    backupNeeded: (accounts) => `Sauvegardez la phrase de récupération pour ${accounts}`,
    accountsDetail: "Phrase de récupération, mot de passe et sauvegardes",
    lockDetail: "Clé d’accès, verrouillage automatique et paiements élevés",
    devicesSeen: (count) =>
      count < 2
        ? `${count} transaction depuis un autre appareil`
        : `${count} transactions depuis d’autres appareils`,
    devicesNone: "Aucun paiement détecté depuis un autre appareil",
    signingDetail: "Conservez vos clés sur un appareil hors ligne",
    verification: {
      verified: "Les serveurs exécutent le logiciel publié",
      rejected: "La vérification d’un serveur a échoué",
      simulated: "Simulée sur ce réseau de développement",
      unchecked: "Aucun serveur vérifié pour le moment",
    },
    privacyDetail: "Ce que les serveurs et les destinataires peuvent savoir",
    ratesOff: "Affichez les montants en euros, en dollars, etc.",
    ratesUnfinished: (host) => `Terminez la configuration des cours de ${host}`,
    ratesFrom: (currency, host) => `${currency}, cours fournis par ${host}`,
    themes: { system: "Thème du système", light: "Thème clair", dark: "Thème sombre" },
    installDetail: "Ajoutez le portefeuille à votre écran d’accueil",
    installed: "Installée sur cet appareil",
    aboutDetail: "Version, licences et données stockées",
    notFound: "Réglage introuvable",
    notFoundDetail: "Ce lien est peut-être obsolète.",
    allSettings: "Accéder aux réglages",
    fileLoaded: (kilobytes) => `Fichier chargé (${kilobytes} Ko)`,
    removeFile: "Retirer le fichier",
    restart: "Redémarrer le portefeuille",
    restartDetail:
      "Vous devrez de nouveau déverrouiller le portefeuille. Les paiements en attente ne sont pas affectés.",
  },

  "settings/about": {
    title: "À propos",
    intro:
      "Un portefeuille MobileCoin open source qui fonctionne dans votre navigateur. Tout le monde peut l’examiner, le modifier et l’héberger.",
    version: "Version",
    versionWithBuild: (version, build) => `${version} (build ${build})`,
    license: "Licence",
    licenses: "Licences tierces",
    updateReady: "Mise à jour prête",
    updateReadyDetail: "Elle sera appliquée à la prochaine ouverture du portefeuille.",
    storedData: "Où sont stockées vos données",
    locations: {
      encrypted: "Dans ce navigateur, chiffrées",
      encryptedDetail:
        "Phrases de récupération, contacts, notes, paiements, réglages et journal de confidentialité.",
      unencrypted: "Dans ce navigateur, non chiffrées",
      unencryptedDetail:
        "Langue, thème, préférences de l’appareil, réseau sélectionné, serveurs auxquels le portefeuille peut se connecter, ainsi que l’application elle-même.",
      network: "Sur le réseau",
      networkDetail:
        "Vos fonds, accessibles uniquement avec vos clés. Ils ne dépendent pas de ce navigateur.",
      nowhere: "Jamais stocké",
      nowhereDetail:
        "Votre mot de passe. Ce portefeuille n’a de compte sur aucun serveur : personne ne peut donc réinitialiser votre mot de passe.",
    },
    persistence: "Protection du stockage",
    persistent: "Activée. Ce navigateur ne supprimera pas automatiquement les données du portefeuille.",
    notPersistent:
      "Désactivée. Ce navigateur peut supprimer les données du portefeuille si l’espace vient à manquer ou si vous ne l’ouvrez pas pendant un certain temps. Conservez votre phrase de récupération ou une sauvegarde.",
    report: "Rapport de diagnostic",
    reportDetail:
      "Joignez ce rapport à vos demandes d’assistance. Il décrit le portefeuille et ses connexions, et ne contient ni phrase de récupération, ni adresse de portefeuille, ni montant, ni nom. Relisez-le avant de le partager.",
    show: "Voir le rapport",
    save: "Télécharger le rapport",
    fileName: "rapport-portefeuille",
  },

  "settings/appearance": {
    title: "Langue et apparence",
    theme: "Thème",
    system: "Système",
    systemDetail: "Suit le mode clair ou sombre de votre appareil.",
    light: "Clair",
    dark: "Sombre",
    storageNote:
      "Ces préférences sont enregistrées sans chiffrement dans ce navigateur. Elles s’appliquent donc aussi lorsque le portefeuille est verrouillé.",
  },

  "settings/install": {
    title: "Installer l’application",
    intro:
      "Installez le portefeuille pour l’ouvrir comme n’importe quelle application, dans sa propre fenêtre.",
    install: "Installer",
    installed: "Le portefeuille est installé",
    installedDetail:
      "La suppression de l’application peut effacer ses données. Conservez votre phrase de récupération en lieu sûr.",
    manual:
      "Ouvrez le menu de votre navigateur et cherchez « Installer », « Ajouter à l’écran d’accueil » ou « Ajouter au Dock ». Certains navigateurs ne permettent pas d’installer des applications web.",
    backUpFirst: "Sauvegardez d’abord votre portefeuille",
    iosStorage:
      "Sur iPhone et iPad, une application ajoutée à l’écran d’accueil ne partage pas le stockage de Safari : elle est donc vide au départ. Il vous faudra votre phrase de récupération ou un fichier de sauvegarde pour y restaurer votre portefeuille. Seul le fichier de sauvegarde contient vos contacts et vos notes.",
    manualStorage:
      "Avec certains navigateurs, l’application installée est vide au départ, et il vous faudra votre phrase de récupération ou un fichier de sauvegarde pour restaurer votre portefeuille.",
    backUp: "Sauvegarder le portefeuille",
    iosTitle: "Ajouter à l’écran d’accueil",
    iosSteps: {
      share: "Dans Safari, touchez « Partager » (ou •••, puis « Partager »).",
      add: "Touchez « Sur l’écran d’accueil », puis « Ajouter ».",
      restore: "Ouvrez la nouvelle application et restaurez votre portefeuille.",
    },
    iosEviction:
      "Safari peut supprimer les données d’un site que vous n’avez pas utilisé depuis sept jours. Les applications de l’écran d’accueil ne sont pas concernées.",
    hint: "Installer le portefeuille comme application",
    dismiss: "Ignorer la suggestion d’installation",
  },

  "settings/lock": {
    title: "Sécurité",
    autoLock: "Verrouillage automatique",
    autoLockText:
      "Le verrouillage efface vos clés de la mémoire vive. Les paiements en attente reprennent au déverrouillage.",
    lockAfter: "Délai d’inactivité avant verrouillage",
    duration: (minutes) =>
      minutes === 0
        ? "Ne jamais verrouiller"
        : minutes === 60
          ? "1 heure"
          : `${minutes} ${minutes < 2 ? "minute" : "minutes"}`,
    neverLockWarning:
      "Toute personne qui utilise cet appareil pendant que le portefeuille est ouvert peut envoyer vos fonds.",
    lockNow: "Verrouiller maintenant",
    passwordReason:
      "Cette modification réduit la sécurité de votre portefeuille. Votre mot de passe est donc requis.",

    passkey: "Clé d’accès",
    usePasskey: "Déverrouiller avec une clé d’accès",
    passkeyHint:
      "Utilisez votre empreinte digitale, votre visage, le code de l’appareil ou une clé de sécurité. Votre mot de passe reste valable, et vous en aurez besoin pour voir votre phrase de récupération.",
    passkeyNeedsDomain:
      "Les clés d’accès ne fonctionnent pas avec une adresse IP. Elles nécessitent un nom de domaine ou localhost.",
    passkeyUnsupported: "Ce navigateur ne permet pas le déverrouillage par clé d’accès.",
    passkeyReason:
      "Toute personne capable de déverrouiller cet appareil ou d’utiliser la clé d’accès pourra ouvrir votre portefeuille ici.",
    passkeyRemoved:
      "Clé d’accès retirée. Vous pouvez aussi la supprimer de votre gestionnaire de mots de passe.",

    largePayments: "Paiements élevés",
    requirePassword: "Exiger le mot de passe pour les paiements élevés",
    requirePasswordHint: "S’applique aussi aux cadeaux, aux échanges et à la signature hors ligne.",
    limit: "Seuil des paiements élevés",
    limitHint:
      "Votre mot de passe est requis pour tout paiement égal ou supérieur à ce montant. Saisissez 0 pour l’exiger à chaque fois.",
    limitInvalid: "Saisissez un montant, par exemple 100 ou 0,5.",
    networkReason:
      "Un réseau personnalisé définit les frais et les unités des jetons. Il pourrait donc contourner le contrôle des paiements élevés.",
    saveLimit: "Enregistrer le montant",

    privacy: "Confidentialité à l’écran",
    hideBalances: "Masquer les soldes",
    hideBalancesHint: "Les soldes sont remplacés par des points jusqu’à ce que vous appuyiez dessus.",
  },

  "settings/network": {
    title: "Réseau",
    intro:
      "Vos comptes fonctionnent sur tous les réseaux, mais chaque réseau a ses propres fonds et ses propres soldes.",
    current: (name) => `Réseau actuel : ${name}`,
    choose: "Choisir un réseau",
    main: "Réseau principal",
    mainDetail: "Les fonds ont une valeur réelle.",
    test: "Réseau de test",
    testDetail: "Pour faire des essais. Les fonds n’ont aucune valeur.",
    local: "Réseau local",
    served: (name) => `${name} (par défaut sur ce site)`,
    servedDetail: "Utilise les paramètres réseau fournis par ce site.",
    custom: "Personnalisé",
    customDetail: "Importez un fichier réseau ou saisissez des adresses de serveurs.",
    next: (name) => `Redémarrez pour vous connecter à « ${name} »`,
    nextDetail:
      "Vos comptes, contacts et notes sont conservés. Les fonds restent sur le réseau où vous les avez reçus et apparaissent dès que vous vous y connectez.",
    nodes: "Nœuds",
    fog: "Fog",
    noFog: "Aucun. Sans Fog, le portefeuille doit analyser tout le registre pour trouver les paiements.",
    asOf: "Dernière mise à jour",
    tokens: "Jetons",
    signedBy: "Signé par",
    signedDetail:
      "Vérifiez cette clé auprès de l’éditeur par un autre moyen. Son titulaire décide à quels serveurs votre portefeuille fait confiance.",
    connections: "Connexions autorisées",
    connectionsDetail:
      "Votre navigateur limite les connexions du portefeuille à ces serveurs, à ce site, ainsi qu’aux sources de cours et aux serveurs de destinataires que vous avez autorisés.",
    file: "Fichier réseau",
    fileHint: "Collez le contenu du fichier ou déposez le fichier ici.",
    chooseFile: "Choisir un fichier",
    invalidFile: (detail) => `Ce fichier réseau n’est pas valide. Détails : ${detail}`,
    invalidServers: (detail) => `Vérifiez les adresses des serveurs. Détails : ${detail}`,
    notSigned: "Ce fichier n’a pas de signature valide. Demandez une nouvelle copie à son éditeur.",
    expired: "Ce fichier a expiré. Demandez-en un nouveau à son éditeur.",
    use: "Utiliser ce réseau",
    servers: "Utiliser d’autres serveurs",
    serversDetail: (name) =>
      `Les serveurs doivent appartenir à « ${name} » et exécuter son logiciel publié. Le portefeuille n’envoie aucune donnée à un serveur dont la vérification échoue.`,
    consensus: "Nœuds de consensus",
    consensusHint: "Une adresse par ligne, par exemple mc://node.example/",
    fogView: "Fog view",
    fogViewHint: "Par exemple, fog-view://fog.example/",
    fogLedger: "Fog ledger",
    fogLedgerHint: "Par exemple, fog-ledger://fog.example/",
    withServers: (name) => `${name} (serveurs personnalisés)`,
    useServers: "Utiliser ces serveurs",
    insecure: "Sur les sites HTTPS, les navigateurs bloquent les adresses commençant par « insecure- ».",
  },

  "settings/rates": {
    intro:
      "Consultez la valeur de vos MOB et saisissez des montants dans votre devise. Seul le cours du MOB est disponible.",
    price: (amount, value) => `${amount} ≈ ${value}`,
    priceTime: (time) =>
      `Cours relevé à ${time}. Il est mis à jour toutes les 5 minutes tant que le portefeuille est ouvert.`,
    waiting: "Aucun cours pour le moment",
    waitingAdvice: (provider) =>
      `Le portefeuille n’a reçu aucun cours récent de ${provider}. Il réessaie toutes les 5 minutes.`,

    custom: "Utiliser une autre source de cours",
    url: "URL du cours",
    urlHint:
      "URL qui renvoie le cours du MOB au format JSON. Son serveur voit votre adresse IP et les moments où vous utilisez le portefeuille.",
    urlInvalid: "Saisissez une URL complète commençant par https://",
    load: "Charger les cours",
    reload: (host) => `Redémarrez pour vous connecter à ${host}`,
    reloadAdvice:
      "Le portefeuille doit redémarrer avant de pouvoir utiliser un nouveau serveur. Revenez ensuite ici pour sélectionner le cours.",
    selectPrice: "Quelle valeur correspond au prix de 1 MOB ?",
    noNumbers:
      "La réponse ne contient aucun cours. Consultez la documentation du fournisseur pour trouver la bonne URL.",
    currencyCode: "Code de la devise",
    currencyHint: "Trois lettres, par exemple EUR, USD ou CHF",
    currencyInvalid: "Saisissez un code de devise valide",
    failed: "Impossible de charger les cours",
    httpError: (status) =>
      `Le serveur a renvoyé l’erreur ${status}. Il faut peut-être ajouter une clé d’API à l’URL, ou vous avez peut-être atteint sa limite de requêtes.`,
    errors: {
      Unreachable:
        "Le serveur est inaccessible ou n’accepte pas les requêtes provenant d’autres sites. Vérifiez l’URL et votre connexion.",
      TooLong: "La réponse est trop volumineuse. Utilisez une URL qui ne renvoie que le cours du MOB.",
      NoJson:
        "La réponse n’est pas au format JSON. Utilisez l’URL de l’API du fournisseur, et non celle d’une page web.",
      NoNumber:
        "La réponse ne contient plus le cours que vous aviez sélectionné. Sélectionnez-le de nouveau.",
    },
  },

  "settings/verification": {
    title: "Vérification des serveurs",
    howItWorks: "Fonctionnement de la vérification",
    intro:
      "Les serveurs MobileCoin traitent une partie de vos requêtes dans des enclaves sécurisées, conçues pour que même l’opérateur du serveur ne puisse pas voir les données. Le portefeuille vérifie chaque enclave avant de lui envoyer la moindre donnée. Le journal de confidentialité indique ce que les opérateurs peuvent tout de même voir.",
    verdict: {
      verified: "Serveurs vérifiés",
      rejected: "La vérification d’un serveur a échoué",
      simulated: "La vérification est simulée",
      unchecked: "Aucun serveur vérifié pour le moment",
    },
    verdictDetail: {
      verified:
        "Tous les serveurs contactés jusqu’ici exécutent le logiciel publié dans une enclave sécurisée.",
      rejected:
        "Le serveur n’a pas pu prouver qu’il exécute un logiciel de confiance. Le portefeuille ne lui a donc pas envoyé vos données. Vous pouvez continuer à utiliser le portefeuille si d’autres serveurs sont disponibles.",
      simulated:
        "Ce réseau de développement n’a pas d’enclaves sécurisées, et c’est son opérateur qui signe les certificats. Celui-ci peut lire vos requêtes et voir qui vous payez. N’y conservez rien de valeur.",
      unchecked: "Les résultats s’affichent dès que le portefeuille se connecte au réseau.",
    },
    role: {
      fogView: "Trouve les paiements que vous recevez",
      fogLedger: "Vérifie quels fonds ont été dépensés",
      consensus: "Traite les paiements que vous envoyez",
      fogIngest: "Achemine les paiements aux destinataires",
    },
    name: {
      fogView: "Fog view",
      fogLedger: "Fog ledger",
      consensus: "Nœud de consensus",
      fogIngest: "Fog ingest",
    },
    at: (name, host) => `${name} (${host})`,
    verified: "Vérifié",
    simulated: "Simulé",
    rejected: "Échec",
    unchecked: "Pas encore vérifié",
    uncheckedDetail: {
      fogView: "Ce serveur est vérifié lors de la synchronisation du portefeuille.",
      fogLedger: "Ce serveur est vérifié lors de la synchronisation du portefeuille.",
      consensus: "Ce serveur est vérifié lorsque vous envoyez un paiement.",
      fogIngest: "Ce serveur est vérifié lorsque vous payez une personne dont le portefeuille utilise Fog.",
    },
    measured: "Mesuré par",
    measuredBy: {
      intel: "Le processeur de chaque serveur (Intel SGX)",
      development: "Chaque serveur, sur simple déclaration",
    },
    issuer: "Délivré par",
    issuedBy: {
      intel: "Intel (certificat racine intégré à ce portefeuille)",
      development: "L’opérateur de ce réseau",
    },
    compared: "Référence",
    comparedWith: (network, day) => `Logiciel publié pour « ${network} » à la date du ${day}`,
    checked: "Fréquence",
    checkedBefore: "À chaque connexion, avant tout envoi de données",
    software: "Logiciel",
    exactRelease: "Correspond à la version publiée",
    signedRelease: "Version acceptée, issue de l’éditeur de confiance",
    hardware: "Matériel",
    upToDate: "À jour",
    mitigated: (count) =>
      count < 2
        ? `${count} vulnérabilité connue, atténuée par ce logiciel`
        : `${count} vulnérabilités connues, toutes atténuées par ce logiciel`,
    reasons: {
      software: "Le logiciel du serveur ne correspond à aucune version publiée.",
      hardware: "Le matériel du serveur présente des vulnérabilités qui pourraient exposer vos données.",
      debug: "L’enclave est en mode débogage. L’opérateur du serveur pourrait donc lire vos données.",
      time: "Le certificat a expiré ou n’est pas encore valide. Vérifiez la date et l’heure de cet appareil.",
      copied: "Le serveur a présenté le certificat d’un autre serveur.",
      invalid: "Le certificat du serveur n’est pas valide.",
    },
    rejectionAdvice:
      "Cela peut se produire pendant la mise à niveau des serveurs. Si le problème dure plus d’une journée, vérifiez s’il existe une mise à jour du portefeuille ou de votre fichier réseau.",
    measurement: "Empreinte du logiciel (MRENCLAVE)",
    signer: "Empreinte de l’éditeur (MRSIGNER)",
    version: "ID du produit / version de sécurité",
    expected: "Empreinte attendue",
    found: "Valeur trouvée",
    step: "Contrôle en échec",
    advisories: "Avis de sécurité Intel",
    address: "Adresse du serveur",
    ifFailed: "Si la vérification échoue",
    ifFailedDetail:
      "Le portefeuille n’envoie aucune donnée à ce serveur et en essaie un autre. Si aucun n’est disponible, votre solde n’est plus mis à jour et vous ne pouvez plus envoyer de paiements. Un serveur ne peut pas s’emparer de vos fonds : toute dépense nécessite vos clés, qui ne quittent jamais ce navigateur.",
    retry: "Vérifier maintenant",
  },
};
