import { defineWords } from "@mobilecoin-ts/ui";

export const words = defineWords({
  en: {
    offline: "You are offline",
    offlineDetail: "What is already here stays readable. The rest comes when you are connected again.",
    unreachable: "The explorer's server does not answer",
    unreachableDetail:
      "This page asks again by itself. An archive file on your device can be verified without it.",
    noApi: "There is no explorer at this address",
    noApiDetail: (address: string) =>
      `${address} answers with something else. Set another address under About.`,
    refused: "The explorer's server refused",
    old: "This may be out of date",
    oldDetail: "The server does not answer just now. What you see is what it said last.",
    again: "Ask again",
    noMore: "The server does not answer just now. Try again.",
    toAbout: "Set the address",
    toFile: "Verify a file",
    asTable: "The same as a table",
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
