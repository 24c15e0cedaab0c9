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
    title: "Landeswährung",
    disclosure: (provider) =>
      `Die Kurse stammen von ${provider}. Der Anbieter sieht deine IP-Adresse, deine Währung, die Website dieser Wallet und wann du die Wallet geöffnet hast. Deine Adressen, Guthaben und Zahlungen sieht er nie.`,
    currency: "Währung",
    currencyOption: (code, name) => `${code} – ${name}`,
    turnOn: "Aktivieren",
    turnOff: "Deaktivieren",
    saveFailed: "Die Einstellung konnte nicht gespeichert werden. Versuche es erneut.",
    approximately: (value) => `≈ ${value}`,
    testFunds: "(Testguthaben ohne echten Wert)",
  },
  settings: {
    title: "Einstellungen",
    walletSection: "Wallet",
    privacySection: "Datenschutz und Netzwerk",
    appSection: "App",
    titles: {
      accounts: "Konten und Backup",
      lock: "Sicherheit",
      devices: "Andere Geräte",
      signing: "Offline-Signieren",
      programs: "Serverprüfung",
      network: "Netzwerk",
      learned: "Datenschutzprotokoll",
      rates: "Landeswährung",
      look: "Sprache und Design",
      install: "App installieren",
      about: "Über die Wallet",
    },
    backupNeeded: (accounts) => `Wiederherstellungsphrase sichern: ${accounts}`,
    accountsDetail: "Wiederherstellungsphrase, Passwort und Backups",
    lockDetail: "Passkey, automatische Sperre und große Zahlungen",
    devicesSeen: (count) =>
      count === 1 ? "1 Transaktion von einem anderen Gerät" : `${count} Transaktionen von anderen Geräten`,
    devicesNone: "Keine Zahlungen von anderen Geräten erkannt",
    signingDetail: "Schlüssel auf einem Offline-Gerät aufbewahren",
    verification: {
      verified: "Die Server nutzen die veröffentlichte Software",
      rejected: "Ein Server hat die Prüfung nicht bestanden",
      simulated: "In diesem Entwicklungsnetzwerk simuliert",
      unchecked: "Noch keine Server geprüft",
    },
    privacyDetail: "Was Server und Empfänger erfahren können",
    ratesOff: "Beträge in Euro, Dollar und anderen Währungen anzeigen",
    ratesUnfinished: (host) => `Einrichtung der Kurse von ${host} abschließen`,
    ratesFrom: (currency, host) => `${currency}, mit Kursen von ${host}`,
    themes: { system: "Systemdesign", light: "Helles Design", dark: "Dunkles Design" },
    installDetail: "Wallet zum Startbildschirm hinzufügen",
    installed: "Auf diesem Gerät installiert",
    aboutDetail: "Version, Lizenzen und gespeicherte Daten",
    notFound: "Einstellung nicht gefunden",
    notFoundDetail: "Der Link ist möglicherweise veraltet.",
    allSettings: "Zu den Einstellungen",
    fileLoaded: (kilobytes) => `Datei geladen (${kilobytes} KB)`,
    removeFile: "Datei entfernen",
    restart: "Wallet neu starten",
    restartDetail:
      "Danach musst du die Wallet wieder entsperren. Ausstehende Zahlungen sind nicht betroffen.",
  },
  "settings/about": {
    title: "Über die Wallet",
    intro:
      "Eine Open-Source-Wallet für MobileCoin, die in deinem Browser läuft. Alle können sie prüfen, verändern und selbst hosten.",
    version: "Version",
    versionWithBuild: (version, build) => `${version} (Build ${build})`,
    license: "Lizenz",
    licenses: "Lizenzen von Drittanbietern",
    updateReady: "Update verfügbar",
    updateReadyDetail: "Es wird installiert, wenn du die Wallet das nächste Mal öffnest.",
    storedData: "Wo deine Daten gespeichert sind",
    locations: {
      encrypted: "In diesem Browser, verschlüsselt",
      encryptedDetail:
        "Wiederherstellungsphrasen, Kontakte, Notizen, deine Zahlungen, Einstellungen und das Datenschutzprotokoll.",
      unencrypted: "In diesem Browser, unverschlüsselt",
      unencryptedDetail:
        "Sprache, Design, Geräteeinstellungen, das gewählte Netzwerk, die für die Wallet erlaubten Server und die App selbst.",
      network: "Im Netzwerk",
      networkDetail:
        "Dein Guthaben. Es ist nur mit deinen Schlüsseln zugänglich und hängt nicht von diesem Browser ab.",
      nowhere: "Nirgends gespeichert",
      nowhereDetail:
        "Dein Passwort. Zu dieser Wallet gibt es auf keinem Server ein Benutzerkonto, deshalb kann es niemand für dich zurücksetzen.",
    },
    persistence: "Speicherschutz",
    persistent: "An. Dieser Browser löscht die Wallet-Daten nicht automatisch.",
    notPersistent:
      "Aus. Dieser Browser kann die Wallet-Daten löschen, wenn der Speicher knapp wird oder du die Seite länger nicht besuchst. Bewahre deine Wiederherstellungsphrase oder ein Backup auf.",
    report: "Diagnosebericht",
    reportDetail:
      "Schick diesen Bericht mit, wenn du dich an den Support wendest. Er beschreibt die Wallet und ihre Verbindungen und enthält keine Wiederherstellungsphrasen, Wallet-Adressen, Beträge oder Namen. Sieh ihn dir an, bevor du ihn teilst.",
    show: "Bericht anzeigen",
    save: "Bericht herunterladen",
    fileName: "wallet-bericht",
  },
  "settings/appearance": {
    title: "Sprache und Design",
    theme: "Design",
    system: "System",
    systemDetail: "Hell oder dunkel, je nach Einstellung deines Geräts.",
    light: "Hell",
    dark: "Dunkel",
    storageNote:
      "Diese Einstellungen werden unverschlüsselt in diesem Browser gespeichert und gelten daher auch, wenn die Wallet gesperrt ist.",
  },
  "settings/install": {
    title: "App installieren",
    intro: "Installiere die Wallet, um sie wie jede andere App in einem eigenen Fenster zu öffnen.",
    install: "Installieren",
    installed: "Die Wallet ist installiert",
    installedDetail:
      "Wenn du die App entfernst, können ihre Daten gelöscht werden. Bewahre deine Wiederherstellungsphrase sicher auf.",
    manual:
      "Suche im Menü deines Browsers nach „Installieren“, „Zum Startbildschirm hinzufügen“ oder „Zum Dock hinzufügen“. Manche Browser können keine Web-Apps installieren.",
    backUpFirst: "Sichere zuerst deine Wallet",
    iosStorage:
      "Auf iPhone und iPad hat eine App auf dem Home-Bildschirm ihren eigenen, von Safari getrennten Speicher und ist anfangs leer. Um deine Wallet dort wiederherzustellen, brauchst du deine Wiederherstellungsphrase oder eine Backup-Datei. Nur die Backup-Datei enthält deine Kontakte und Notizen.",
    manualStorage:
      "In manchen Browsern ist die installierte App anfangs leer. Dann brauchst du deine Wiederherstellungsphrase oder eine Backup-Datei, um deine Wallet wiederherzustellen.",
    backUp: "Wallet sichern",
    iosTitle: "Zum Home-Bildschirm hinzufügen",
    iosSteps: {
      share: "Tippe in Safari auf „Teilen“ (oder auf ••• und dann auf „Teilen“).",
      add: "Tippe auf „Zum Home-Bildschirm“ und dann auf „Hinzufügen“.",
      restore: "Öffne die neue App und stelle deine Wallet wieder her.",
    },
    iosEviction:
      "Safari kann die Daten einer Website löschen, wenn du sie sieben Tage lang nicht nutzt. Für Apps auf dem Home-Bildschirm gilt das nicht.",
    hint: "Wallet als App installieren",
    dismiss: "Installationshinweis ausblenden",
  },
  "settings/lock": {
    title: "Sicherheit",
    autoLock: "Automatische Sperre",
    autoLockText:
      "Beim Sperren werden deine Schlüssel aus dem Arbeitsspeicher entfernt. Ausstehende Zahlungen werden nach dem Entsperren fortgesetzt.",
    lockAfter: "Bei Inaktivität sperren",
    duration: (minutes) =>
      minutes === 0
        ? "Nie"
        : minutes === 1
          ? "Nach 1 Minute"
          : minutes === 60
            ? "Nach 1 Stunde"
            : `Nach ${minutes} Minuten`,
    neverLockWarning:
      "Wer dieses Gerät benutzt, während die Wallet geöffnet ist, kann dein Guthaben versenden.",
    lockNow: "Jetzt sperren",
    passwordReason: "Diese Änderung macht deine Wallet weniger sicher und erfordert daher dein Passwort.",

    passkey: "Passkey",
    usePasskey: "Mit Passkey entsperren",
    passkeyHint:
      "Nutze Fingerabdruck, Gesichtserkennung, Geräte-PIN oder einen Sicherheitsschlüssel. Dein Passwort gilt weiterhin, und du brauchst es, um deine Wiederherstellungsphrase anzuzeigen.",
    passkeyNeedsDomain:
      "Passkeys funktionieren nicht mit einer IP-Adresse, sondern nur mit einem Domainnamen oder localhost.",
    passkeyUnsupported: "Dieser Browser unterstützt das Entsperren mit Passkey nicht.",
    passkeyReason:
      "Wer dieses Gerät entsperren oder den Passkey verwenden kann, kann dann auch deine Wallet hier öffnen.",
    passkeyRemoved: "Passkey entfernt. Du kannst ihn auch aus deinem Passwortmanager löschen.",

    largePayments: "Große Zahlungen",
    requirePassword: "Passwort bei großen Zahlungen abfragen",
    requirePasswordHint: "Gilt auch für Geschenke, Tauschgeschäfte und das Offline-Signieren.",
    limit: "Passwort abfragen ab",
    limitHint:
      "Für jede Zahlung ab diesem Betrag ist dein Passwort erforderlich. Gib 0 ein, damit es immer abgefragt wird.",
    limitInvalid: "Gib einen Betrag ein, z. B. 100 oder 0,5.",
    networkReason:
      "Ein eigenes Netzwerk legt Gebühren und Token-Einheiten fest und könnte so die Abfrage bei großen Zahlungen umgehen.",
    saveLimit: "Betrag speichern",

    privacy: "Sichtschutz",
    hideBalances: "Guthaben verbergen",
    hideBalancesHint: "Zeigt Punkte an, bis du auf das Guthaben tippst.",
  },
  "settings/network": {
    title: "Netzwerk",
    intro: "Deine Konten funktionieren in jedem Netzwerk, aber jedes Netzwerk hat eigene Coins und Guthaben.",
    current: (name) => `Aktuelles Netzwerk: ${name}`,
    choose: "Netzwerk wählen",
    main: "Hauptnetzwerk",
    mainDetail: "Die Coins haben echten Wert.",
    test: "Testnetzwerk",
    testDetail: "Zum Ausprobieren. Die Coins haben keinen Wert.",
    local: "Lokales Netzwerk",
    served: (name) => `${name} (Standard dieser Website)`,
    servedDetail: "Verwendet die Netzwerkeinstellungen dieser Website.",
    custom: "Eigenes Netzwerk",
    customDetail: "Importiere eine Netzwerkdatei oder gib Serveradressen ein.",
    next: (name) => `Neu starten, um zu „${name}“ zu wechseln`,
    nextDetail:
      "Deine Konten, Kontakte und Notizen bleiben erhalten. Guthaben bleibt in dem Netzwerk, in dem du es erhalten hast, und erscheint, wenn du dich damit verbindest.",
    nodes: "Nodes",
    fog: "Fog",
    noFog: "Nicht vorhanden. Ohne Fog muss die Wallet die gesamte Blockchain nach Zahlungen durchsuchen.",
    asOf: "Stand",
    tokens: "Token",
    signedBy: "Signiert von",
    signedDetail:
      "Gleiche diesen Schlüssel auf einem anderen Weg mit dem Herausgeber ab. Der Inhaber des Schlüssels bestimmt, welchen Servern deine Wallet vertraut.",
    connections: "Erlaubte Verbindungen",
    connectionsDetail:
      "Dein Browser erlaubt der Wallet nur Verbindungen zu diesen Servern, zu dieser Website und zu Kursquellen und Empfängerservern, die du freigegeben hast.",
    file: "Netzwerkdatei",
    fileHint: "Füge den Inhalt der Datei ein oder zieh die Datei hierher.",
    chooseFile: "Datei auswählen",
    invalidFile: (detail) => `Das ist keine gültige Netzwerkdatei. Details: ${detail}`,
    invalidServers: (detail) => `Prüfe die Serveradressen. Details: ${detail}`,
    notSigned: "Diese Datei hat keine gültige Signatur. Bitte den Herausgeber um eine neue Kopie.",
    expired: "Diese Datei ist abgelaufen. Bitte den Herausgeber um eine neue.",
    use: "Dieses Netzwerk verwenden",
    servers: "Andere Server verwenden",
    serversDetail: (name) =>
      `Die Server müssen zu „${name}“ gehören und die dafür veröffentlichte Software ausführen. An Server, die die Prüfung nicht bestehen, sendet die Wallet keine Daten.`,
    consensus: "Konsens-Nodes",
    consensusHint: "Eine Adresse pro Zeile, z. B. mc://node.example/",
    fogView: "Fog View",
    fogViewHint: "Zum Beispiel fog-view://fog.example/",
    fogLedger: "Fog Ledger",
    fogLedgerHint: "Zum Beispiel fog-ledger://fog.example/",
    withServers: (name) => `${name} (eigene Server)`,
    useServers: "Diese Server verwenden",
    insecure: "Auf HTTPS-Websites blockieren Browser Adressen, die mit „insecure-“ beginnen.",
  },
  "settings/rates": {
    intro: "Sieh, was deine MOB wert sind, und gib Beträge in deiner Währung ein. Kurse gibt es nur für MOB.",
    price: (amount, value) => `${amount} ≈ ${value}`,
    priceTime: (time) =>
      `Stand: ${time}. Der Kurs wird alle 5 Minuten aktualisiert, solange die Wallet geöffnet ist.`,
    waiting: "Noch kein Kurs",
    waitingAdvice: (provider) =>
      `Die Wallet hat keinen aktuellen Kurs von ${provider} erhalten. Sie versucht es alle 5 Minuten erneut.`,

    custom: "Eigene Kursquelle verwenden",
    url: "Kurs-URL",
    urlHint:
      "Eine URL, die den MOB-Kurs als JSON liefert. Der Server sieht deine IP-Adresse und wann du die Wallet nutzt.",
    urlInvalid: "Gib eine vollständige URL ein, die mit https:// beginnt",
    load: "Kurse laden",
    reload: (host) => `Für die Verbindung zu ${host} neu starten`,
    reloadAdvice:
      "Die Wallet muss neu starten, bevor sie einen neuen Server nutzen kann. Komm danach hierher zurück und wähle den Kurs aus.",
    selectPrice: "Welcher Wert ist der Kurs für 1 MOB?",
    noNumbers:
      "Die Antwort enthält keine Kurse. Die richtige URL findest du in der Dokumentation des Anbieters.",
    currencyCode: "Währungscode",
    currencyHint: "Drei Buchstaben, z. B. EUR, CHF oder USD",
    currencyInvalid: "Gib einen gültigen Währungscode ein",
    failed: "Kurse konnten nicht geladen werden",
    httpError: (status) =>
      `Der Server meldet Fehler ${status}. Vielleicht fehlt ein API-Schlüssel in der URL oder du hast das Abfragelimit erreicht.`,
    errors: {
      Unreachable:
        "Der Server ist nicht erreichbar oder nimmt keine Anfragen von anderen Websites an. Prüfe die URL und deine Verbindung.",
      TooLong: "Die Antwort ist zu groß. Verwende eine URL, die nur den MOB-Kurs liefert.",
      NoJson: "Die Antwort ist kein JSON. Verwende die API-URL des Anbieters, keine Webseite.",
      NoNumber: "Die Antwort enthält den gewählten Kurs nicht mehr. Wähle ihn erneut aus.",
    },
  },
  "settings/verification": {
    title: "Serverprüfung",
    howItWorks: "So funktioniert die Prüfung",
    intro:
      "MobileCoin-Server verarbeiten einen Teil deiner Anfragen in sicheren Enklaven. Diese sind darauf ausgelegt, Daten selbst vor dem Betreiber des Servers zu verbergen. Die Wallet prüft jede Enklave, bevor sie ihr Daten sendet. Das Datenschutzprotokoll zeigt, was Betreiber trotzdem sehen können.",
    verdict: {
      verified: "Server verifiziert",
      rejected: "Ein Server hat die Prüfung nicht bestanden",
      simulated: "Die Prüfung ist simuliert",
      unchecked: "Noch keine Server geprüft",
    },
    verdictDetail: {
      verified:
        "Alle bisher kontaktierten Server führen die veröffentlichte Software in einer sicheren Enklave aus.",
      rejected:
        "Der Server konnte nicht nachweisen, dass er vertrauenswürdige Software ausführt. Die Wallet hat ihm deine Daten deshalb nicht gesendet. Wenn andere Server verfügbar sind, kannst du die Wallet weiter nutzen.",
      simulated:
        "Dieses Entwicklungsnetzwerk hat keine sicheren Enklaven, und der Betreiber signiert die Zertifikate selbst. Er kann deine Anfragen mitlesen und sehen, an wen du zahlst. Bewahre hier nichts von Wert auf.",
      unchecked: "Die Ergebnisse erscheinen, sobald sich die Wallet mit dem Netzwerk verbindet.",
    },
    role: {
      fogView: "Findet deine Zahlungseingänge",
      fogLedger: "Prüft, welche Coins ausgegeben sind",
      consensus: "Verarbeitet Zahlungen, die du sendest",
      fogIngest: "Stellt Zahlungen an Empfänger zu",
    },
    name: {
      fogView: "Fog View",
      fogLedger: "Fog Ledger",
      consensus: "Konsens-Node",
      fogIngest: "Fog Ingest",
    },
    at: (name, host) => `${name} auf ${host}`,
    verified: "Verifiziert",
    simulated: "Simuliert",
    rejected: "Nicht bestanden",
    unchecked: "Noch nicht geprüft",
    uncheckedDetail: {
      fogView: "Dieser Server wird beim Synchronisieren der Wallet geprüft.",
      fogLedger: "Dieser Server wird beim Synchronisieren der Wallet geprüft.",
      consensus: "Dieser Server wird geprüft, wenn du eine Zahlung sendest.",
      fogIngest: "Dieser Server wird geprüft, wenn du an eine Wallet zahlst, die Fog nutzt.",
    },
    measured: "Gemessen durch",
    measuredBy: {
      intel: "Prozessor des jeweiligen Servers (Intel SGX)",
      development: "Selbstauskunft des jeweiligen Servers",
    },
    issuer: "Aussteller",
    issuedBy: {
      intel: "Intel (Stammzertifikat in dieser Wallet hinterlegt)",
      development: "Betreiber dieses Netzwerks",
    },
    compared: "Abgeglichen mit",
    comparedWith: (network, day) => `Software, die für „${network}“ veröffentlicht wurde (Stand: ${day})`,
    checked: "Zeitpunkt",
    checkedBefore: "Bei jeder Verbindung, bevor Daten gesendet werden",
    software: "Software",
    exactRelease: "Entspricht der veröffentlichten Version",
    signedRelease: "Zugelassene Version des vertrauenswürdigen Herausgebers",
    hardware: "Hardware",
    upToDate: "Aktuell",
    mitigated: (count) =>
      count === 1
        ? "1 bekannte Sicherheitslücke, durch diese Software entschärft"
        : `${count} bekannte Sicherheitslücken, alle durch diese Software entschärft`,
    reasons: {
      software: "Die Software des Servers entspricht keiner veröffentlichten Version.",
      hardware: "Die Hardware des Servers hat Sicherheitslücken, die deine Daten offenlegen könnten.",
      debug: "Die Enklave läuft im Debug-Modus. Der Betreiber des Servers könnte deine Daten daher mitlesen.",
      time: "Das Zertifikat ist abgelaufen oder noch nicht gültig. Prüfe Datum und Uhrzeit dieses Geräts.",
      copied: "Der Server hat das Zertifikat eines anderen Servers vorgelegt.",
      invalid: "Das Zertifikat des Servers ist ungültig.",
    },
    rejectionAdvice:
      "Das kann vorkommen, während Server aktualisiert werden. Dauert es länger als einen Tag, sieh nach, ob es ein Update für die Wallet oder deine Netzwerkdatei gibt.",
    measurement: "Fingerabdruck der Software (MRENCLAVE)",
    signer: "Fingerabdruck des Herausgebers (MRSIGNER)",
    version: "Produkt-ID / Sicherheitsversion",
    expected: "Erwarteter Fingerabdruck",
    found: "Gefunden",
    step: "Fehlgeschlagener Prüfschritt",
    advisories: "Sicherheitshinweise von Intel",
    address: "Serveradresse",
    ifFailed: "Wenn die Prüfung fehlschlägt",
    ifFailedDetail:
      "Die Wallet sendet diesem Server keine Daten und versucht es mit einem anderen. Ist keiner verfügbar, wird dein Guthaben nicht mehr aktualisiert und du kannst keine Zahlungen senden. Ein Server kann dein Guthaben nicht stehlen: Zum Ausgeben sind deine Schlüssel nötig, und die verlassen diesen Browser nie.",
    retry: "Jetzt prüfen",
  },
};
