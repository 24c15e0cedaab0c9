import { defineWords } from "@mobilecoin-ts/ui";

export const words = defineWords({
  en: {
    title: "About",
    hidden: "What stays private",
    hiddenIntro: "The following is hidden from every explorer and from the nodes that create blocks:",
    amounts: "Amounts.",
    amountsWhy:
      "Each output stores its amount as a commitment. Anyone can verify that no coins were created out of thin air, without learning the amount.",
    senders: "Senders.",
    sendersWhy:
      "Spending an output reveals only a key image, which only the owner can link to that output. Transactions never leave the enclaves.",
    recipients: "Recipients.",
    recipientsWhy: "Each output has a one-time key that only the recipient can link to their address.",
    together: "Transaction boundaries.",
    togetherWhy:
      "A block sorts the outputs and key images of all its transactions together, so they cannot be grouped by transaction.",
    exceptions: "Mints, burns and minting permissions are public.",
    hiddenInShort: "Amounts, senders and recipients are private. Only the parties to a payment know them.",
    why: "Learn more",
    api: "HTTP API",
    apiDetail:
      "All data in this explorer comes from a public API that any client or website can use. Large numbers are decimal strings, and bytes are hex-encoded.",
    document: "API reference (OpenAPI)",
    examples: {
      status: "Chain status",
      block: "Block details",
      archive: "Archive file, for independent verification",
      events: "Stream of new blocks",
    },
    address: "Explorer API URL",
    addressHint: "The explorer loads its data from this URL. The setting is saved in this browser.",
    wrongAddress: "Enter a valid URL.",
    use: "Save",
    useServed: "Reset to default",
    using: "API URL updated.",
    look: "Appearance",
    language: "Language",
    languages: { en: "English", de: "Deutsch" },
    theme: "Theme",
    themes: { system: "System", light: "Light", dark: "Dark" },
    licences: "Licences",
  },
  de: {
    title: "Über",
    hidden: "Was niemand sehen kann",
    hiddenIntro:
      "Nicht hier, nicht mit einem anderen Explorer und nicht auf den Knoten, die die Blöcke machen:",
    amounts: "Beträge.",
    amountsWhy:
      "Jeder Output hält seinen Betrag verdeckt fest. Jeder kann prüfen, dass keine Münzen aus dem Nichts kamen, und niemand, wie viele es sind.",
    senders: "Sender.",
    sendersWhy:
      "Vom Ausgeben bleibt nur ein Key-Image, das zu keinem Output passt, den jemand außer dem Besitzer kennt. Die Transaktionen selbst verlassen die Enklaven nie.",
    recipients: "Empfänger.",
    recipientsWhy: "Jeder Output hat einen eigenen Schlüssel, in dem nur der Empfänger eine Adresse erkennt.",
    together: "Was zusammengehört.",
    togetherWhy:
      "Ein Block sortiert Outputs und Key-Images aller seiner Transaktionen: Wo eine endet, steht nirgends.",
    exceptions: "Offen für alle sind Prägungen, Vernichtungen und wer prägen darf.",
    hiddenInShort:
      "Beträge, Sender und Empfänger stehen nirgends: Nur wer zahlt und bezahlt wird, kennt sie.",
    why: "Warum",
    api: "Dasselbe über HTTP lesen",
    apiDetail:
      "Alles, was diese Seiten zeigen, kommt aus einer API, die jedes Programm und jede Seite lesen darf. Zahlen, die groß sein können, sind Text aus Ziffern, Bytes sind Hex.",
    document: "Alle Anfragen und Antworten (OpenAPI)",
    examples: {
      status: "Wie weit die Kette ist",
      block: "Ein Block",
      archive: "Derselbe, wie Knoten ihn veröffentlichen, zum Selbstprüfen",
      events: "Neue Blöcke, sobald sie entstehen",
    },
    address: "Adresse der API des Explorers",
    addressHint: "Von hier lesen diese Seiten. Sie wird in diesem Browser behalten.",
    wrongAddress: "Das ist keine Adresse.",
    use: "Verwenden",
    useServed: "Die neben diesen Seiten verwenden",
    using: "Diese Seiten lesen jetzt von dort.",
    look: "Aussehen",
    language: "Sprache",
    languages: { en: "English", de: "Deutsch" },
    theme: "Farben",
    themes: { system: "Wie das Gerät", light: "Hell", dark: "Dunkel" },
    licences: "Lizenzen",
  },
});
