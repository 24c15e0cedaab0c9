import type { Catalog } from "../catalog.ts";

export const start: Pick<
  Catalog,
  "credentials" | "errors" | "ledger-device" | "pay/return-link" | "shell" | "start"
> = {
  credentials: {
    continue: "Weiter",
    done: "Fertig",
    password: "Passwort",
    confirmPassword: "Passwort bestätigen",
    passwordHint:
      "Entsperrt die Wallet auf diesem Gerät. Verwende mindestens 8 Zeichen, zum Beispiel vier zufällige Wörter.",
    passwordTooShort: "Verwende mindestens 8 Zeichen.",
    passwordTooEasy: "Dieses Passwort ist leicht zu erraten. Nimm lieber mehrere Wörter ohne Zusammenhang.",
    passwordMismatch: "Die Passwörter stimmen nicht überein.",
    show: "Anzeigen",
    hide: "Verbergen",
    showPassword: "Passwort anzeigen",
    hidePassword: "Passwort verbergen",
    capsLock: "Die Feststelltaste ist aktiviert.",
    enterPassword: "Gib dein Passwort ein",

    downloadBackup: "Backup herunterladen",
    backupDownloaded: "Backup heruntergeladen",
    restoreText:
      "Gib deine Wiederherstellungsphrase Wort für Wort ein oder füge sie komplett oder in Teilen ein.",
    wordLabel: (position) => `Wort ${position}`,
    editWord: "Wort bearbeiten",
    suggestions: "Wortvorschläge",
    prefixHint: "Die ersten vier Buchstaben jedes Worts genügen.",
    enteredWords: "Eingegebene Wörter",
    wordCount: (count) => (count === 1 ? "1 Wort eingegeben" : `${count} Wörter eingegeben`),
    phraseValid: "Die Wiederherstellungsphrase ist gültig",
    shortPhrase: (count) => `Hat deine Phrase nur ${count} Wörter?`,
    shortPhraseAdvice:
      "Die meisten Wiederherstellungsphrasen haben 24 Wörter. Ein Teil einer Phrase kann gültig aussehen, öffnet aber ein anderes, leeres Konto. Wenn deine Kopie mehr Wörter hat, gib die restlichen ein.",
    useShortPhrase: (count) => `Mit ${count} Wörtern fortfahren`,
    rootEntropy: "Root-Entropie lässt sich nicht auf Tippfehler prüfen",
    rootEntropyAdvice:
      "Ein einziges falsches Zeichen öffnet ein anderes, leeres Konto. Vergleiche jedes Zeichen mit deiner Kopie.",
    invalidRootEntropy: "Diese Root-Entropie ist ungültig",
    invalidRootEntropyAdvice: (count) =>
      `Root-Entropie hat 64 Zeichen und enthält nur 0–9 und a–f. Eingegebene Zeichen: ${count}.`,
    unknownWord: (position, word) => `Wort ${position} („${word}“) ist ungültig`,
    unknownWordAdvice: "Vergleiche die Schreibweise mit deiner Abschrift.",
    wrongLength: (count) => (count === 1 ? "1 Wort erkannt" : `${count} Wörter erkannt`),
    wrongLengthAdvice:
      "Eine Wiederherstellungsphrase hat meist 12 oder 24 Wörter. Prüfe, ob Wörter fehlen oder doppelt eingegeben wurden.",
    wrongChecksum: "Die Wiederherstellungsphrase ist ungültig",
    wrongChecksumAdvice:
      "Alle Wörter sind gültig, aber vielleicht ist eines falsch oder zwei sind vertauscht. Vergleiche sie mit deiner Abschrift.",
    partialPhraseAdvice:
      "Die meisten Wiederherstellungsphrasen haben 24 Wörter. Wenn deine Kopie mehr Wörter hat, gib die restlichen ein. Prüfe andernfalls jedes Wort und die Reihenfolge.",
    corrections: "Wähle eine Korrektur nur, wenn sie zu deiner Abschrift passt:",
    useWord: (position, word) => `Wort ${position} in „${word}“ ändern`,
    swapWords: (position) => `Wörter ${position} und ${position + 1} tauschen`,
    chooseFile: "Backup oder Datei mit Phrase wählen",
    dropFile: "Du kannst auch eine Datei hierher ziehen.",
    fileTooLarge: "Diese Datei ist zu groß für ein Backup oder eine Wiederherstellungsphrase.",
    otherWallets: {
      signalTitle: "Du wechselst von Signal?",
      signalPhrase:
        "Öffne in Signal „Einstellungen“, dann „Zahlungen“, und wähle im Menü die Wiederherstellungsphrase. Gib diese 24 Wörter ein. Deine Signal-PIN und dein Backup-Schlüssel funktionieren hier nicht.",
      signalBalance:
        "Signal nutzt den Fog-Dienst von MobileCoin. Wenn diese Wallet ihn auch nutzt, zeigen beide Apps dasselbe Guthaben, und du brauchst keine Guthabensuche.",
      signalLimits:
        "Namen und Notizen aus Signal werden nicht übernommen. Signal für Android zeigt für dasselbe Konto eine andere Adresse. Du kannst beide Adressen verwenden.",
      desktopTitle: "Du wechselst von der Desktop-Wallet?",
      desktopPhrase:
        "Gib die 24 Wörter deines Kontos ein. Füge bei einem älteren Konto stattdessen die Entropie (64 Zeichen) ein. Gib niemals die Phrase einer Hardware-Wallet ein.",
      desktopScan:
        "Falls du für das Konto nicht den Fog-Dienst von MobileCoin aktiviert hattest, bekommst du hier eine neue Adresse, und dein Guthaben erscheint erst nach einer Guthabensuche. Für spätere Zahlungen an deine alte Adresse ist eine weitere Suche nötig.",
      desktopLimits:
        "Kontakte und nicht eingelöste Geschenkcodes werden nicht übernommen. Storniere diese Codes vorher in der Desktop-Wallet.",
    },

    // The soft hyphen lets the heading wrap on narrow screens.
    phraseTitle: "Deine Wiederherstellungs\u00adphrase",
    phraseText: (count) =>
      `Mit diesen ${count} Wörtern stellst du dein Konto auf jedem Gerät wieder her, falls dieses Gerät verloren geht oder beschädigt wird. Wer sie kennt, kann dein Guthaben stehlen.`,
    phrasePrivate: "Achte darauf, dass niemand deinen Bildschirm sieht.",
    phrasePaper: "Schreib die Wörter auf Papier. An Fotos und Notiz-Apps kommen andere leichter heran.",
    phraseNeverShare: "Gib sie niemals weiter. Kein Support-Team wird dich je danach fragen.",
    holdToReveal: "Zum Anzeigen halten",
    hidePhrase: "Phrase verbergen",
    phraseHidden: "Wiederherstellungsphrase, verborgen",
    phraseWritten: "Ich habe sie notiert",
    passwordManager: "Im Passwortmanager speichern",
    clipboardWarning:
      "Andere Apps auf diesem Gerät können deine Zwischenablage lesen. Kopiere danach etwas anderes.",
    copyPhrase: "Phrase kopieren",
    legacyPhrase: "Dieses ältere Konto verwendet statt Wörtern 16 Gruppen mit je 4 Zeichen.",

    quizText:
      "Gib diese drei Wörter aus deiner Abschrift ein. So weißt du, dass du dein Konto wiederherstellen kannst.",
    quizMissing: "Gib diesen Teil deiner Wiederherstellungsphrase ein.",
    quizWrong:
      "Die Wörter passen nicht zu deiner Wiederherstellungsphrase. Achte auf die Nummern und versuche es erneut.",
    verify: "Bestätigen",
    phraseLost: "Ich finde meine Phrase nicht",
    groupLabel: (position) => `Gruppe ${position}`,
    quizDone: "Wiederherstellungsphrase bestätigt",
    quizDoneText: (date) =>
      `Bewahre sie an einem sicheren, geheimen Ort auf. Am besten bestätigst du sie am ${date} noch einmal.`,
  },
  errors: {
    errors: {
      WrongPassphrase: "Falsches Passwort. Versuche es erneut.",
      WrongPasskey: "Dieser Passkey entsperrt die Wallet nicht mehr. Verwende dein Passwort.",
      PasskeyCanceled:
        "Die Passkey-Anfrage wurde abgebrochen oder konnte nicht bestätigt werden. Versuche es erneut.",
      PasskeyUnsupported:
        "Dieser Browser oder Passkey-Anbieter kann die Wallet nicht entsperren. Verwende stattdessen dein Passwort.",
      NoVault:
        "In diesem Browser gibt es keine Wallet mehr. Lade die Seite neu, um eine zu erstellen oder wiederherzustellen.",
      VaultExists:
        "In diesem Browser wurde eine andere Wallet erstellt. Deshalb wurde nichts geändert. Öffne die Wallet in einem neuen Tab, um sie zu entsperren.",
      Locked: "Die Wallet ist gesperrt. Entsperre sie und versuche es erneut.",
      AccountExists: "Dieses Konto ist bereits in deiner Wallet.",
      NameTaken: "Ein anderes Konto hat bereits diesen Namen. Wähle einen anderen.",
      AccountsChanged:
        "In einem anderen Tab wurde ein Konto hinzugefügt, daher wurde nichts geändert. Sichere seine Wiederherstellungsphrase oder lade ein neues Backup herunter. Geh dann zurück und beginne von vorn.",
      UnknownAccount: "Dieses Konto wurde entfernt.",
      InvalidPhrase: "Das ist keine gültige Wiederherstellungsphrase.",
      UnsupportedAccountIndex:
        "Diese Schlüsseldatei gehört zu einem Zusatzkonto einer Wiederherstellungsphrase. Diese Wallet kann nur das erste Konto wiederherstellen. Sende das Guthaben stattdessen mit der Wallet, aus der die Datei stammt.",
      InvalidBackup:
        "Diese Datei ist kein Wallet-Backup oder sie ist beschädigt. Versuche es mit einer anderen Kopie.",
      Damaged:
        "Ein Teil der Wallet-Daten in diesem Browser ist beschädigt. Dein Guthaben ist davon nicht betroffen. Stelle die Wallet mit deiner Wiederherstellungsphrase oder einem Backup wieder her.",
      TooNew:
        "Diese Daten stammen aus einer neueren Version der Wallet. Lade die Seite neu, um die Wallet zu aktualisieren.",
      StorageFull: "Der Speicher dieses Geräts ist voll. Gib Speicherplatz frei und versuche es erneut.",
      StorageUnavailable:
        "Dieser Browser lässt die Wallet keine Daten speichern. Erlaube Websitedaten für diese Seite oder verwende ein normales statt eines privaten Fensters.",
      WorkerUnavailable:
        "Die Wallet konnte nicht gestartet werden. Lade die Seite neu oder aktualisiere deinen Browser.",
    },
    partFailed: {
      gifts: "Deine Geschenke konnten nicht geöffnet werden",
      requests: "Deine Zahlungsanforderungen konnten nicht geöffnet werden",
      archive: "Deine Zahlungen von vor der Neusynchronisierung konnten nicht geöffnet werden",
      scans: "Es konnte nicht geprüft werden, ob ein Wiederherstellungsscan nötig ist",
    },
    tryAgain: "Erneut versuchen",
    notTextFile:
      "Diese Datei lässt sich nicht als Text lesen. Wähle eine andere Datei oder speichere sie mit der Codierung UTF-8.",
    unexpectedError: "Etwas ist schiefgelaufen. Versuche es erneut.",
  },
  "ledger-device": {
    connect: "Ledger verbinden",
    connectText: "Dein Ausgabeschlüssel bleibt auf deinem Ledger, und du bestätigst dort jede Zahlung.",
    steps: {
      plugIn: "Schließe deinen Ledger an und entsperre ihn.",
      openApp: "Öffne darauf die MobileCoin-App und beende Ledger Live.",
      allow: "Wähle „Verbinden“, dann deinen Ledger, und erlaube die Synchronisierung auf dem Gerät.",
    },
    connectNote: "Dieser Browser speichert einen View-Key, der dein Guthaben und deine Aktivität zeigt.",
    startText: "Dein Ledger ist verbunden. Die Wallet durchsucht Blöcke nach dem Guthaben dieses Kontos.",
    options: {
      title: "Erweiterte Optionen",
      index: "Kontoindex",
      indexHint: "Jeder Index ist ein eigenes Konto. Dein Ledger kann nur die Adresse von Konto 0 anzeigen.",
      indexInvalid: "Gib eine ganze Zahl ein, etwa 0 oder 1",
      fog: "Fog-Adresse verwenden",
      fogHint:
        "Damit finden mobile Wallets dein Guthaben, wenn du das Konto dort wiederherstellst. Beim Erstellen der Adresse ist dein Ausgabeschlüssel kurz für diesen Computer zugänglich. Nutze nur einen, dem du vertraust.",
    },
    connectAction: "Verbinden",
    connectFailed: "Verbindung zum Ledger fehlgeschlagen",
    unsupported: "Dieser Browser kann sich nicht mit einem Ledger verbinden",
    passwordText: "Dein Passwort verschlüsselt den View-Key deines Kontos in diesem Browser.",
    prompts: {
      connecting: "Verbindung zum Ledger wird hergestellt",
      keyImages: "Dein Guthaben wird auf dem Ledger geprüft",
      approveSync: "Erlaube die Synchronisierung auf deinem Ledger",
      approveTransaction: "Prüfe die Zahlung auf deinem Ledger",
      signing: "Wird signiert. Lass deinen Ledger angeschlossen.",
    },
    progress: (current, total) => `${current} von ${total}`,
    blindAdvice:
      "In diesem Netzwerk kann dein Ledger weder Betrag noch Empfänger anzeigen. Er zeigt nur diesen Hash. Bestätige die Zahlung nur, wenn du diesem Computer vertraust.",
    hash: "Transaktions-Hash",
    alteredAddress: (address) =>
      `Dein Ledger kennt den Fog-Server des Empfängers nicht und zeigt die Adresse deshalb als ${address} an.`,
    ownFundsAdvice: (address) =>
      `Dieses Guthaben bleibt auf deinem Konto. Dein Ledger zeigt daher „Receive“ mit deiner Adresse ${address}. Prüfe die Gebühr, bevor du bestätigst.`,
    reviewAdvice: "Bestätige sie nur, wenn Betrag, Empfänger und Gebühr auf dem Gerät stimmen.",
    cancel: "Abbrechen",
    confirm: "Auf dem Ledger bestätigen",
    notSent: "Nicht gesendet. Von deinem Konto wurde nichts abgebucht.",
    address: {
      title: "Auf dem Ledger prüfen",
      setFog: (setting) =>
        `Öffne in der MobileCoin-App auf deinem Ledger „Settings“, wähle „${setting}“ und drücke beide Tasten.`,
      compare: "Öffne „Address“ und vergleiche jede Seite.",
      mismatch: "Verwende diese Adresse nicht, wenn etwas abweicht.",
      unknownFog: "Dein Ledger kennt diesen Fog-Server nicht und kann deine Adresse nur ohne Fog anzeigen.",
      otherIndex:
        "Dein Ledger kann nur die Adresse von Konto 0 anzeigen. Um dieses Konto zu prüfen, verbinde ihn mit einem zweiten Computer und vergleiche die Adressen.",
    },

    unverifiedTitle: "Dein Guthaben ist möglicherweise unvollständig",
    unverified: (amounts) =>
      `Dieses Konto hat einschließlich Wechselgeld ${amounts} erhalten, die noch nicht im Guthaben enthalten sind. Dein Ledger muss prüfen, ob sie schon ausgegeben wurden.`,
    unverifiedHidden:
      "Dieses Konto hat Beträge erhalten, die noch nicht im Guthaben enthalten sind. Dein Ledger muss prüfen, ob sie schon ausgegeben wurden.",
    verify: "Mit Ledger prüfen",
    verifyFailed: "Guthaben konnte nicht geprüft werden",
    account: "Ledger-Konto",
    accountText:
      "Die Wiederherstellungsphrase hast du beim Einrichten deines Ledgers aufgeschrieben. Gib sie niemals in dieser Wallet ein.",
    removeText:
      "Das Konto wird aus diesem Browser entfernt. Du kannst es mit deinem Ledger wieder hinzufügen.",
    unavailable:
      "Geschenke, Tauschangebote und Offline-Signieren sind für ein Ledger-Konto nicht verfügbar. Wechsle zu einem anderen Konto.",
  },
  "pay/return-link": {
    returnTo: (host) => `Zurück zu ${host}`,
  },
  shell: {
    home: "Start",
    send: "Senden",
    receive: "Empfangen",
    contacts: "Kontakte",
    settings: "Einstellungen",
    pending: "ausstehende Zahlungen",
    lock: "Sperren",
    notFound: "Seite nicht gefunden",
    notFoundDetail: "Der Link ist möglicherweise unvollständig oder veraltet.",
    accountRemoved: {
      title: (name) => `„${name}“ wurde aus dieser Wallet entfernt`,
      detail:
        "Prüfe vor dem Senden oder Empfangen, welches Konto ausgewählt ist. Eine bereits bestätigte Zahlung kann noch ausgeführt werden.",
      dismiss: "Ausblenden",
    },
    goHome: "Zur Startseite",
    loadFailed: "Seite konnte nicht geladen werden",
    loadFailedDetail: "Prüfe deine Verbindung und versuche es erneut.",
    crashed: "Etwas ist schiefgelaufen",
    crashedDetail:
      "Diese Seite konnte nicht angezeigt werden. Falls du gerade eine Zahlung senden wolltest, prüfe ihren Status auf der Startseite, bevor du sie erneut sendest.",
    retry: "Erneut versuchen",
    updateReady: "Ein Update ist verfügbar. Es wird installiert, wenn du die Wallet das nächste Mal öffnest.",
    openFailed: "Wallet konnte nicht geöffnet werden",
    openFailedDetail:
      "Prüfe deine Verbindung und versuche es erneut. Lösche die Daten dieser Website nur, wenn du deine Wiederherstellungsphrase oder ein Backup hast.",
    accountFailedDetail:
      "Deine Konten konnten nicht geöffnet werden. Dein Guthaben ist nicht betroffen. Lade ein Backup herunter und notiere deine Wiederherstellungsphrasen, bevor du die Daten dieser Website löschst.",
    phraseOf: (name) => `Wiederherstellungsphrase für „${name}“`,
    technicalDetails: "Technische Details",
    networks: {
      main: "Hauptnetzwerk",
      test: "Testnetzwerk",
      development: "Lokales Testnetzwerk",
      custom: "Eigenes Netzwerk",
    },
    noValue: "Coins ohne Wert",
    notMain: "Vor dem Zahlen prüfen",
    networkUnknown: "Netzwerkdaten konnten nicht geladen werden",
    networkUnknownDetail:
      "Die Wallet konnte nicht ermitteln, welches Netzwerk diese Website nutzt. Prüfe deine Verbindung und versuche es erneut. In einem öffentlichen WLAN musst du dich eventuell erst anmelden.",
    stillFailing: "Klappt es immer noch nicht?",
    useMainDetail:
      "Möglicherweise stellt diese Website keine Netzwerkeinstellungen bereit. Du kannst dich direkt mit dem Hauptnetzwerk verbinden, in dem Coins echten Wert haben, und das später in den Einstellungen ändern.",
    useMain: "Hauptnetzwerk verwenden",
    networkChange: {
      title: "Diese Website hat das Netzwerk gewechselt",
      detail:
        "Guthaben gilt immer nur in einem Netzwerk. Wenn du wechselst, bleiben deine Konten erhalten und dein Guthaben bleibt im bisherigen Netzwerk. Falls der Wechsel unerwartet kommt, wende dich an den Betreiber der Website.",
      previous: "Bisheriges Netzwerk",
      next: "Neues Netzwerk",
      accept: "Netzwerk wechseln",
    },
    fogChange: {
      title: "Diese Website hat den Fog-Anbieter gewechselt",
      detail:
        "Der Fog-Anbieter findet deine Zahlungen und ist Teil deiner Adresse. Wenn du wechselst, bekommst du eine neue Adresse. Guthaben, das an die alte Adresse gesendet wurde, erscheint dann eventuell erst nach einer Guthabensuche. Falls der Wechsel unerwartet kommt, wende dich an den Betreiber der Website.",
      previous: "Bisheriger Anbieter",
      next: "Neuer Anbieter",
      provider: "Anbieter",
      previousReportId: "Bisherige Report-ID",
      nextReportId: "Neue Report-ID",
      previousKey: "Bisheriger Fingerabdruck des Schlüssels",
      nextKey: "Neuer Fingerabdruck des Schlüssels",
      accept: "Anbieter wechseln",
    },
    otherFog: {
      backup: "Dein Backup verwendet einen anderen Fog-Anbieter",
      vault: "Deine Wallet hat zuletzt einen anderen Fog-Anbieter verwendet",
    },
    noFog: "Keiner",
    cutOff: "Diese Website verbindet sich nicht mehr mit deinen bisherigen Servern",
    cutOffDetail:
      "Wenn du nicht wechselst, kann die Wallet hier eventuell weder dein Guthaben aktualisieren noch Zahlungen senden. Dein Guthaben ist nicht betroffen. Du kannst weiterhin deine Wiederherstellungsphrase ansehen und ein Backup herunterladen. Wechseln kannst du später in den Einstellungen.",
    customChain: (chainId) => `Eigenes Netzwerk (Chain-ID „${chainId}“)`,
    networkNotSaved: "Deine Netzwerkeinstellungen wurden nicht gespeichert. Sie können in Backups fehlen.",
    keepNetwork: "Nicht wechseln",
    keepNetworkDetail:
      "Wenn du nicht wechselst, erhält die Wallet auch keine Netzwerk-Updates dieser Website mehr. Nach einem Server-Upgrade kann sie sich möglicherweise erst wieder verbinden, wenn du in den Einstellungen das Netzwerk dieser Website auswählst.",
    rescueBackup:
      "Du hast unter dieser Adresse eine Wallet. Lade ihr Backup herunter und stelle sie unter der sicheren Adresse mit deinem Passwort wieder her.",
    browser: {
      insecure: {
        title: "Sichere Verbindung erforderlich",
        detail:
          "Diese Seite wurde ohne HTTPS geladen. Andere in deinem Netzwerk könnten sie manipulieren, und dein Browser deaktiviert Funktionen, die die Wallet zum Senden braucht.",
        advice:
          "Öffne die Wallet über eine Adresse, die mit https:// beginnt, oder über localhost auf dem Computer, auf dem sie läuft.",
      },
      storageBlocked: {
        title: "Websitedaten sind blockiert",
        detail:
          "Die Wallet muss deine Schlüssel verschlüsselt in diesem Browser speichern, aber der Browser lässt das nicht zu.",
        advice:
          "Erlaube in den Browsereinstellungen Cookies und Websitedaten für diese Website und lade die Seite neu.",
      },
      unsupported: {
        title: "Dieser Browser wird nicht unterstützt",
        detail: "Die Wallet braucht Funktionen, die in diesem Browser fehlen oder deaktiviert sind.",
        advice:
          "Verwende die neueste Version von Chrome, Edge, Firefox oder Safari. Falls der Blockierungsmodus oder eine ähnliche Sicherheitsfunktion aktiv ist, füge eine Ausnahme für diese Website hinzu.",
      },
    },
    missing: (features) => `Fehlende Funktionen: ${features}`,
  },
  start: {
    accountName: "Mein Konto",
    back: "Zurück",
    continue: "Weiter",
    tryAgain: "Erneut versuchen",

    welcomeTitle: "Willkommen bei MobileCoin",
    welcomeText:
      "Sende und empfange private Zahlungen – ganz ohne Registrierung. Deine Schlüssel bleiben in diesem Browser.",
    createWallet: "Wallet erstellen",
    haveWallet: "Ich habe schon eine Wallet",

    offer: "Tauschangebot",
    offerLocked:
      "Entsperre deine Wallet, um das Angebot zu prüfen. Ohne deine Bestätigung wird nichts getauscht.",
    offerNoWallet:
      "Dieser Link enthält ein Angebot zum Tausch von Token. Stelle deine Wallet wieder her oder erstelle eine, um es zu prüfen. Eine neue Wallet ist leer und braucht vor dem Annehmen Guthaben.",
    request: "Zahlungsanfrage",
    requestLocked:
      "Entsperre deine Wallet, um die Anfrage zu prüfen. Ohne deine Bestätigung wird nichts gesendet.",
    requestNoWallet:
      "In diesem Browser gibt es noch keine Wallet. Stelle deine wieder her oder bezahle mit einer anderen Wallet-App. Eine neue Wallet ist leer und braucht zuerst Guthaben.",
    unlockTitle: "Willkommen zurück",
    unlock: "Entsperren",
    unlockWithPasskey: "Mit Passkey entsperren",
    orPassword: "oder mit deinem Passwort",
    forgotPassword: "Passwort vergessen?",

    forgotTitle: "Passwort vergessen?",
    forgotText:
      "Dein Passwort lässt sich nicht zurücksetzen, denn nur du kennst es. Mit deiner Wiederherstellungsphrase oder einer Backup-Datei und ihrem Passwort kannst du deine Wallet wiederherstellen.",
    forgotWarningTitle: "Diese Wallet wird dabei ersetzt",
    forgotWarning:
      "Alle Konten, Kontakte und Notizen in diesem Browser werden ersetzt. Lade vorher ein Backup herunter, falls dir das Passwort später wieder einfällt.",
    restoreWallet: "Wallet wiederherstellen",

    restoreTitle: "Wallet wiederherstellen",
    newPasswordTitle: "Passwort festlegen",
    newPasswordText: "Mit dem Passwort wird deine Wiederherstellungsphrase in diesem Browser verschlüsselt.",

    backupTitle: "Aus Backup wiederherstellen",
    backupText: (name) => `Gib das Passwort ein, mit dem du „${name}“ gespeichert hast.`,

    noAccountTitle: "Konto hinzufügen",
    noAccountText: "Diese Wallet hat noch kein Konto.",
    createAccount: "Konto erstellen",
    restoreAccount: "Mit Phrase wiederherstellen",

    failedTitle: "Wallet konnte nicht geöffnet werden",

    quizTitle: "Bestätige deine Phrase",

    storageCleared: {
      title: "Tab nicht schließen oder neu laden",
      text: "Der Browser hat deine Wallet-Daten gelöscht. Deine Schlüssel sind möglicherweise nur noch in diesem Tab vorhanden. Speichere die Wallet deshalb jetzt.",
      locked:
        "Der Browser hat deine Wallet-Daten gelöscht. Deine Schlüssel sind möglicherweise nur noch in diesem Tab vorhanden. Entsperre die Wallet, um sie erneut zu speichern.",
      save: "Wallet erneut speichern",
      viewPhrase: "Phrase anzeigen",
      saved:
        "Wallet gespeichert. Falls eine Zahlung ausstand, prüfe deine Aktivitäten, bevor du sie erneut sendest.",
      saveFirst: "Speichere die Wallet erneut, bevor du neu lädst.",
      otherWallet:
        "In diesem Browser ist jetzt eine andere Wallet oder eine andere Kopie dieser Wallet gespeichert. Lade ein Backup herunter, öffne die Wallet in einem neuen Tab und importiere das Backup in den Einstellungen. Die dortige Wallet behält ihr Passwort und ihre Sicherheitseinstellungen.",
    },

    damagedWarning: "Alle Konten, Kontakte und Notizen in diesem Browser werden ersetzt.",
  },
};
