import type { Catalog } from "../catalog.ts";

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
    unknownDate: "Datum unbekannt",
    verifiedSender: "Verifizierter Absender",
    historyFailed: "Nicht alle Aktivitäten konnten geladen werden. Die Wallet versucht es weiter.",
    pending: "Ausstehend",
    sentTo: (name) => `Gesendet an ${name}`,
    burned: "Verbrannt",
    recipientAndOthers: (name, count) =>
      count === 1 ? `${name} und 1 weiterer Empfänger` : `${name} und ${count} weitere`,
    transferTo: (name) => `Umbuchung auf ${name}`,
    transferFrom: (name) => `Umbuchung von ${name}`,
    alreadyDeducted: "Bereits abgebucht",
    totals: { received: "Eingänge gesamt", sent: "Ausgänge gesamt", fees: "Gebühren gesamt" },
    categories: {
      selfTransfer: "An dich selbst gesendet",
      incomplete: "Guthabenänderung",
      received: "Erhalten",
      sent: "Gesendet",
      merged: "Guthaben gebündelt",
      giftCreated: "Geschenk erstellt",
      giftClaimed: "Geschenk eingelöst",
      giftCanceled: "Geschenk storniert",
      giftReceived: "Geschenk erhalten",
      swapped: "Getauscht",
      paymentCanceled: "Zahlung storniert",
      offerCanceled: "Tauschangebot storniert",
      fee: "Netzwerkgebühr",
    },
  },
  contacts: {
    title: "Kontakte",
    add: "Kontakt hinzufügen",
    addShort: "Hinzufügen",
    empty:
      "Noch keine Kontakte. Speichere eine Adresse, um sie beim Senden über den Namen zu finden und Zahlungen von ihr zu erkennen.",
    search: "Kontakte durchsuchen",
    noResults: "Keine passenden Kontakte gefunden.",
    lastReceived: (amount) => `${amount} erhalten`,
    lastSent: (amount) => `${amount} gesendet`,
    noPayments: "Noch keine Zahlungen",

    contact: "Kontakt",
    notFound: "Diesen Kontakt gibt es nicht. Vielleicht wurde er gelöscht.",
    viewContacts: "Kontakte anzeigen",
    send: "Senden",
    verified: "Verifizierte Adresse",
    verifiedExplanation: (name) =>
      `Du hast die Sicherheitsnummern mit ${name} verglichen und bestätigt, dass die Adresse zu diesem Kontakt gehört.`,
    unverified: "Adresse nicht verifiziert",
    unverifiedExplanation:
      "Vergleicht eure Sicherheitsnummern, um sicherzugehen, dass die Adresse zu diesem Kontakt gehört.",
    verify: "Adresse verifizieren",
    verifyAgain: "Erneut verifizieren",

    activity: "Aktivitäten",
    seeAll: "Alle anzeigen",
    senderVerification: "So werden Absender verifiziert",
    senderVerificationExplanation: (name) =>
      `Eine Zahlung kann ein verschlüsseltes Memo enthalten, das auf die Absenderadresse verweist. Nur der Inhaber dieser Adresse kann es signieren. ${name} erscheint erst als Absender, wenn dieses Gerät die Signatur geprüft hat.`,
    address: "Adresse",
    note: "Notiz",
    noteHint: "Nur du siehst diese Notiz.",
    name: "Name",
    edit: "Kontakt bearbeiten",
    save: "Speichern",
    cancel: "Abbrechen",
    delete: "Löschen",
    deleteContact: "Kontakt löschen",
    deleteTitle: (name) => `${name} löschen?`,
    deleteExplanation:
      "Zahlungen mit diesem Kontakt bleiben samt Notizen in deinen Aktivitäten, nur ohne den Namen. Du kannst die Adresse jederzeit wieder hinzufügen.",

    verifyTitle: (name) => `${name} verifizieren`,
    verifyInstructions: (name) =>
      `Ruf ${name} an oder trefft euch. Öffnet beide in dieser Wallet den Kontakt der anderen Person und wählt „Adresse verifizieren“. Lest euch dann eure Sicherheitsnummern vor.`,
    theirNumber: (name) => `Sicherheitsnummer von ${name}`,
    yourNumber: "Deine Sicherheitsnummer",
    verifyWarning:
      "Achte darauf, dass du die Stimme erkennst. Jemand anderes könnte das Chat-Konto benutzen.",
    match: "Stimmt überein",
    mismatch: "Stimmt nicht überein",
    mismatchTitle: "Sende nichts an diese Adresse",
    mismatchExplanation: (name) =>
      `${name} verwendet eine andere Adresse. Lösche diesen Kontakt und lass dir die Adresse auf einem anderen Weg noch einmal geben.`,
    yourNumberFailed:
      "Deine Sicherheitsnummer konnte nicht geladen werden. Schließe dieses Fenster und versuche es erneut.",

    saveContact: "Kontakt speichern",
    addressHint:
      "Füge eine Adresse oder einen Link ein, scanne einen QR-Code oder zieh ein Bild davon hierher.",
    addressOptionalHint:
      "Füge die Adresse hinzu, um zu verifizieren, von wem eine Zahlung stammt. Ohne sie ist der Name nur eine Beschriftung.",
    addressValid: "Gültige Adresse",
    addressMatches: "Diese Adresse stimmt mit der aus der Zahlung überein.",
    addressDiffers: "Diese Adresse stimmt nicht mit der aus der Zahlung überein.",
    errors: {
      noCode:
        "Das ist keine MobileCoin-Adresse. Kopiere die ganze Adresse oder den ganzen Link und versuche es erneut.",
      mistyped: "Die Adresse ist unvollständig oder enthält einen Tippfehler. Kopiere sie noch einmal.",
      several: "Dieser Text enthält mehrere Adressen oder Codes. Füge nur den gewünschten Eintrag ein.",
      newer:
        "Dieser Code stammt aus einer neueren App. Aktualisiere die Wallet oder bitte um einen anderen Code.",
      otherCurrency: "Diese Adresse gehört zu einer anderen Kryptowährung.",
      phrase:
        "Das sieht nach einer Wiederherstellungsphrase aus. Leere dieses Feld und gib die Phrase niemals weiter. Wer sie kennt, kann das Guthaben des Kontos ausgeben.",
      noQrCode: "In diesem Bild wurde kein QR-Code gefunden.",
      gift: "Das ist ein Geschenkcode, keine Adresse. Füge ihn unter „Senden“ ein, um das Geschenk einzulösen.",
      noName: "Gib einen Namen ein.",
      notSaved: "Deine Änderungen konnten nicht gespeichert werden. Versuche es erneut.",
    },
    duplicate: (name) => `Diese Adresse ist bereits als „${name}“ gespeichert`,
    viewContact: "Kontakt anzeigen",
    scan: "QR-Code scannen",
  },
  home: {
    title: "Start",
    send: "Senden",
    receive: "Empfangen",
    updatedJustNow: "Gerade aktualisiert",
    updated: (when) => `Zuletzt aktualisiert ${when}`,
    updating: "Wird aktualisiert …",
    notUpdated: "Zuletzt bekanntes Guthaben",
    asOfBlock: (block) => `Guthaben bei Block ${block}`,
    delayed: "Aktualisierung verzögert",
    delayedExplanation: (blocks) =>
      `Der Server liegt ${blocks} ${blocks === "1" ? "Block" : "Blöcke"} hinter dem Netzwerk zurück. Die neuesten Zahlungen können daher fehlen.`,
    offline: "Offline",
    tryAgain: "Erneut versuchen",
    unreachable: "Netzwerk nicht erreichbar",
    unreachableAdvice:
      "Dein Kontostand wurde noch nicht geladen, dein Guthaben ist davon aber nicht betroffen. Die Wallet versucht es automatisch weiter.",
    checkConnection: "Prüfe deine Verbindung.",
    archivedPayments: "Zahlungen vor der Neusynchronisierung",
    loading: "Dein Guthaben wird geladen. Beim ersten Mal dauert das ein paar Sekunden.",
    available: (amount) => `${amount} zum Senden verfügbar`,
    availableExplanation: "Der Rest ist für ausstehende Zahlungen oder offene Tauschangebote reserviert.",
    unverified: (amount) =>
      `Zusätzlich eingegangen: ${amount}. Synchronisiere mit deinem Signiergerät, um zu prüfen, ob der Betrag noch vorhanden ist.`,
    openSigning: "Zum Offline-Signieren",
    otherTokens: "Weitere Token",
    hide: "Guthaben verbergen",
    hiddenToast: "Dein Guthaben ist jetzt bei jedem Öffnen der Wallet verborgen",
    undo: "Rückgängig",

    account: "Konto",
    accounts: "Konten",
    addAccount: "Konto hinzufügen",
    manageAccount: (name) => `„${name}“ verwalten`,
    switchFailed: "Das Konto konnte nicht gewechselt werden. Versuche es erneut.",
    selected: "Ausgewählt",
    notBackedUp: "Nicht gesichert",

    backupTitle: "Sichere deine Wiederherstellungsphrase",
    backupExplanation:
      "Du brauchst sie, um wieder an dein Guthaben zu kommen, wenn du dieses Gerät verlierst oder deine Browserdaten löschst.",
    backUp: "Jetzt sichern",

    otherDeviceTitle: "Aktivität von einem anderen Gerät",
    otherDeviceExplanation: (count) =>
      `In diesem Browser ist nicht vermerkt, dass ${count === 1 ? "diese Transaktion" : `diese ${count} Transaktionen`} von hier ${count === 1 ? "stammt" : "stammen"}. Das ist normal, wenn du das Konto auch woanders nutzt.`,
    otherDeviceMore: (count) => `${count} weitere unter „Aktivitäten“`,
    recognized: "Das war ich",
    notRecognized: "Das war ich nicht",
    secureTitle: "Übertrage dein Guthaben auf ein neues Konto",
    secureExplanation:
      "Wenn diese Transaktion nicht von dir stammt, hat möglicherweise jemand deine Wiederherstellungsphrase oder deine Schlüssel und kann das Guthaben dieses Kontos ausgeben. Ein neues Passwort schützt dich davor nicht.",
    secureSteps: {
      create:
        "Erstelle ein neues Konto mit einer neuen Wiederherstellungsphrase. Nimm ein anderes Gerät, falls du diesem nicht vertraust.",
      move: "Sende so schnell wie möglich dein gesamtes Guthaben in allen Token an das neue Konto.",
      share: "Verwende die Adresse dieses Kontos nicht mehr und gib deinen Kontakten die neue.",
    },

    faucetExplanation: "Test-MOB sind kostenlos und haben keinen echten Wert.",
    faucetRequest: "Test-MOB holen",
    faucetResults: {
      sent: "Deine Test-MOB sind unterwegs",
      unreachable: "Der Faucet ist nicht erreichbar. Prüfe deine Verbindung und versuche es erneut.",
      rateLimited: "Der Faucet hat sein Limit erreicht. Versuche es später erneut.",
      failed: "Der Faucet konnte deine Anfrage nicht ausführen. Versuche es später erneut.",
    },

    activity: "Aktivitäten",
    seeAll: "Alle anzeigen",
    empty: "Noch keine Aktivitäten. Teile deine Adresse, um deine erste Zahlung zu erhalten.",
    emptyTestNetwork:
      "Noch keine Aktivitäten. Hol dir Test-MOB, um die Wallet auszuprobieren. Sie sind kostenlos und haben keinen echten Wert.",
    unchecked: (amount) => `${amount} noch nicht geprüft`,
    otherAccountTitle: (name) => `Aktivität in ${name} von einem anderen Gerät`,
    reviewActivity: "Aktivität prüfen",
    moreNotices: "Weitere Hinweise anzeigen",
    fewerNotices: "Weniger Hinweise anzeigen",
    saveFailedAdvice:
      "Dein Guthaben ist nicht betroffen. Prüfe, ob auf diesem Gerät Speicher frei ist. Die Wallet versucht es weiter.",
  },
  "home/history": {
    title: "Aktivitäten",
    search: "Aktivitäten durchsuchen",
    searchPlaceholder: "Name, Notiz, Betrag oder Datum",
    direction: "Richtung",
    all: "Alle",
    received: "Erhalten",
    sent: "Gesendet",
    token: "Token",
    allTokens: "Alle Token",
    contact: "Kontakt",
    allContacts: "Alle Kontakte",
    resultCount: (count) => (count === 1 ? "1 Transaktion" : `${count} Transaktionen`),
    noResults: "Keine Transaktion passt zu deinen Filtern.",
    clearFilters: "Filter zurücksetzen",
    empty: "Noch keine Aktivitäten. Hier erscheinen Zahlungen, die du sendest und erhältst.",
    receive: "Empfangen",
    unreachable: "Deine Aktivitäten wurden noch nicht geladen, dein Guthaben ist davon aber nicht betroffen.",
    asOfBlock: (block) => `Du siehst die Aktivitäten bis Block ${block}.`,

    details: "Transaktionsdetails",
    notFound: "Diese Transaktion wurde nicht gefunden. Vielleicht gehört sie zu einem anderen Konto.",
    viewActivity: "Aktivitäten anzeigen",
    status: "Status",
    confirmed: "Bestätigt",
    from: "Von",
    to: "An",
    address: "Adresse",
    amount: "Betrag",
    unknownSender: "Unbekannter Absender",
    unknownRecipient: "Unbekannter Empfänger",
    unsavedAddress: "Nicht gespeicherte Adresse",
    unverifiedSender:
      "Nicht verifiziert. Speichere die Adresse des Absenders, um zu verifizieren, von wem diese Zahlung stammt.",
    verifiedSenderExplanation: (name) =>
      `Diese Zahlung enthält ein Memo, das nur der Inhaber der Adresse von ${name} für dich signiert haben kann. Dieses Gerät hat die Signatur geprüft.`,
    saveContact: "Kontakt speichern",
    editName: "Namen ändern",
    date: "Datum",
    time: "Uhrzeit",
    block: "Block",
    viewBlock: (block) => `Block ${block} im Explorer anzeigen`,
    fee: "Netzwerkgebühr",
    total: "Gesamt",
    request: "Anfrage",
    requestId: "Anfrage-ID",
    explanations: {
      merged: "Kleinere Beträge auf deinem Konto wurden gebündelt. Du hast nur die Netzwerkgebühr bezahlt.",
      giftCreated:
        "Ein Geschenk wird beim Erstellen abgebucht. Du kannst es stornieren, solange es nicht eingelöst ist.",
      giftClaimed: "Dein Geschenk wurde eingelöst. Der Betrag wurde bereits beim Erstellen abgebucht.",
      giftCanceled: "Das Geschenk wurde dir wieder gutgeschrieben. Der Link funktioniert nicht mehr.",
      giftReceived: "Ein Geschenk wurde eingelöst und diesem Konto gutgeschrieben.",
      swapped:
        "Du hast einen Token gegen einen anderen getauscht. Eine etwaige Netzwerkgebühr ist bereits enthalten.",
      selfTransfer: "Der Betrag ist auf diesem Konto geblieben. Du hast nur die Netzwerkgebühr bezahlt.",
      incomplete:
        "Die Wallet sieht nur einen Teil dieser Transaktion. Möglicherweise wurde Guthaben ausgegeben, das sie noch nicht gefunden oder geprüft hat.",
      paymentCanceled: "Der Empfänger hat nichts erhalten. Du hast nur die Netzwerkgebühr bezahlt.",
      offerCanceled:
        "Das Tauschangebot kann nicht mehr angenommen werden. Du hast nur die Netzwerkgebühr bezahlt.",
      fee: "Diese Transaktion hatte keinen anderen Empfänger. Du hast nur die Netzwerkgebühr bezahlt.",
    },
    note: "Notiz",
    noteHint:
      "Nur du siehst diese Notiz. Sie wird auf diesem Gerät und in deinen Backups verschlüsselt gespeichert.",
    save: "Speichern",
    saved: "Notiz gespeichert",
    saveFailed: "Die Notiz konnte nicht gespeichert werden. Versuche es erneut.",

    receipt: "Beleg",
    receiptExplanation:
      "Mit einem Beleg kann der Empfänger diese Zahlung finden und prüfen, dass sie von dir stammt. Niemand sonst kann damit den Betrag sehen.",
    createReceipt: "Beleg erstellen",
    receiptFor: (name) => `Beleg für ${name}`,
    receiptForRecipient: (position) => `Beleg für Empfänger ${position}`,
    copy: "Kopieren",
    noReceipt: "Einen Beleg gibt es nur auf dem Gerät, von dem die Zahlung gesendet wurde.",
    receiptFailed: "Der Beleg konnte nicht erstellt werden. Versuche es erneut.",

    verifyReceipt: "Beleg prüfen",
    verifyInstructions:
      "Um zu prüfen, ob eine Zahlung bei dir angekommen ist, füge den Beleg ein oder zieh die Belegdatei hierher.",
    verify: "Prüfen",
    invalidReceipt: "Das ist kein gültiger Beleg. Kopiere den ganzen Text und versuche es erneut.",
    statuses: {
      received: (amount) => `Du hast ${amount} erhalten`,
      receivedExplanation: (block) =>
        `Diese Zahlung wurde in Block ${block} bestätigt und kann nicht rückgängig gemacht werden.`,
      pending: "Zahlung noch nicht gefunden",
      pendingExplanation:
        "Du hast diese Zahlung nicht erhalten. Sie kann noch eintreffen. Sieh in einer Minute noch einmal nach.",
      expired: "Zahlung nicht erhalten",
      expiredExplanation:
        "Diese Zahlung ist abgelaufen, bevor sie bestätigt wurde. Bitte den Absender, es erneut zu versuchen.",
      invalid: "Dieser Beleg gilt nicht für dieses Konto",
      invalidReasons: {
        encoding: "Der Beleg ist unvollständig oder beschädigt.",
        confirmation:
          "Er ist für jemand anderen oder ein anderes deiner Konten bestimmt, oder er ist gefälscht.",
        amount: "Der Betrag auf dem Beleg stimmt nicht mit der Zahlung überein.",
        tombstone: "Er läuft später ab, als es bei einer echten Zahlung möglich ist.",
      },
    },
    verifyFailed: "Der Beleg konnte nicht geprüft werden. Versuche es später erneut.",

    export: "Aktivitäten exportieren",
    exportAll: (count) =>
      count === 1 ? "Es wird 1 Transaktion exportiert." : `Alle ${count} Transaktionen werden exportiert.`,
    exportFiltered: (count, total) =>
      `${count} von ${total} ${total === 1 ? "Transaktion" : "Transaktionen"} ${count === 1 ? "wird" : "werden"} exportiert. Setze die Filter zurück, um alles zu exportieren.`,
    format: "Format",
    csvHint: "Für Excel, LibreOffice und Google Tabellen.",
    jsonHint: "Für andere Software, mit exakten Beträgen.",
    numberFormat: "Zahlenformat",
    download: "Herunterladen",
    exportWarning: "Die Datei ist nicht verschlüsselt. Wer sie hat, kann diese Transaktionen sehen.",
    columns: [
      "Datum (UTC)",
      "Uhrzeit (UTC)",
      "Art",
      "Absender/Empfänger",
      "Notiz",
      "Betrag",
      "Gebühr",
      "Token",
      "Exakter Betrag",
      "Block",
    ],
  },
  masking: {
    show: "Guthaben anzeigen",
    hidden: "Verborgener Betrag",
  },
  notifications: {
    received: (amount) => `${amount} erhalten`,
    receivedFrom: (amount, sender) => `${amount} von ${sender} erhalten`,
    receivedCount: (count) => (count === 1 ? "Zahlung erhalten" : `${count} Zahlungen erhalten`),
    view: "Anzeigen",

    title: "Benachrichtigungen",
    on: "Bei Zahlungseingängen",
    off: "Aus",
    enable: "Bei Zahlungseingängen benachrichtigen",
    enableHint:
      "Zeigt eine Systembenachrichtigung an, wenn eine Zahlung eingeht, während die Wallet im Hintergrund läuft.",
    limits:
      "Du erhältst Benachrichtigungen für das ausgewählte Konto, solange die Wallet geöffnet und entsperrt ist. Sie laufen nicht über einen Push-Dienst, und Smartphones können die Wallet im Hintergrund pausieren.",
    privacy:
      "Benachrichtigungen können auf deinem Sperrbildschirm erscheinen. Wenn dein Guthaben verborgen ist, enthalten sie weder Betrag noch Absender.",
    blocked: "Benachrichtigungen sind blockiert",
    blockedAdvice:
      "Erlaube in den Browsereinstellungen Benachrichtigungen für diese Website und aktiviere sie dann hier.",
    unsupported: "Dieser Browser unterstützt keine Benachrichtigungen",
    unsupportedAdvice:
      "Füge die Wallet auf iPhone und iPad zuerst zum Home-Bildschirm hinzu. In der Wallet siehst du Zahlungseingänge trotzdem.",
  },
  privacy: {
    learned: "Sichtbar",
    notLearned: "Nicht sichtbar",
    titles: {
      payment: "Wer diese Zahlung sehen kann",
      gift: "Wer dieses Geschenk sehen kann",
      offer: "Wer diesen Tausch sehen kann",
    },
    parties: {
      recipient: "Empfänger",
      servers: "Server",
      recipientServer: (host) => `Fog des Empfängers (${host})`,
      public: "Öffentlichkeit (Blockchain)",
      holder: "Alle, die den Link haben",
      giftSender: "Absender des Geschenks",
      offerMaker: "Ersteller des Angebots",
    },
    facts: {
      internetAddress: "Deine IP-Adresse und dein ungefährer Standort",
      connectionTimes: "Wann und wie oft du dich verbindest",
      rateTimes: "Wann und wie oft du Kurse abrufst",
      paymentCount:
        "Wie viele Zahlungen du seit der letzten Synchronisierung ungefähr erhalten hast und wie viele Coins du ungefähr besitzt",
      thatYouPay: "Dass jemand mit deiner IP-Adresse eine Zahlung sendet und in welchem Block sie steht",
      someonePays: "Dass jemand mit deiner IP-Adresse gleich an einen Nutzer dieses Servers zahlt",
      amount: "Betrag und Zeitpunkt der Zahlung",
      sender: "Deine Adresse, die dich als Absender ausweist",
      transaction: "Dass es eine Zahlung gab und in welchem Block",
      feeClass: "Die Prioritätsstufe der Gebühr und ob sie in MOB bezahlt wird",
      giftClaimed: "Dass und wann das Geschenk eingelöst wurde",
      site: "Die Website, über die du deine Wallet nutzt",
      allRequests:
        "Alles in deinen Anfragen, auch an wen du zahlst und welche Zahlungen und Coins dir gehören, da dieses Netzwerk keine sicheren Enklaven hat",
      balance: "Dein Guthaben",
      ownPayments: "Welche eingehenden Zahlungen dir gehören",
      payer: "Der Absender",
      payee: "Die Adresse des Empfängers",
      amounts: "Sämtliche Beträge",
      otherPayments: "Deine anderen Zahlungen",
      accounts: "Sämtliche Angaben zu deinen Konten",
      spentCoins: "Oft, welche Coins du ausgibst und wann du sie ungefähr erhalten hast",
      linkedPayments: "Dass deine Zahlungen aus derselben Wallet stammen",
      scanStart: "Dass du suchst und ab welchem Datum, was auf das Alter deines Kontos schließen lässt",
      gift: "Welches Geschenk du geprüft hast",
      burn: "Betrag und Memo der Verbrennung",
      paymentAmount: "Der Betrag",
      unburnedAmount: "Der Betrag, sofern er nicht verbrannt wird",
      yourAddress: "Deine Adresse",
      linkAmount: "Der Betrag, sofern der Link nicht bekannt ist",
      linkUsed: "Dass und seit wann der Link nicht mehr verwendbar ist",
      giftAmount: "Der Betrag des Geschenks, wann du es erstellt hast und ob es eingelöst wurde",
      whichGift:
        "Oft, um welches Geschenk es geht, was seinen Absender mit allen verknüpfen kann, die es prüfen oder einlösen",
      whichOffer:
        "Oft, um welches Angebot es geht, was seinen Ersteller mit der Person verknüpfen kann, die es annimmt",
      offerTerms: "Beträge und Token des Angebots und ob es noch offen ist",
      offerCoin: "Der volle Wert des Coins, der das Angebot deckt, und wann du ihn ungefähr erhalten hast",
      offerTaken: "Dass, wann und mit welchem Betrag das Angebot angenommen wurde",
      laterTransaction: "Nur wenn das Angebot angenommen wird: dass es eine Zahlung gab und in welchem Block",
      swapParties: "Wer am Tausch beteiligt ist",
      swapAddresses: "Die Adressen der Beteiligten",
    },
  },
  receive: {
    title: "Empfangen",
    yourAddress: "Deine Adresse",
    accountAddress: (account) => `Deine Adresse · ${account}`,
    addressExplanation:
      "Du kannst diese Adresse beliebig oft verwenden. Sie verrät weder dein Guthaben noch deine Aktivitäten.",
    copyAddress: "Adresse kopieren",
    requestAmount: "Betrag anfragen",
    openRequests: "Offene Anfragen",
    paidRequests: "Bezahlte Anfragen",

    amountHint: "Lass das Feld leer, wenn der Absender den Betrag wählen soll.",
    note: "Notiz",
    noteHint: "Alle mit dem Link zur Anfrage können diese Notiz sehen.",
    noteTooLong: "Kürze die Notiz, damit sich der QR-Code gut scannen lässt.",
    create: "Anfrage erstellen",
    createFailed: "Anfrage konnte nicht erstellt werden",
    createFailedAdvice:
      "Möglicherweise ist der Speicher deines Browsers voll. Gib Speicherplatz frei und versuche es erneut.",

    request: "Zahlungsanfrage",
    anyAmount: "Beliebiger Betrag",
    states: { open: "Noch nicht bezahlt", partial: "Teilweise bezahlt", paid: "Bezahlt" },
    openExplanation:
      "Diese Seite aktualisiert sich, sobald eine Zahlung zu dieser Anfrage eingeht. Manche Wallets ordnen ihre Zahlungen keiner Anfrage zu. Sieh deshalb auch unter „Aktivitäten“ nach.",
    partialExplanation: (received, remaining) => `${received} erhalten, ${remaining} noch offen.`,
    receivedTotal: (amount) => `${amount} erhalten`,
    payments: "Zahlungen",
    wrongToken: "Zahlung in einem anderen Token",
    wrongTokenExplanation: (symbol) =>
      `Diese Anfrage gilt für ${symbol}. Zahlungen in anderen Token werden dir gutgeschrieben, aber nicht auf die Anfrage angerechnet.`,
    copyLink: "Link kopieren",
    requestCode: "Anfragecode",
    delete: "Anfrage löschen",
    deleteExplanation:
      "Die Anfrage wird nur aus deiner Liste entfernt. Wer den Link hat, kann sie weiterhin bezahlen.",
    deleted: "Anfrage gelöscht",
    saveFailed: "Deine Änderungen konnten nicht gespeichert werden. Versuche es erneut.",
    undo: "Rückgängig",
    notFound: "Diese Anfrage ist auf diesem Gerät nicht im aktuellen Konto gespeichert.",
    offline: "Netzwerk nicht erreichbar",
    offlineAdvice:
      "Der QR-Code funktioniert trotzdem. Neue Zahlungen erscheinen, sobald die Wallet wieder verbunden ist.",
    lagging: "Neue Zahlungen können verzögert erscheinen",
  },
  "settings/devices": {
    title: "Andere Geräte",
    intro:
      "Du kannst dieselbe Wiederherstellungsphrase auf mehreren Geräten nutzen. Jedes davon hat vollen Zugriff auf das Guthaben des Kontos.",
    detected: "Von einem anderen Gerät wurde Geld gesendet",
    used: "Aktivität von einem anderen Gerät",
    detectedText:
      "Wenn du das nicht warst, hat jemand anderes deine Wiederherstellungsphrase. Erstelle sofort ein neues Konto und sende dein gesamtes Guthaben dorthin.",
    wasMe: "Das war ich",
    wasNotMe: "Das war ich nicht",
    none: "Keine Zahlungen von anderen Geräten erkannt",
    unchecked: (names) => `Noch nicht geprüft: ${names}`,
    uncheckedText:
      "Ein Konto muss für die Prüfung aktuell sein. Ein Ledger-Konto oder ein Konto mit Lesezugriff braucht außerdem sein Signiergerät, um neues Guthaben zu prüfen.",
    allAccounts:
      "Solange die Wallet entsperrt ist, werden alle deine Konten geprüft. Der Server kann sehen, dass diese Anfragen vom selben Gerät kommen.",
    detection: "So funktioniert die Erkennung",
    detectionText:
      "Diese Wallet merkt sich die Zahlungen, die sie sendet. Jede andere Zahlung seit dem Hinzufügen des Kontos muss von einem anderen Gerät stammen. Ob jemand dein Konto nur einsieht, kann die Wallet nicht erkennen.",
    syncing: "Was zwischen Geräten synchronisiert wird",
    syncedBalance: "Guthaben und Aktivitäten werden automatisch über die Blockchain synchronisiert.",
    notSynced:
      "Kontakte und Notizen werden nicht synchronisiert. Du kannst sie mit einer Backup-Datei übertragen.",
    conflict:
      "Wenn zwei Geräte gleichzeitig dieselben Coins ausgeben, wird eine Zahlung ausgeführt und die andere automatisch erneut versucht.",
  },
  "settings/privacy": {
    title: "Datenschutzprotokoll",
    intro:
      "Hier siehst du, was Server und andere Personen erfahren können, wenn du die Wallet nutzt. Das Protokoll ist verschlüsselt und wird in diesem Browser und in deinen heruntergeladenen Backups gespeichert.",
    simulated: "Dies ist ein Entwicklungsnetzwerk",
    simulatedDetail:
      "Es hat keine sicheren Enklaven. Der Betreiber kann daher alle Anfragen deiner Wallet mitlesen.",
    empty: "Noch keine Einträge.",
    clear: "Protokoll löschen",
    clearTitle: "Protokoll löschen?",
    clearDetail:
      "Das Protokoll wird aus diesem Browser gelöscht, aber nicht aus vorhandenen Backups. Was andere bereits erfahren haben, ändert sich dadurch nicht.",
    cancel: "Abbrechen",
    roles: {
      fog: (host) => `Fog (${host})`,
      node: (host) => `Node (${host})`,
      reports: (host) => `Fog des Empfängers (${host})`,
      server: (host) => host,
      rates: (host) => host,
      recipient: (_host) => "Empfänger",
      ledger: (_host) => "Öffentlichkeit (Blockchain)",
    },
    actions: {
      sync: "Konto synchronisiert",
      pay: "Zahlung gesendet",
      createGift: "Geschenk erstellt",
      inspectGift: "Geschenk geprüft",
      claimGift: "Geschenk eingelöst",
      cancelGift: "Geschenk storniert",
      createOffer: "Tauschangebot erstellt",
      takeOffer: "Tauschangebot angenommen",
      cancelOffer: "Tauschangebot storniert",
      merge: "Guthaben gebündelt",
      rates: "Kurs aktualisiert",
    },
    learned: {
      allRequests: "Server konnten alle Anfragen deiner Wallet lesen.",
      spentCoins:
        "Server haben deine IP-Adresse erfahren, dass du eine Transaktion gesendet hast und möglicherweise, welche Coins du ausgegeben hast.",
      offerCoin:
        "Server haben deine IP-Adresse erfahren und möglicherweise, welcher Coin dein Angebot deckt.",
      thatYouPay: "Server haben deine IP-Adresse erfahren und dass du eine Transaktion gesendet hast.",
      gift: "Server haben deine IP-Adresse erfahren und welches Geschenk du geprüft hast.",
      paymentCount:
        "Server haben deine IP-Adresse erfahren, wann du online warst und wie viele Zahlungen ungefähr eingegangen sind.",
      internetAddress: "Der Server hat deine IP-Adresse erfahren und wann du dich verbunden hast.",
    },
    hidden: {
      paymentAmount:
        "Empfänger und Betrag blieben Servern und der Öffentlichkeit verborgen, außer bei einer Verbrennung.",
      ownPayments: "Verborgen blieb, wie hoch dein Guthaben ist und welche Zahlungen dir gehören.",
      balance: "Dein Guthaben blieb den Servern verborgen.",
      payer: "Die öffentliche Blockchain zeigt nicht, dass du es warst.",
    },
    times: (times) => `${times}-mal`,
  },
  sharing: {
    otherWallets: "Formate für andere Wallets",
    appLink: "App-Link",
  },
  sync: {
    tryAgain: "Erneut versuchen",
    chainChanged: "Der Verlauf des Netzwerks hat sich geändert",
    chainChangedAdvice:
      "Das Netzwerk wurde möglicherweise zurückgesetzt, daher ist dein Guthaben nicht aktuell. Wenn du das nicht erwartet hast, frage zuerst den Betreiber. Schlüssel, Kontakte und Zahlungsdaten bleiben erhalten, und nichts wird erneut gesendet. Eine ausstehende Zahlung kann noch bestätigt werden. Prüfe deine Aktivität, bevor du erneut zahlst.",
    resync: "Neu synchronisieren",
    wrongClock: "Die Uhr dieses Geräts geht möglicherweise falsch",
    wrongClockAdvice:
      "Mit der Uhrzeit dieses Geräts kann die Wallet die Server nicht prüfen. Dein Guthaben ist davon nicht betroffen. Prüfe Datum, Uhrzeit und Zeitzone. Wenn sie stimmen, versuche es später erneut.",
    scanProgress: (blocks, total) => `${blocks} von ${total} Blöcken durchsucht`,
    pauseScan: "Pausieren",
    resumeScan: "Fortsetzen",
    scanExplanation:
      "Dieses Konto durchsucht die Blockchain nach seinen Zahlungen. Der Fortschritt bleibt erhalten, auch wenn du die Wallet schließt.",
    saveFailed: "Änderungen konnten in diesem Browser nicht gespeichert werden",
    scanStart: {
      label: "Wann hat dieses Konto zum ersten Mal Geld erhalten?",
      hint: "Frühere Zahlungen erscheinen nicht. In den Kontoeinstellungen kannst du später einen früheren Monat wählen.",
      all: "Weiß nicht (alles prüfen)",
      allHint: "Wähle einen Monat, damit die Suche schneller geht.",
      unused: "Noch nie (neues Konto)",
      estimating: "Downloadgröße wird geschätzt …",
      estimate: (size) => `Download: etwa ${size}`,
      covered: "Dieser Monat ist bereits enthalten. Wähle einen früheren.",
      failed: "Der Download konnte nicht geschätzt werden. Versuche es später erneut.",
      retry: "Erneut versuchen",
      earlier: "Frühere Monate durchsuchen",
      earlierDetail: "Zahlungen vor dem Startdatum der Suche finden",
      earlierText: (block) =>
        `Dieses Konto zeigt Zahlungen ab Block ${block}. Mit einem früheren Monat beginnt die Suche neu, und du musst das Guthaben erneut mit deinem Signiergerät prüfen.`,
      change: "Startmonat ändern",
    },
  },
};
