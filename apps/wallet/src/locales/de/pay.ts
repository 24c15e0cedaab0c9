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
      unreachable: "Die Wallet kann das Netzwerk nicht erreichen. Prüfe deine Verbindung.",
      outage: "Die Wallet kann das Netzwerk gerade nicht erreichen. Versuche es später erneut.",
      heldByOffer:
        "Ein offenes Tauschangebot hat dieses Guthaben reserviert. Storniere es oder warte, bis es abläuft.",
      notEnough: "Dein Guthaben reicht nicht für den Betrag und die Netzwerkgebühr.",
      signerSyncNeeded:
        "Dein bestätigtes Guthaben reicht nicht aus. Synchronisiere zuerst mit deinem Signiergerät.",
      feeOutdated:
        "Die Netzwerkgebühr ist seit der Vorbereitung dieser Zahlung gestiegen, daher würde das Netzwerk sie ablehnen. Versuche es später erneut, oder storniere sie und erstelle eine neue Zahlung, sobald sie als storniert angezeigt wird.",
      nothingAfterFee: "Die Netzwerkgebühr würde den gesamten Betrag aufbrauchen, den du erhältst.",
      feeChanged:
        "Die Netzwerkgebühr ist seit der Prüfung gestiegen, daher wurde diese Transaktion nicht gesendet. Die neue Gebühr muss erst bestätigt werden.",
      repeated:
        "Die Wallet hat diese Zahlung nicht gesendet, da sie eine andere wiederholen könnte. Prüfe zuerst deine Aktivität.",
      fogCertificateExpired:
        "Das Zertifikat deines Fog-Servers oder des Fog-Servers des Empfängers ist abgelaufen. Seine Nutzer können keine Zahlungen senden oder empfangen, bis der Betreiber es erneuert.",
      recipientUnreachable:
        "Der Server des Empfängers hat den nötigen Schlüssel nicht geliefert. Versuche es später erneut oder frag den Empfänger nach einer anderen Adresse.",
      refused: "Das Netzwerk hat die Transaktion abgelehnt.",
      expired: "Die Transaktion ist abgelaufen, bevor das Netzwerk sie bestätigt hat.",
      spentElsewhere:
        "Eine andere Zahlung von diesem Konto hat dieselben Coins verwendet. Prüfe dein Guthaben und deine Aktivitäten.",
      wrongClock:
        "Die Uhr dieses Geräts geht möglicherweise falsch, deshalb kann die Wallet den Server nicht prüfen. Prüfe Datum, Uhrzeit und Zeitzone und versuche es dann erneut.",
      untrusted:
        "Ein Server hat die Prüfung nicht bestanden und wird deshalb nicht verwendet. Versuche es später erneut.",
      outdated: "Diese Version der Wallet ist veraltet. Lade die Seite neu, um sie zu aktualisieren.",
      storage:
        "Die Wallet kann in diesem Browser keine Daten speichern. Gib Speicherplatz frei und versuche es erneut.",
      tooYoung:
        "In diesem Netzwerk gibt es noch zu wenige Transaktionen, um deine privat zu halten. Versuche es später erneut.",
      giftClaimed: "Dieses Geschenk wurde bereits eingelöst oder storniert.",
      giftCancelled: "Dieses Geschenk wurde storniert.",
      giftPending: "Dieses Geschenk ist noch nicht bestätigt. Versuche es in einer Minute erneut.",
      giftInvalid:
        "Der Geschenkcode ist ungültig oder unvollständig. Bitte den Absender, ihn noch einmal zu schicken.",
      offerGone: "Dieses Tauschangebot ist nicht mehr verfügbar. Bitte um ein neues.",
      offerInvalid: "Dieses Tauschangebot ist ungültig. Bitte um ein neues.",
      inPieces: "Dieser Betrag verteilt sich auf zu viele kleine Eingänge. Bündle zuerst dein Guthaben.",
      fundsUnchecked:
        "Für diesen Betrag wird Guthaben benötigt, das dein Ledger noch nicht geprüft hat. Wähle auf der Startseite „Mit Ledger prüfen“ und versuche es dann erneut.",
      deviceNotConnected:
        "Dein Ledger ist nicht verbunden oder wurde getrennt. Schließe ihn an, beende Ledger Live und versuche es erneut.",
      deviceLocked: "Dein Ledger ist gesperrt. Gib darauf deine PIN ein und versuche es erneut.",
      deviceWrongApp: "Öffne die MobileCoin-App auf deinem Ledger und versuche es erneut.",
      deviceWrongAccount:
        "Dieser Ledger enthält ein anderes Konto. Verbinde das Gerät, mit dem du dieses Konto hinzugefügt hast, und verwende dieselbe PIN.",
      deviceRejected: "Die Anfrage wurde auf deinem Ledger abgelehnt oder nicht rechtzeitig bestätigt.",
      deviceFailed:
        "Dein Ledger konnte die Anfrage nicht abschließen. Öffne die MobileCoin-App neu und versuche es erneut.",
      deviceUnsupported:
        "Die MobileCoin-App auf deinem Ledger kann diese Transaktion nicht signieren, oder ihre Version wird nicht unterstützt.",
      deviceNoWebHid:
        "Für einen Ledger brauchst du Chrome, Edge oder einen anderen Chromium-Browser auf einem Computer und eine Website, die den Zugriff auf USB-Geräte (WebHID) erlaubt.",
      deviceNotLoaded:
        "Die Ledger-Unterstützung konnte nicht heruntergeladen werden. Prüfe deine Verbindung und lade die Seite neu.",
      deviceCanceled:
        "Du hast die Anfrage abgebrochen. Falls dein Ledger sie noch anzeigt, lehne sie dort ab. Wenn dein Ledger „Loading Transaction“ zeigt, drücke beide Tasten.",
      unexpected:
        "Ein unerwarteter Fehler ist aufgetreten. Lade die Seite neu und prüfe deine Aktivitäten, bevor du es erneut versuchst.",
    },
  },
  gateway: {
    unsupportedRecipient: "Über diese Website kannst du nicht an diese Adresse senden",
    unsupportedRecipientDetail: (host) =>
      `Die Wallet des Empfängers nutzt den Server ${host}, mit dem sich diese Website nicht verbindet. Bitte den Betreiber der Website, ihn hinzuzufügen, oder frag den Empfänger nach einer anderen Adresse.`,
  },
  pay: {
    send: "Senden",
    viewOnly: "Dieses Konto ist ein Lesekonto",
    viewOnlyAdvice:
      "Bereite die Zahlung hier vor und signiere sie auf dem Gerät, auf dem die Schlüssel des Kontos gespeichert sind.",
    preparePayment: "Zahlung vorbereiten",

    to: "An",
    toPlaceholder: "Name, Adresse oder Link",
    scan: "QR-Code scannen",
    matches: (count) => `${count} Treffer`,
    noMatches: "Keine passenden Kontakte",
    noMatchesAdvice: "Füge die Adresse des Empfängers ein oder scanne seinen QR-Code.",
    contacts: "Kontakte",
    noContacts: "Füge eine MobileCoin-Adresse oder einen Zahlungslink ein oder scanne einen QR-Code.",
    ownAccounts: "Deine Konten",
    testRecipient: "Testempfänger",
    otherWays: "Weitere Möglichkeiten",
    gift: "Geschenke",
    giftDetail: "Geld per Link senden oder Geschenk einlösen",
    more: "Mehr Optionen",
    moreDetail: "Tauschangebote, Zahlungslinks und Verbrennen",
    problems: {
      mistyped: "Die Adresse ist unvollständig oder enthält einen Tippfehler. Kopiere sie noch einmal.",
      several: "Dieser Text enthält mehrere Adressen oder Codes. Füge nur den gewünschten Eintrag ein.",
      newer:
        "Dieser Code erfordert eine neuere Version der Wallet. Lade die Seite neu, um sie zu aktualisieren.",
      otherCurrency: "Diese Adresse gehört zu einer anderen Kryptowährung. Gib eine MobileCoin-Adresse ein.",
      phrase:
        "Das sieht nach einer Wiederherstellungsphrase aus. Gib sie niemals weiter: Wer sie kennt, kann dein Guthaben ausgeben.",
      noQrCode: "In diesem Bild wurde kein QR-Code gefunden. Wähle eines, das den ganzen Code zeigt.",
      unreadable:
        "Die Wallet konnte die Eingabe nicht lesen. Lade die Seite neu und versuche es noch einmal.",
    },

    newRecipient: "Neuer Empfänger",
    unsavedAddress: "Nicht gespeicherte Adresse",
    ownAccount: "Dein Konto",
    burnAddress: "Burn-Adresse",
    address: "Adresse",
    verified: "Verifizierte Adresse",
    saveContact: "Kontakt speichern",
    name: "Name",
    save: "Speichern",
    otherServer: (host) => `Dieser Empfänger nutzt ${host}`,
    otherServerAdvice:
      "Zum Senden braucht die Wallet einen Schlüssel von diesem Server, der dabei deine IP-Adresse sieht. Wenn du das erlaubst, wird die Wallet neu geladen und gesperrt.",
    allowServer: "Erlauben und neu laden",
    request: "Zahlungsanfrage",
    requestFor: (amount) => `Zahlungsanfrage über ${amount}`,
    amountChanged: "Das ist nicht der angefragte Betrag",
    amountChangedAdvice: (requested, amount) =>
      `Die Anfrage lautet auf ${requested}, aber du sendest ${amount}.`,
    requestNote: (note) => `Notiz zur Anfrage: „${note}“`,
    requestSite: (host) => `Link zurück laut Anfrage: ${host}`,
    requestUnverified: "Diese Angaben stammen vom Absender der Anfrage. Die Wallet kann sie nicht prüfen.",
    expired: "Diese Anfrage ist abgelaufen",
    expiredAdvice: (time) =>
      `Die Frist des Links endete am ${time}. Der Empfänger akzeptiert eine verspätete Zahlung möglicherweise nicht. Bitte ihn um eine neue Anfrage.`,
    ownAddress: "Das ist deine eigene Adresse",
    ownAddressAdvice: "Der Betrag geht wieder auf diesem Konto ein, und du zahlst die Netzwerkgebühr.",
    note: "Notiz",
    noteHint: "Nur du siehst diese Notiz. Sie wird auf diesem Gerät und in deinen Backups gespeichert.",
    continue: "Weiter",
    lagging: "Dein Guthaben ist möglicherweise nicht aktuell",
    laggingAdvice: "Die Wallet ist noch nicht vollständig synchronisiert. Du kannst trotzdem senden.",
    offline: "Netzwerk nicht erreichbar",
    offlineAdvice: "Du kannst jetzt schon alles eingeben und senden, sobald du verbunden bist.",

    burn: "Verbrennen",
    burnDetail: "Token endgültig vernichten, etwa für einen Rücktausch",
    burnWarning: "Verbrennen lässt sich nicht rückgängig machen",
    burnAdvice:
      "Dieses Guthaben wird vernichtet, und der Betrag ist öffentlich sichtbar. Manche Herausgeber zahlen den Gegenwert verbrannter Token aus.",
    redemption: "Öffentliches Memo",
    redemptionHint:
      "Bis zu 64 Zeichen oder genau 128 Hex-Ziffern. Verwende das Memo, das du vom Herausgeber erhalten hast.",
    redemptionTooLong:
      "Das Memo ist zu lang. Umlaute, ß, Buchstaben mit Akzent und Emojis zählen als mehrere Zeichen.",
    swaps: "Tauschangebote",
    swapsDetail: "Token direkt mit anderen tauschen",
    links: "Zahlungslinks hier öffnen",
    linksDetail: "Diese Wallet für Links verwenden, die mit „mob:“ beginnen",
    linksRequested: "Falls dein Browser nachfragt, erlaube dieser Wallet, Zahlungslinks zu öffnen.",
    linksUnsupported:
      "Dieser Browser unterstützt das nicht. Füge Zahlungslinks stattdessen unter „Senden“ ein.",

    review: "Prüfen",
    holdToSend: (amount) => `Halten, um ${amount} zu senden`,
    holdToBurn: (amount) => `Halten, um ${amount} zu verbrennen`,
    actionFailed: "Etwas ist schiefgelaufen",
    changeAmount: "Betrag ändern",

    mergeTitle: "Zuerst Guthaben bündeln",
    mergeReason: (amount) =>
      `Dein Guthaben verteilt sich auf zu viele kleine Eingänge, um ${amount} in einer Zahlung zu senden. Beim Bündeln werden sie an dein eigenes Konto gesendet und so zusammengefasst.`,
    mergeSteps: "Transaktionen",
    mergeFees: "Gebühren insgesamt",
    mergeTime: "Geschätzte Dauer",
    seconds: (count) => (count === "1" ? "1 Sekunde" : `${count} Sekunden`),
    minutes: (count) => (count === "1" ? "1 Minute" : `${count} Minuten`),
    merge: "Guthaben bündeln",
    withoutMerging: (amount) => `Ohne Bündeln kannst du bis zu ${amount} senden.`,
    merging: (done, total) => `Wird gebündelt: ${done} von ${total} abgeschlossen`,
    mergingAdvice:
      "Lass diese Seite geöffnet. Du kannst jederzeit anhalten, ohne den Fortschritt zu verlieren.",
    stop: "Anhalten",
    stopping: "Wird nach den ausstehenden Transaktionen angehalten",
    mergeStopped: "Bündeln angehalten",
    mergeProgress: (done) =>
      `${done === 1 ? "1 Transaktion wurde" : `${done} Transaktionen wurden`} abgeschlossen. Das gebündelte Guthaben bleibt abzüglich der Netzwerkgebühren auf deinem Konto.`,
    resumeMerging: "Bündeln fortsetzen",
  },
  "pay/amount": {
    amount: "Betrag",
    token: "Token",
    max: "Max.",
    available: (amount) => `${amount} verfügbar`,
    problems: {
      nothing: "Gib einen Betrag über 0 ein",
      form: "Gib eine Zahl ein, z. B. 12,5",
      unit: "Diese Einheit passt nicht zur gewählten Währung",
      tooLarge: "Der Betrag ist zu hoch",
    },
    ambiguous: (options) => `Meinst du ${options}? Gib den Betrag genau so ein.`,
    tooManyPlaces: (limit) =>
      limit === 0
        ? "Gib eine ganze Zahl ein"
        : `Gib höchstens ${limit} ${limit === 1 ? "Nachkommastelle" : "Nachkommastellen"} ein`,
    belowFee: (fee) => `Gib mehr als ${fee} ein. Der Empfänger zahlt diese Netzwerkgebühr aus dem Betrag.`,
    withAvailable: (problem, amount) => `${problem}. Du hast ${amount} zur Verfügung.`,
    shortfalls: {
      balance: "Der Betrag übersteigt dein Guthaben",
      reserved:
        "Ein Teil deines Guthabens ist für ausstehende Zahlungen, Geschenke oder Tauschangebote reserviert",
      fee: "Der Rest reicht nicht für die Netzwerkgebühr",
      inPieces: "Dieser Betrag verteilt sich auf zu viele kleine Eingänge für eine Zahlung",
    },
    enterIn: (currency) => `In ${currency} eingeben`,
    showLocalCurrency: "In Landeswährung anzeigen",
    noPrice: (symbol) => `Kein aktueller Kurs verfügbar. Gib den Betrag in ${symbol} ein.`,
  },
  "pay/gifts": {
    gifts: "Geschenke",
    gift: "Geschenk",
    about: "Sende Geld per Link – auch an Personen, die noch keine Wallet haben.",
    createGift: "Geschenk erstellen",
    claimGift: "Geschenk einlösen",
    yourGifts: "Deine Geschenke",
    empty: "Du hast noch keine Geschenke erstellt.",
    refreshFailed: "Geschenke konnten nicht aktualisiert werden",
    states: { claimable: "Nicht eingelöst", claimed: "Eingelöst", cancelled: "Storniert" },
    pending: "Ausstehend",
    needsAttention: "Bitte prüfen",
    notCreatedTitle: "Dieses Geschenk wurde eventuell nicht erstellt",
    notCreatedText:
      "Die Wallet wurde geschlossen, bevor sie das Geschenk bestätigen konnte. Wenn es nicht bei deinen Geschenken steht, wurde nichts abgebucht.",
    dismiss: "Ausblenden",
    overdue: "Dein Geschenk wurde noch nicht eingelöst",
    overdueText:
      "Geschenke verfallen nicht. Teile den Link noch einmal oder storniere das Geschenk, um das Geld zurückzubekommen.",
    reminderDue: "Erinnerung fällig",
    dismissReminder: "Erinnerung ausblenden",
    viewGift: "Geschenk anzeigen",
    amountWithNote: (amount, note) => `${amount} · ${note}`,

    note: "Private Notiz",
    noteHint: "Nur du siehst diese Notiz.",
    noteTooLong: "Kürze die Notiz auf höchstens etwa 50 Zeichen",
    remindOn: "Erinnern, falls nicht eingelöst bis",
    remindHint:
      "Geschenke verfallen nicht. Du kannst ein Geschenk stornieren, solange es nicht eingelöst ist.",
    remindProblems: {
      invalid: "Gib ein Datum mit vierstelliger Jahreszahl ein",
      past: "Wähle heute oder ein späteres Datum",
    },
    supportedWallets:
      "Das Geschenk wird im Browser eingelöst. Die meisten Wallets für Android, iOS und Desktop können es nicht einlösen.",
    showLink: "Geschenklink anzeigen",
    review: "Prüfen",
    reviewGift: "Geschenk prüfen",
    reminder: "Erinnerung",
    holdToCreate: "Zum Erstellen halten",
    loadingLink: "Dein Geschenk ist bestätigt, aber der Link konnte noch nicht geladen werden",

    secretTitle: "Behandle diesen Link wie Bargeld",
    secretText: "Wer ihn hat, kann das Geschenk einlösen. Teile ihn deshalb nur mit dem Empfänger.",
    link: "Geschenklink",
    code: "Geschenkcode",
    copyLink: "Link kopieren",
    remindsOn: (date) =>
      `Am ${date} siehst du eine Erinnerung, falls das Geschenk bis dahin nicht eingelöst ist.`,
    cancel: {
      label: "Geschenk stornieren",
      title: "Geschenk stornieren?",
      details:
        "Der Betrag wird dir abzüglich einer Netzwerkgebühr wieder gutgeschrieben. Bis die Stornierung bestätigt ist, kann das Geschenk noch eingelöst werden.",
      failed: "Das Geschenk wurde nicht storniert",
    },
    outcomes: {
      claimed: "Dieses Geschenk wurde eingelöst. Die öffentliche Blockchain zeigt nicht, von wem.",
      cancelled:
        "Du hast dieses Geschenk storniert. Der Betrag wurde dir abzüglich der Netzwerkgebühr wieder gutgeschrieben.",
    },
    notFound: "Dieses Geschenk gehört nicht zu diesem Konto.",

    claimField: "Geschenklink oder -code",
    claimHint: "Füge ihn ein oder scanne ihn. Auch ältere Transfercodes funktionieren.",
    scan: "QR-Code scannen",
    checking: "Geschenk wird geprüft …",
    notGift: "Das ist kein Geschenklink oder -code",
    mistypedGift:
      "Der Geschenkcode ist unvollständig oder enthält einen Tippfehler. Kopiere ihn noch einmal.",
    claimFailed: "Geschenk konnte nicht eingelöst werden",
    viewOnly:
      "Mit einem Lesekonto kannst du Geschenke weder erstellen noch einlösen. Wechsle zu einem anderen Konto.",
    otherGift: "Anderes Geschenk einlösen",
    tryAgain: "Erneut versuchen",

    welcomeTitle: "Du hast ein Geschenk erhalten",
    welcomeCreate: "Erstelle eine MobileCoin-Wallet, um es einzulösen. Du brauchst nur ein Passwort.",
    welcomeUnlock: "Entsperre deine Wallet, um es einzulösen.",
    createWallet: "Wallet erstellen",
    haveWallet: "Ich habe schon eine Wallet",
    unlockWallet: "Wallet entsperren",
    readyToClaim: "Bereit zum Einlösen",
    noLongerAvailable: "Nicht mehr verfügbar",
    lookupPrivacy:
      "Wenn du ein Geschenk prüfst, kann der Server des Netzwerks deine IP-Adresse sehen und erfahren, um welches Geschenk es geht. Den Geschenkcode erhält er nie.",
    problems: {
      claimed: {
        title: "Dieses Geschenk wurde bereits eingelöst oder storniert",
        text: "Ein Geschenk lässt sich nur einmal einlösen. Wenn du es nicht eingelöst hast, wende dich an den Absender.",
      },
      cancelled: {
        title: "Dieses Geschenk wurde storniert",
        text: "Der Betrag ist an den Absender zurückgegangen.",
      },
      pending: {
        title: "Dieses Geschenk ist noch nicht im Netzwerk",
        text: "Versuche es in einer Minute erneut. Erscheint es dann immer noch nicht, gehört es vielleicht zu einem anderen Netzwerk.",
      },
      invalid: {
        title: "Dieser Geschenklink ist ungültig",
        text: "Vielleicht ist er unvollständig oder gehört zu einem anderen Netzwerk. Bitte den Absender, ihn noch einmal zu schicken.",
      },
      unavailable: {
        title: "Geschenk konnte nicht geprüft werden",
        text: "Du kannst fortfahren. Die Wallet prüft das Geschenk vor dem Einlösen noch einmal.",
      },
    },
  },
  "pay/scan": {
    scan: "QR-Code scannen",
    hint: "Halte den QR-Code in den Rahmen",
    choose: "Bild auswählen",
    camera: "Kameravorschau",
    problems: {
      denied: "Kamerazugriff blockiert",
      none: "Keine Kamera gefunden",
      busy: "Kamera konnte nicht gestartet werden",
      insecure: "Kamera nicht verfügbar",
    },
    advice: {
      denied:
        "Erlaube dieser Website in den Browsereinstellungen den Kamerazugriff oder wähle ein Bild des QR-Codes aus.",
      none: "Wähle ein Bild des QR-Codes aus oder füge den Code als Text ein.",
      busy: "Vielleicht wird sie von einer anderen App verwendet. Schließe diese App oder wähle ein Bild des QR-Codes aus.",
      insecure:
        "Browser erlauben die Kamera nur auf HTTPS-Seiten. Wähle stattdessen ein Bild des QR-Codes aus.",
    },
    noCode: "Kein QR-Code gefunden",
    noCodeAdvice: "Versuche es mit einem scharfen, frontal aufgenommenen Bild, das den ganzen Code zeigt.",
  },
  "pay/swaps": {
    swaps: "Tauschangebote",
    about:
      "Tausche Token direkt mit einer anderen Person. Beide Seiten des Tauschs werden gleichzeitig oder gar nicht ausgeführt. Ihr müsst einander also nicht vertrauen.",
    createOffer: "Angebot erstellen",
    takeOffer: "Angebot annehmen",
    empty: "Du hast keine offenen Tauschangebote.",
    openOffers: "Offene Angebote",
    refreshFailed: "Angebote konnten nicht aktualisiert werden",
    terms: (give, receive) => `${give} gegen ${receive}`,
    youGive: "Du gibst",
    youReceive: "Du erhältst",
    expiresIn: "Restlaufzeit",
    blocks: (count) => (count === "1" ? "1 Block" : `${count} Blöcke`),
    atMostBlocks: (count) => `Höchstens ${count} Blöcke`,
    withTime: (blocks, time) => `${blocks} (etwa ${time})`,
    earlyExpiry:
      "Das Netzwerk kann einen früheren Ablauf festlegen. Die genaue Anzahl der Blöcke siehst du, sobald das Angebot erstellt ist.",
    minimum: "Mindestbetrag",
    shareHint:
      "Wer den Link hat, kann das Angebot annehmen, aber nur zu diesen Bedingungen. Falls eine Chat-App den Link abschneidet oder die andere Person eine andere Wallet-App nutzt, schick stattdessen die Datei.",
    copyLink: "Link kopieren",
    saveFile: "Als Datei speichern",
    cancel: {
      label: "Angebot stornieren",
      title: "Angebot stornieren?",
      details:
        "Für die Stornierung fällt eine Netzwerkgebühr an. Bis zur Bestätigung kann das Angebot noch angenommen werden.",
      failed: "Das Angebot wurde nicht storniert",
    },

    newOffer: "Tauschangebot erstellen",
    sameToken: "Wähle zwei verschiedene Token",
    allowPartial: "Teiltausch erlauben",
    allowPartialHint:
      "Das Angebot kann dann auch teilweise zum selben Kurs angenommen werden. Es endet mit dem ersten Tausch.",
    minimumMissing: "Gib einen Mindestbetrag ein oder schalte den Teiltausch aus",
    minimumTooHigh: "Gib höchstens den Betrag ein, den du anbietest",
    expiryHint:
      "Angebote laufen nach einer bestimmten Anzahl von Blöcken ab. Wie lange das dauert, hängt von der Aktivität im Netzwerk ab.",
    review: "Prüfen",
    reviewOffer: "Angebot prüfen",
    creatingOffer: "Angebot wird erstellt…",
    holdToOffer: (amount) => `Halten, um ${amount} anzubieten`,
    reserved:
      "Der gesamte Coin, der dieses Angebot deckt, bleibt reserviert, bis es angenommen oder storniert wird oder abläuft. Dieser Coin kann weit mehr wert sein als das Angebot, bis hin zu deinem gesamten Guthaben.",

    offer: "Tauschangebot",
    offerField: "Angebotslink",
    offerHint: "Füge den Link oder Text ein, den du erhalten hast.",
    chooseFile: "Datei auswählen",
    notOffer: "Das ist kein vollständiges Tauschangebot. Kopiere den ganzen Link und versuche es erneut.",
    checkFailed: "Angebot konnte nicht geprüft werden",
    closed: {
      taken: "Dieses Angebot wurde bereits angenommen",
      cancelled: "Dieses Angebot wurde storniert",
      expired: "Dieses Angebot ist abgelaufen",
      invalid: "Dieses Angebot ist ungültig",
      malformed: "Dieser Link ist unvollständig",
    },
    askForNew: "Bitte den Absender um ein neues Angebot.",
    askForFile:
      "Manche Chat-Apps schneiden lange Links ab. Bitte den Absender, das Angebot als Datei zu schicken.",
    otherOffer: "Anderes Angebot eingeben",
    ownOffer: "Das ist dein eigenes Angebot",
    ownOfferAdvice:
      "Wenn du es annimmst, gehen beide Beträge wieder auf diesem Konto ein, und du zahlst die Netzwerkgebühr.",
    feeNote: "Die Netzwerkgebühr wird von dem Betrag abgezogen, den du erhältst.",
    fillAmount: "Gewünschter Betrag",
    fillRange: (minimum, maximum) => `Gib einen Betrag von ${minimum} bis ${maximum} ein`,
    reviewSwap: "Tausch prüfen",
    holdToSwap: (amount) => `Halten, um ${amount} zu tauschen`,
    tryAgain: "Erneut versuchen",
  },
  payments: {
    outbox: "In Bearbeitung",
    needsAttention: "Bitte prüfen",
    preparing: "Diese Zahlung wird vorbereitet. Lass die Wallet geöffnet und sende die Zahlung nicht erneut.",
    updatingBalance: "Guthaben und Aktivität werden in Kürze aktualisiert.",
    feeRose:
      "Die Netzwerkgebühr ist nach deiner Bestätigung gestiegen. Das Netzwerk nimmt diese Zahlung voraussichtlich nur an, wenn die Gebühr wieder sinkt. Läuft die Zahlung ab, wird nichts abgebucht.",
    proofRejected:
      "Dein Fog-Anbieter hat möglicherweise falsche Daten gesendet. Starte eine Guthabensuche über alle Blöcke. Wenn das Problem bleibt, wechsle den Anbieter.",
    openScan: "Guthabensuche öffnen",
    payment: "Zahlung",
    to: (name) => `An ${name}`,
    toSeveral: (count) => `An ${count} Empfänger`,
    burn: "Verbrennung",
    purposes: {
      pay: "Zahlung",
      merge: "Guthaben bündeln",
      fundGift: "Neues Geschenk",
      claimGift: "Geschenkeinlösung",
      cancelGift: "Geschenkstornierung",
      swap: "Tausch",
      cancelSwap: "Angebotsstornierung",
      adopted: "Zahlung",
    },
    titles: {
      waiting: "Wartet auf eine frühere Zahlung",
      sending: "Wird gesendet",
      notSent: "Nicht gesendet",
      pending: "Ausstehend",
      delayed: "Dauert länger als üblich",
      rejected: "Vom Netzwerk abgelehnt",
      ready: "Bereit zum Senden",
      stopped: "Ausführung noch möglich",
      canceling: "Wird storniert",
      tooLate: "Zu spät: bezahlt",
      canceled: "Storniert",
      confirmed: "Bestätigt",
      failed: "Fehlgeschlagen",
      unknown: "Status unbekannt",
      unsigned: "Wartet auf Signatur",
    },
    details: {
      waiting:
        "Diese Zahlung wird gesendet, sobald deine frühere Zahlung bestätigt ist. Lass die Wallet bis dahin geöffnet.",
      sending: "Lass diese Seite noch kurz geöffnet.",
      notSent:
        "Von deinem Konto wurde nichts abgebucht. Diese Zahlung wird nur gesendet, wenn du sie selbst absendest.",
      pending: "Die Bestätigung durch das Netzwerk steht noch aus. Das dauert meist nur wenige Sekunden.",
      delayed:
        "Die Wallet kann das Ergebnis dieser Zahlung noch nicht sehen. Sie kann schon ausgeführt sein oder noch ausgeführt werden, sende sie also nicht erneut. Die Wallet versucht es weiter, solange sie geöffnet ist.",
      rejected:
        "Diese Zahlung wird wahrscheinlich nicht ausgeführt. Sicher ist das aber erst, wenn sie abläuft. Hier kannst du es bedenkenlos erneut versuchen: Sie wird auf keinen Fall doppelt ausgeführt.",
      ready:
        "Außerhalb der Wallet gibt es eine Kopie dieser Transaktion. Sie könnte also auch bestätigt werden, wenn du sie nicht sendest. Hier kannst du sie bedenkenlos senden: Sie wird auf keinen Fall doppelt ausgeführt.",
      canceling:
        "Bis das Netzwerk die Stornierung bestätigt, kann die Zahlung noch ausgeführt werden. Sende sie deshalb noch nicht erneut.",
      canceled:
        "Du hast diese Zahlung storniert, und der Empfänger hat nichts erhalten. Um ihn zu bezahlen, starte eine neue Zahlung.",
      tooLate:
        "Die Zahlung wurde bestätigt, bevor sie storniert werden konnte. Der Empfänger hat sie also erhalten. Für die Stornierung wurde nichts berechnet.",
      exported:
        "Signiere diese Zahlung auf deinem Offline-Gerät. Danach kann sie jeder senden, der die signierte Datei hat.",
      stoppedByUser:
        "Du hast diese Zahlung gestoppt, und die Wallet sendet sie nicht mehr. Sie könnte das Netzwerk schon erreicht haben. Zahle deshalb erst erneut, wenn sie als storniert angezeigt wird.",
      stopped:
        "Die Wallet wird diese Zahlung nicht senden. Falls ein früherer Versuch das Netzwerk erreicht hat, könnte sie trotzdem noch bestätigt werden und würde dann in deinen Aktivitäten erscheinen.",
      unknown:
        "Die Wallet kann nicht feststellen, ob diese Zahlung ausgeführt wurde. Prüfe deine Aktivitäten, bevor du sie erneut sendest.",
      unsigned: "Von deinem Konto wurde nichts abgebucht. Signiere diese Zahlung auf deinem Offline-Gerät.",
    },
    confirmedIn: (block) => `In Block ${block} enthalten.`,
    expiresAt: (block, time) =>
      `Die Zahlung läuft ab, wenn sie nicht bis Block ${block} bestätigt wird (noch etwa ${time}).`,
    failures: {
      expired:
        "Diese Zahlung ist abgelaufen, bevor sie bestätigt wurde. Von deinem Konto wurde nichts abgebucht.",
      inputSpent:
        "Das Guthaben für diese Zahlung wurde vorher anderweitig verwendet. Sie wurde deshalb nicht gesendet.",
      interrupted:
        "Diese Zahlung wurde vor dem Senden unterbrochen. Von deinem Konto wurde nichts abgebucht.",
      discarded: "Du hast diese Zahlung storniert. Von deinem Konto wurde nichts abgebucht.",
      outputTaken:
        "Bei dieser Zahlung gab es einen Konflikt mit einer anderen Transaktion. Von deinem Konto wurde nichts abgebucht.",
      keyReused:
        "Bei dieser Zahlung gab es einen Konflikt mit einer früheren. Von deinem Konto wurde nichts abgebucht.",
    },
    switchedTo: (name) => `Zum Konto „${name}“ gewechselt`,
    youReceive: "Du erhältst",
    fee: "Netzwerkgebühr",
    note: "Notiz",
    review: "Prüfen",
    holdToSend: "Zum Senden halten",
    cancel: "Zahlung stornieren",
    cancelTitle: "Diese Zahlung stornieren?",
    stop: "Zahlung stoppen",
    stopDetails:
      "Die Wallet hört sofort auf, diese Zahlung zu senden. Das ist kostenlos und funktioniert auch offline. Hat die Zahlung das Netzwerk schon erreicht, kann sie trotzdem noch ausgeführt werden.",
    stopNextStep:
      "Danach kannst du die Stornierung gegen eine Netzwerkgebühr abschließen oder warten, bis die Zahlung abläuft.",
    finishCancel: "Stornierung abschließen",
    cancellationFee: "Stornierungsgebühr",
    payCancelFee: "Gebühr zahlen und stornieren",
    staysStopped:
      "Wenn du dieses Fenster schließt, bleibt die Zahlung gestoppt. Du kannst die Stornierung später abschließen.",
    cancelDetails:
      "Diese Zahlung ist möglicherweise schon unterwegs. Bestätigt das Netzwerk zuerst die Stornierung, zahlst du nur diese Gebühr. Andernfalls erhält der Empfänger die Zahlung, und die Stornierung kostet nichts.",
    cancellationFailed: "Die Stornierung wurde bisher nicht ausgeführt.",
    cancelFailed: "Die Zahlung konnte nicht storniert werden. Prüfe ihren Status.",
    dismiss: "Ausblenden",
    dismissFailed: "Die Änderung konnte nicht gespeichert werden. Versuche es erneut.",
    openSigning: "Zum Offline-Signieren",
    done: "Fertig",
    sendAnother: "Weitere Zahlung senden",
    notFound:
      "Auf diesem Gerät ist diese Zahlung nicht gespeichert. Prüfe deine Aktivitäten, bevor du sie erneut sendest.",
    goHome: "Zur Startseite",
  },
  "settings/signing": {
    title: "Offline-Signieren",
    intro:
      "Bewahre deinen Spend-Key auf einem Gerät auf, das nie online geht. Zahlungen bereitest du mit einem Lesekonto auf einem anderen Gerät vor. Zum Signieren überträgst du Dateien zwischen den beiden Geräten.",
    fileHint: "Füge den Inhalt der Datei ein oder zieh die Datei hierher.",
    chooseFile: "Datei auswählen",

    sign: "Anfrage signieren",
    signText: "Öffne eine Anfrage deines Lesekontos. Du kannst sie vor dem Signieren prüfen.",
    requestFile: "Anfragedatei",
    invalidRequest:
      "Das ist keine gültige Anfrage für dieses Konto. Wechsle zum passenden Konto und verwende die neueste Anfragedatei.",
    syncRequest: (outputs) => `Sync-Anfrage für erhaltene Zahlungen (${outputs})`,
    syncRequestText:
      "Die Antwort zeigt, welche dieser Zahlungen bereits ausgegeben wurden. Guthaben lässt sich damit nicht bewegen.",
    downloadResponse: "Antwort herunterladen",
    review: "Zahlung prüfen",
    to: "An",
    thisAccount: "Dieses Konto",
    amount: "Betrag",
    fee: "Netzwerkgebühr",
    total: "Gesamt",
    expiry: "Läuft ab bei Block",
    timeLeft: "Geschätzte Restzeit",
    unknownRecipient:
      "Nicht in deinen Kontakten. Gleiche diesen Fingerabdruck der Adresse mit dem Empfänger ab:",
    swap: "Token-Tausch",
    unusualOutput: (index) => `Diese Zahlung überträgt Guthaben auf die Unteradresse ${index}`,
    unusualOutputText: (amount) =>
      `Der Betrag von ${amount} fehlt danach in deinem Guthaben, sofern deine Wallet diese Unteradresse nicht überwacht. Signiere nur, wenn du sie nutzt.`,
    holdToSign: "Zum Signieren halten",
    signReason:
      "Laut deinen Sicherheitseinstellungen ist für eine Zahlung in dieser Höhe dein Passwort erforderlich.",
    signed:
      "Zahlung signiert. Importiere die heruntergeladene Datei in dein Lesekonto, um die Zahlung zu senden.",
    responseSaved: "Antwort heruntergeladen. Importiere sie in dein Lesekonto.",

    exportKeys: "View-Key exportieren",
    exportKeysText:
      "Wer diese Datei hat, kann alle bisherigen und künftigen Zahlungen an dieses Konto sehen. Diesen Zugriff kannst du nicht widerrufen.",
    oldGiftsTitle: "Ältere Geschenklinks können dein Guthaben gefährden",
    oldGiftsText:
      "Falls dieses Konto je in Version 0.11 oder früher oder in einer anderen App ein Geschenk erstellt hat, kann jeder mit dieser Datei und dem Geschenklink, auch einem bereits benutzten, dein gesamtes Guthaben stehlen. Übertrage dein Guthaben in diesem Fall zuerst auf ein neues Konto.",
    oldGiftFoundTitle: "Dieses Konto hat einen älteren Geschenklink",
    oldGiftFoundText:
      "Wer diesen Link, auch wenn er schon benutzt wurde, und diese Datei hat, kann dein gesamtes Guthaben stehlen. Übertrage dein Guthaben auf ein neues Konto, bevor du die Datei weitergibst.",
    downloadAnyway: "Trotzdem herunterladen",
    exportKeysReason: "Der View-Key gewährt dauerhaft Einblick in die Zahlungseingänge dieses Kontos.",
    downloadKeys: "View-Key herunterladen",

    addViewOnly: "Lesekonto hinzufügen",
    addViewOnlyText:
      "Importiere einen View-Key, um das Guthaben eines Kontos zu sehen und Zahlungen zum Signieren vorzubereiten. Die erste Synchronisierung durchsucht die Blockchain und kann eine Weile dauern. Du kannst sie pausieren.",
    name: "Kontoname",
    nameRequired: "Gib einen Namen für dieses Konto ein.",
    keysFile: "View-Key-Datei",
    invalidKeys: "Das ist keine gültige View-Key-Datei.",
    accountExists: "Dieses Konto ist bereits in deiner Wallet.",
    addAccount: "Konto hinzufügen",

    viewOnly: "Dieses Konto ist ein Lesekonto",
    viewOnlyText:
      "Hier kannst du Zahlungseingänge sehen und neue Zahlungen vorbereiten. Signieren musst du sie auf deinem Signiergerät.",
    sync: "Mit Signiergerät synchronisieren",
    synced: "Dein Guthaben ist aktuell. Es gibt nichts zu synchronisieren.",
    unsynced: (amount) =>
      `Du hast ${amount} erhalten. Der Betrag ist noch nicht in deinem Guthaben enthalten, denn nur dein Signiergerät kann bestätigen, dass er nicht ausgegeben wurde.`,
    downloadSyncRequest: "Sync-Anfrage herunterladen",

    prepare: "Zahlung vorbereiten",
    recipient: "Empfängeradresse",
    invalidRecipient: "Gib eine gültige MobileCoin-Adresse ein.",
    preparePayment: "Zahlung vorbereiten",
    prepareFailed: "Zahlung konnte nicht vorbereitet werden",
    errors: {
      other: "Prüfe deine Verbindung und versuche es erneut.",
    },

    prepared: "Vorbereitete Zahlungen",
    awaitingSignature: (amount) => `${amount}, wartet auf Signatur`,
    readyToSend: (amount) => `${amount}, signiert und bereit zum Senden`,
    downloadRequest: "Signieranfrage herunterladen",
    cancelPayment: "Zahlung stornieren",
    reviewAndSend: "Prüfen und senden",

    importResponse: "Antwort importieren",
    responseFile: "Datei von deinem Signiergerät",
    invalidResponse: "Diese Datei passt zu keiner Anfrage dieses Kontos.",
    responseImported: "Antwort importiert",
  },
  spend: {
    fee: "Netzwerkgebühr",
    total: "Gesamt",
    youReceive: "Du erhältst",
    remaining: "Restguthaben",
    account: "Konto",
    sending: "Wird gesendet…",
    cannotPrepare: "Zahlung konnte nicht vorbereitet werden",
    tryAgain: "Erneut versuchen",
    passwordRequired: (amount) => `Ab ${amount} ist dein Passwort erforderlich.`,
    unusualFee: {
      title: "Die Netzwerkgebühr ist ungewöhnlich hoch",
      advice:
        "Das kann vorübergehend sein, oder ein Server meldet eine falsche Gebühr. Versuche es später erneut, wenn du nicht sicher bist, dass du sie zahlen möchtest.",
      usual: "Übliche Gebühr",
      allow: "Diese Gebühr erlauben",
    },
    repeats: {
      alreadyPaid: "Du hast für diese Anfrage bereits eine Zahlung gesendet",
      alreadyPaidAddress: "Du hast bereits eine Zahlung an diese Adresse gesendet",
      alreadyPaidAdvice: "Fahre nur fort, wenn du eine weitere Zahlung senden möchtest.",
      invoiceAdvice:
        "Öffne die Bezahlseite, um den aktuellen Stand der Rechnung zu sehen, bevor du erneut zahlst.",
      paidInFull: "Du hast diese Anfrage bereits vollständig bezahlt",
      paidInFullAdvice: "Fahre nur fort, wenn du sie noch einmal bezahlen möchtest.",
      sentInTotal: (amount) => `Du hast insgesamt ${amount} gesendet.`,
      sentInBatch:
        "Eine Zahlung an mehrere Empfänger enthielt diese Anfrage, aber ihr Anteil ist auf diesem Gerät nicht bekannt.",
      includesAccounts: (names) => `Darin sind Zahlungen deiner anderen Konten enthalten: ${names}.`,
      lastPaidOn: (day) => `Deine letzte Zahlung war am ${day}.`,
      justPaid: "Du hast diesen Empfänger gerade bezahlt",
      justPaidText: (amount) =>
        `Deine Zahlung über ${amount} wurde bestätigt. Wenn du fortfährst, sendest du eine weitere Zahlung.`,
      earlierPayment: "Du hast bereits eine Zahlung an diesen Empfänger begonnen",
      earlierPaymentText: (amount) =>
        `Deine Zahlung über ${amount} ist noch nicht bestätigt. Wenn du fortfährst, könnten beide Zahlungen ausgeführt werden.`,
      viewPayment: "Zahlung anzeigen",
      fromAccount: (name) => `Die frühere Zahlung stammt von deinem Konto „${name}“.`,
      earlierGift: "Du hast bereits ein Geschenk über diesen Betrag begonnen",
      morePayments: (count) =>
        count === 1 ? "Es gibt 1 weitere ähnliche Zahlung." : `Es gibt ${count} weitere ähnliche Zahlungen.`,
      notSent: "Diese Zahlung wurde nicht gesendet, da sie eine andere wiederholen könnte",
    },
  },
};
