import { defineWords } from "@mobilecoin-ts/ui";

export const words = defineWords({
  en: {
    offline: "You are offline",
    offlineDetail: "Data that has already loaded is still available. The rest will load when you reconnect.",
    unreachable: "Cannot reach the explorer server",
    unreachableDetail:
      "This page will keep retrying. You can verify an archive file on your device without the server.",
    noApi: "No explorer API at this URL",
    noApiDetail: (address: string) =>
      `${address} returned an unexpected response. You can change the URL on the About page.`,
    refused: "The explorer server returned an error",
    old: "This may be out of date",
    oldDetail: "The server is not responding. Showing the last data received.",
    again: "Retry",
    noMore: "The server is not responding. Try again.",
    toAbout: "Change API URL",
    toFile: "Verify a file",
    asTable: "View as table",
    upTo: (value: string) => `up to ${value}`,
  },
  de: {
    offline: "Du bist offline",
    offlineDetail: "Was schon da ist, bleibt lesbar. Der Rest kommt, sobald du wieder verbunden bist.",
    unreachable: "Der Server des Explorers antwortet nicht",
    unreachableDetail:
      "Diese Seite fragt von selbst noch einmal. Eine Archivdatei auf deinem Gerät lässt sich ohne ihn prüfen.",
    noApi: "An dieser Adresse ist kein Explorer",
    noApiDetail: (address) =>
      `${address} antwortet mit etwas anderem. Unter „Über“ lässt sich eine andere einstellen.`,
    refused: "Der Server des Explorers hat abgelehnt",
    old: "Das ist vielleicht veraltet",
    oldDetail: "Der Server antwortet gerade nicht. Was du siehst, hat er zuletzt gesagt.",
    again: "Noch einmal fragen",
    noMore: "Der Server antwortet gerade nicht. Versuch es noch einmal.",
    toAbout: "Adresse einstellen",
    toFile: "Eine Datei prüfen",
    asTable: "Dasselbe als Tabelle",
    upTo: (value) => `bis ${value}`,
  },
});
