import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("shell", {
  home: "Home",
  send: "Send",
  receive: "Receive",
  contacts: "Contacts",
  settings: "Settings",
  pending: "pending payments",
  lock: "Lock",
  notFound: "Page not found",
  notFoundDetail: "This link may be incomplete or out of date.",
  accountRemoved: {
    title: (name: string) => `“${name}” was removed from this wallet`,
    detail:
      "Check which account is selected before you send or receive. A payment that you already confirmed may still go through.",
    dismiss: "Dismiss",
  },
  goHome: "Go to Home",
  loadFailed: "Couldn’t load this page",
  loadFailedDetail: "Check your connection and try again.",
  crashed: "Something went wrong",
  crashedDetail:
    "This page couldn’t be displayed. If you were sending a payment, check its status on Home before sending it again.",
  retry: "Try again",
  updateReady: "An update is ready. It will be applied the next time you open the wallet.",
  openFailed: "Couldn’t open the wallet",
  openFailedDetail:
    "Check your connection and try again. Don’t clear this site’s data unless you have your recovery phrase or a backup.",
  accountFailedDetail:
    "Your accounts couldn’t be opened. Your funds aren’t affected. Download a backup and write down your recovery phrases before you clear this site’s data.",
  phraseOf: (name: string) => `Recovery phrase for “${name}”`,
  technicalDetails: "Technical details",
  networks: {
    main: "Main network",
    test: "Test network",
    development: "Local test network",
    custom: "Custom network",
  },
  noValue: "Coins have no value",
  notMain: "Check before you pay",
  networkUnknown: "Couldn’t load network settings",
  networkUnknownDetail:
    "The wallet couldn’t find out which network this site uses. Check your connection and try again. On public Wi-Fi, you may need to sign in first.",
  stillFailing: "Still not working?",
  useMainDetail:
    "This site may not provide network settings. You can connect directly to the main network, where coins have real value, and change this later in Settings.",
  useMain: "Use the main network",
  networkChange: {
    title: "This site changed networks",
    detail:
      "Each network has its own balances. If you switch, your accounts stay the same and your funds remain on the previous network. If you didn’t expect this, contact the site’s operator.",
    previous: "Previous network",
    next: "New network",
    accept: "Switch network",
  },
  fogChange: {
    title: "This site changed its Fog provider",
    detail:
      "The Fog provider finds your payments and is part of your address. If you switch, you get a new address, and funds sent to your old address may appear only after a recovery scan. If you didn’t expect this, contact the site’s operator.",
    previous: "Previous provider",
    next: "New provider",
    provider: "Provider",
    previousReportId: "Previous report ID",
    nextReportId: "New report ID",
    previousKey: "Previous key fingerprint",
    nextKey: "New key fingerprint",
    accept: "Switch provider",
  },
  otherFog: {
    backup: "Your backup uses a different Fog provider",
    vault: "Your wallet last used a different Fog provider",
  },
  noFog: "None",
  customChain: (chainId: string) => `Custom network (chain ID “${chainId}”)`,
  cutOff: "This site no longer connects to your previous servers",
  cutOffDetail:
    "If you don’t switch, the wallet may be unable to update your balance or send payments here. Your funds aren’t affected, and you can still view your recovery phrase and download a backup. You can switch later in Settings.",
  networkNotSaved: "Couldn’t save your network settings. Backups may not include them.",
  keepNetwork: "Don’t switch",
  keepNetworkDetail:
    "If you don’t switch, the wallet also stops receiving this site’s network updates. After a server upgrade, it may not connect until you select this site’s network in Settings.",
  rescueBackup:
    "You have a wallet at this address. Download its backup, then restore it at the secure address with your password.",
  browser: {
    insecure: {
      title: "Secure connection required",
      detail:
        "This page was loaded without HTTPS. Others on your network could tamper with it, and your browser turns off features that the wallet needs to send payments.",
      advice:
        "Open the wallet at an address that starts with https://, or at localhost on the computer that runs it.",
    },
    storageBlocked: {
      title: "Site data is blocked",
      detail: "The wallet stores your encrypted keys in this browser, but the browser isn’t allowing it.",
      advice: "Allow cookies and site data for this site in your browser’s settings, then reload the page.",
    },
    unsupported: {
      title: "This browser isn’t supported",
      detail: "The wallet needs features that are missing or turned off in this browser.",
      advice:
        "Use the latest version of Chrome, Edge, Firefox or Safari. If Lockdown Mode or a similar security setting is on, add an exception for this site.",
    },
  },
  missing: (features: string) => `Missing features: ${features}`,
});
