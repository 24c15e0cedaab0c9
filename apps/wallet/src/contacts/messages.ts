import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("contacts", {
  title: "Contacts",
  add: "Add contact",
  addShort: "Add",
  empty: "No contacts yet. Save an address to send to it by name and to recognize payments from it.",
  search: "Search contacts",
  noResults: "No contacts match your search.",
  lastReceived: (amount: string) => `Received ${amount}`,
  lastSent: (amount: string) => `Sent ${amount}`,
  noPayments: "No payments yet",

  contact: "Contact",
  notFound: "This contact doesn’t exist. It may have been deleted.",
  viewContacts: "View contacts",
  send: "Send",
  verified: "Verified address",
  verifiedExplanation: (name: string) =>
    `You compared safety numbers with ${name} and confirmed that this address is theirs.`,
  unverified: "Address not verified",
  unverifiedExplanation: "Compare safety numbers to make sure this address is theirs.",
  verify: "Verify address",
  verifyAgain: "Verify again",

  activity: "Activity",
  seeAll: "See all",
  senderVerification: "How senders are verified",
  senderVerificationExplanation: (name: string) =>
    `A payment can include an encrypted memo that identifies the sender’s address. Only the owner of that address can sign it. ${name} appears as the sender only after this device has checked the signature.`,
  address: "Address",
  note: "Note",
  noteHint: "Only you can see this note.",
  name: "Name",
  edit: "Edit contact",
  save: "Save",
  cancel: "Cancel",
  delete: "Delete",
  deleteContact: "Delete contact",
  deleteTitle: (name: string) => `Delete ${name}?`,
  deleteExplanation:
    "Payments with this contact and their notes stay in your activity, without the name. You can add the address again at any time.",

  verifyTitle: (name: string) => `Verify ${name}`,
  verifyInstructions: (name: string) =>
    `Call or meet ${name}. Each of you opens the other’s contact in this wallet and selects “Verify address.” Then read your safety numbers to each other.`,
  theirNumber: (name: string) => `${name}’s safety number`,
  yourNumber: "Your safety number",
  verifyWarning: "Make sure you recognize their voice. Someone else could be using their chat account.",
  match: "They match",
  mismatch: "They don’t match",
  mismatchTitle: "Don’t send to this address",
  mismatchExplanation: (name: string) =>
    `This isn’t the address that ${name} is using. Delete this contact and ask for the address again through a different channel.`,
  yourNumberFailed: "Couldn’t load your safety number. Close this window and try again.",

  saveContact: "Save contact",
  addressHint: "Paste an address or link, scan a QR code, or drop an image of one here.",
  addressOptionalHint:
    "Add their address to verify who sent a payment. Without it, the name is only a label.",
  addressValid: "Valid address",
  addressMatches: "This address matches the one in the payment.",
  addressDiffers: "This address doesn’t match the one in the payment.",
  errors: {
    noCode: "This isn’t a MobileCoin address. Copy the full address or link and try again.",
    mistyped: "This address is incomplete or has a typo. Copy it again.",
    several: "This text contains more than one address or code. Paste only the one you want.",
    newer: "This code is from a newer app. Update this wallet or ask for a different code.",
    otherCurrency: "This address is for a different cryptocurrency.",
    phrase:
      "This looks like a recovery phrase. Clear this field and never share the phrase. Anyone who has it can spend the account’s funds.",
    noQrCode: "No QR code was found in this image.",
    gift: "This is a gift code, not an address. To claim the gift, paste the code in Send.",
    noName: "Enter a name.",
    notSaved: "Couldn’t save your changes. Try again.",
  },
  duplicate: (name: string) => `This address is already saved as ${name}`,
  viewContact: "View contact",
  scan: "Scan QR code",
});
