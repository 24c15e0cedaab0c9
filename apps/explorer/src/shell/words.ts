import { defineWords } from "@mobilecoin-ts/ui";

export const words = defineWords({
  en: {
    blocks: "Blocks",
    tokens: "Tokens",
    network: "Network",
    verify: "Verify",
    about: "About",
    noPage: "This page does not exist.",
    toBlocks: "View latest blocks",
    title: "Not found",
    drop: "Drop the file to verify it",
  },
  de: {
    blocks: "Blöcke",
    tokens: "Token",
    network: "Netz",
    verify: "Prüfen",
    about: "Über",
    noPage: "Diese Seite gibt es nicht.",
    toBlocks: "Zu den neuesten Blöcken",
    title: "Nicht gefunden",
    drop: "Hier ablegen, um sie zu prüfen",
  },
});
