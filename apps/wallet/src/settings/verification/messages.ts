import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("settings/verification", {
  title: "Server verification",
  howItWorks: "How verification works",
  intro:
    "MobileCoin servers handle some of your requests inside secure enclaves, which are designed to keep data hidden even from the server’s operator. The wallet verifies each enclave before sending it any data. The Privacy log shows what operators can still see.",
  verdict: {
    verified: "Servers verified",
    rejected: "A server failed verification",
    simulated: "Verification is simulated",
    unchecked: "No servers checked yet",
  },
  verdictDetail: {
    verified: "Every server contacted so far is running the published software in a secure enclave.",
    rejected:
      "The server couldn’t prove that it runs trusted software, so the wallet didn’t send it your data. You can keep using the wallet if other servers are available.",
    simulated:
      "This development network has no secure enclaves, and its operator signs the certificates. The operator can read your requests and see who you pay. Don’t keep anything of value here.",
    unchecked: "Results appear as soon as the wallet connects to the network.",
  },
  role: {
    fogView: "Finds your incoming payments",
    fogLedger: "Checks which coins are spent",
    consensus: "Processes payments you send",
    fogIngest: "Delivers payments to recipients",
  },
  name: {
    fogView: "Fog view",
    fogLedger: "Fog ledger",
    consensus: "Consensus node",
    fogIngest: "Fog ingest",
  },
  at: (name: string, host: string) => `${name} at ${host}`,
  verified: "Verified",
  simulated: "Simulated",
  rejected: "Failed",
  unchecked: "Not checked yet",
  uncheckedDetail: {
    fogView: "This server is checked when the wallet syncs.",
    fogLedger: "This server is checked when the wallet syncs.",
    consensus: "This server is checked when you send a payment.",
    fogIngest: "This server is checked when you pay someone whose wallet uses Fog.",
  },
  measured: "Measured by",
  measuredBy: {
    intel: "Each server’s processor (Intel SGX)",
    development: "Self-reported by each server",
  },
  issuer: "Issued by",
  issuedBy: {
    intel: "Intel (root certificate built into this wallet)",
    development: "This network’s operator",
  },
  compared: "Checked against",
  comparedWith: (network: string, day: string) => `Software published for “${network}” as of ${day}`,
  checked: "When",
  checkedBefore: "On every connection, before data is sent",
  software: "Software",
  exactRelease: "Matches the published release",
  signedRelease: "An accepted version from the trusted publisher",
  hardware: "Hardware",
  upToDate: "Up to date",
  mitigated: (count: number) =>
    count === 1
      ? "1 known vulnerability, mitigated by this software"
      : `${count} known vulnerabilities, all mitigated by this software`,
  reasons: {
    software: "The server’s software doesn’t match any published release.",
    hardware: "The server’s hardware has vulnerabilities that could expose your data.",
    debug: "The enclave is in debug mode, so the server’s operator could read your data.",
    time: "The certificate has expired or isn’t valid yet. Check this device’s date and time.",
    copied: "The server presented another server’s certificate.",
    invalid: "The server’s certificate is invalid.",
  },
  rejectionAdvice:
    "This can happen while servers are being upgraded. If it lasts more than a day, check for an update to the wallet or to your network file.",
  measurement: "Software fingerprint (MRENCLAVE)",
  signer: "Publisher fingerprint (MRSIGNER)",
  version: "Product ID / security version",
  expected: "Expected fingerprint",
  found: "Found",
  step: "Failed check",
  advisories: "Intel security advisories",
  address: "Server address",
  ifFailed: "If verification fails",
  ifFailedDetail:
    "The wallet sends that server no data and tries another one. If none is available, your balance stops updating and payments can’t be sent. A server can’t take your funds: spending requires your keys, which never leave this browser.",
  retry: "Check now",
});
