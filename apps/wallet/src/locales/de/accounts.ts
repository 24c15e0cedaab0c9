import type { Catalog } from "../catalog.ts";

export const accounts: Pick<Catalog, "settings/accounts"> = {
  "settings/accounts": {
    title: "Konten und Backup",
    continue: "Weiter",
    phraseVerified: (date) => `Wiederherstellungsphrase am ${date} bestätigt`,
    phraseDue: (date) => `Bestätige deine Wiederherstellungsphrase erneut. Zuletzt bestätigt am ${date}`,
    phraseUnverified: "Wiederherstellungsphrase nicht bestätigt",
    viewOnly: "Lesekonto. Der Spend-Key ist auf einem anderen Gerät",
    addAccount: "Konto hinzufügen",
    notFound: "Konto nicht gefunden",
    notFoundText: "Vielleicht wurde dieses Konto entfernt.",
    allAccounts: "Alle Konten anzeigen",

    backup: "Backup-Datei",
    backupText:
      "Ein Backup enthält alle deine Konten und die Daten, die sich mit einer Wiederherstellungsphrase nicht zurückholen lassen: Kontakte, Notizen, Erinnerungen an Geschenke und Einstellungen. Es wird mit deinem aktuellen Passwort verschlüsselt.",

    wallet: "Diese Wallet",
    changePassword: "Passwort ändern",
    changePasswordDetail: "Entsperrt die Wallet in diesem Browser",
    currentPassword: "Gib dein aktuelles Passwort ein.",
    newPassword: "Neues Passwort",
    passwordChanged: "Passwort geändert",
    passwordChangedText:
      "Für vorhandene Backup-Dateien gilt weiterhin dein altes Passwort. Falls du einen Passkey genutzt hast, richte ihn unter „Sicherheit“ neu ein.",

    erase: "Wallet löschen",
    eraseDetail: "Alle Wallet-Daten aus diesem Browser entfernen",
    eraseText:
      "Alle Konten, Kontakte, Notizen und Einstellungen außer Sprache und Design werden aus diesem Browser entfernt. Dein Guthaben bleibt im Netzwerk. Um darauf zuzugreifen, brauchst du deine Wiederherstellungsphrasen oder ein Backup.",
    eraseWarningTitle: "Du könntest dein Guthaben verlieren",
    eraseWarning: (accounts) =>
      `Du hast die Wiederherstellungsphrase für ${accounts} nicht bestätigt. Ohne die Phrase oder ein Backup ist dieses Guthaben für immer verloren.`,
    eraseAcknowledge: (accounts) =>
      `Ich kann ${accounts} auf anderem Weg wiederherstellen oder habe dort kein Guthaben`,
    holdToErase: "Halten, um die Wallet zu löschen",

    name: "Kontoname",
    nameHint: "Nur du siehst diesen Namen.",
    nameRequired: "Gib einen Namen für dieses Konto ein.",
    phrase: "Wiederherstellungs\u00adphrase",
    viewPhrase: "Phrase anzeigen",
    viewPhraseDetail: "Passwort erforderlich",
    verifyPhrase: "Phrase bestätigen",
    accountLabel: (name) => `Konto: ${name}`,

    remove: "Konto entfernen",
    removeText:
      "Das Konto und seine Daten werden aus diesem Browser entfernt. Das Guthaben bleibt im Netzwerk, und mit der Wiederherstellungsphrase kannst du das Konto wiederherstellen.",
    removeViewOnlyText:
      "Das Konto wird aus diesem Browser entfernt. Das Signiergerät ist davon nicht betroffen.",
    openPayments: "Laufende Zahlungen können noch bestätigt werden",
    openPaymentsText:
      "Wenn du dieses Konto entfernst, werden seine Zahlungen nicht abgebrochen. Prüfe vorher ihren Status, damit du nicht doppelt zahlst.",
    removePassword: "Gib dein Passwort ein, um dieses Konto zu entfernen.",
    removeLastText: "Das ist dein einziges Konto. Um es zu entfernen, lösche die Wallet.",

    addText:
      "Jedes Konto hat eine eigene Adresse, ein eigenes Guthaben und eine eigene Wiederherstellungsphrase. In der Blockchain sind deine Konten nicht miteinander verknüpft.",
    addNameHint: "Zum Beispiel „Sparen“ oder „Miete“. Nur du siehst diesen Namen.",
    createAccount: "Konto erstellen",
    restoreAccount: "Konto wiederherstellen",
    importBackupName: (name) =>
      `Fügt das Backup ein Konto hinzu, erhält es den Namen „${name}“. Mehrere Konten behalten ihre Namen.`,
    importBackupText:
      "Gib das Passwort für dieses Backup ein. Konten und Daten, die in dieser Wallet noch fehlen, werden hinzugefügt. Deine Einstellungen bleiben unverändert.",

    move: {
      title: "Gefundenes Guthaben umbuchen",
      intro:
        "Buche dieses Guthaben auf die eigene Adresse dieses Kontos um. Dann erscheint es bei jeder Wiederherstellung ohne Suche. Du zahlst nur die Netzwerkgebühr.",
      several: (count) =>
        `Dafür sind ${count} Zahlungen mit je einer Gebühr nötig. Kehre nach jeder Zahlung hierher zurück.`,
      action: (amount) => `${amount} umbuchen`,
      hold: "Zum Umbuchen gedrückt halten",
      otherWallet:
        "Das Guthaben bleibt in diesem Konto. Eine andere Wallet mit derselben Wiederherstellungsphrase zeigt es aber möglicherweise nicht mehr an.",
      waiting: "Warten auf eine ausstehende Zahlung",
      checking: "Guthaben zum Umbuchen wird geprüft …",
      failed: "Das Guthaben zum Umbuchen konnte nicht geprüft werden. Versuche es später erneut.",
      done: "Wenn du dieses Konto wiederherstellst, erscheint sein verfügbares Guthaben ohne Suche.",
      dust: "Das restliche gefundene Guthaben ist zu klein, um die Gebühr für die Umbuchung zu decken.",
    },
    subaddressSearch: {
      offer:
        "Dieses Konto hat Guthaben an einer Adresse erhalten, die eine andere Wallet erstellt hat. Die Suche kann einige Minuten dauern.",
      start: "Adressen durchsuchen",
      stop: "Suche beenden",
      complete: "Adresssuche abgeschlossen",
      incomplete:
        "Die Suche ist abgeschlossen, und gefundenes Guthaben wird jetzt angezeigt. Mindestens eine Adresse ist weiterhin unbekannt. Wenn eine andere Wallet mehr Guthaben anzeigt, sende es von dort an diese Wallet. Wenn dieses Konto Zahlungen auf Rechnungen erhalten hat, stelle sie mit dem Wallet-Dienst wieder her.",
    },
    scan: {
      title: "Guthabensuche",
      detail: "Guthaben aus einer anderen Wallet finden",
      offerTitle: "Hast du diese Wiederherstellungsphrase schon in einer anderen Wallet genutzt?",
      offerText:
        "Guthaben, das du in der Desktop-Wallet oder über einen anderen Fog-Anbieter erhalten hast, erscheint möglicherweise erst nach einer Guthabensuche.",
      providerTitle: "Dein Fog-Anbieter hat sich geändert",
      providerText:
        "Guthaben, das an deine alte Adresse gesendet wurde, erscheint möglicherweise erst nach einer Guthabensuche.",
      missingTitle: "Das angezeigte Guthaben ist möglicherweise zu niedrig",
      missingText:
        "Der Fog-Anbieter hat eine Zahlung nicht übermittelt. Eine Suche in allen Blöcken findet sie.",
      offerAction: "Guthaben suchen",
      dismiss: "Ausblenden",
      view: "Suche anzeigen",
      intro:
        "Zahlungen an die Adresse dieser Wallet erscheinen automatisch. Die Guthabensuche prüft die Blockchain auf Beträge, die du mit derselben Wiederherstellungsphrase in anderen Wallets erhalten hast. Sie kann auch ein falsches Guthaben korrigieren.",
      cost: "Die Suche kann lange dauern und viel Datenvolumen verbrauchen. Nutze am besten WLAN.",
      privacy: "Wer diese Suche sehen kann",
      server: "Server",
      pausing:
        "Du kannst die Wallet währenddessen nutzen. Wenn du sie sperrst, stoppt die Suche und geht beim nächsten Mal an derselben Stelle weiter.",
      start: "Suche starten",
      starting: "Suche wird gestartet …",
      progress: (blocks, total) => `${blocks} von ${total} Blöcken durchsucht`,
      running: "Guthabensuche läuft",
      paused: "Guthabensuche pausiert",
      pause: "Pausieren",
      resume: "Fortsetzen",
      failed: "Guthabensuche unterbrochen",
      failedText:
        "Setze die Suche fort, sobald das Netzwerk erreichbar ist. Sie geht an derselben Stelle weiter.",
      complete: "Guthabensuche abgeschlossen",
      completeText: (blocks) =>
        `${blocks} ${blocks === "1" ? "Block" : "Blöcke"} durchsucht. Gefundene Beträge sind jetzt in deinem Guthaben enthalten. Wiederhole die Suche, wenn weitere Zahlungen an eine alte Adresse gehen.`,
      scanAgain: "Neue Blöcke durchsuchen",
      repair: "Falsches Guthaben korrigieren",
      notNeeded: "Keine Suche nötig",
      notNeededText: "Dieses Konto prüft bereits jeden Block auf Zahlungen.",
    },
  },
};
