import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import type { ComponentChildren } from "preact";
import { SessionProvider } from "../session/index.ts";
import {
  emptyView,
  SAMPLE_CODE,
  type SampleSessionOptions,
  sampleContacts,
  sampleEntry,
  sampleSession,
} from "../session/testing/sample-session.ts";
import { AddContact } from "./add-contact.tsx";
import { Contacts } from "./contacts-page.tsx";
import { VerifySheet } from "./verify-sheet.tsx";

function story(session: SampleSessionOptions, children: ComponentChildren) {
  return () => <SessionProvider value={sampleSession(session)}>{children}</SessionProvider>;
}

const OWN_HASH = "5e0fa1b2c3d4e5f60718293a4b5c6d7e";
const wallet = {
  readCode: async (code: string) => {
    if (code.length < 50) throw new Error("no code");
    return { kind: "publicAddress", address: {}, addressHash: hexToBytes(OWN_HASH) } as never;
  },
  encodePrintable: async () => SAMPLE_CODE,
  payment: async () => undefined,
};
const [alice, bakery] = sampleContacts;
const many = Array.from({ length: 12 }, (_, n) => ({
  ...sampleContacts[n % 3]!,
  ...{ id: `p${n + 1}`, addressHash: bytesToHex(new Uint8Array(16).fill(n)) },
}));
const unnamed = sampleEntry(0, {
  ...{ kind: "received", amount: 5_000_000_000_000n },
  counterparty: { addressHash: hexToBytes(OWN_HASH), contact: undefined },
});

export const stories = {
  "contacts/list": story({}, <Contacts />),
  "contacts/empty": story({ people: [], view: emptyView }, <Contacts />),
  "contacts/many": story({ people: many }, <Contacts />),
  "contacts/same-name": story(
    { people: [alice!, { ...alice!, id: "p9", code: SAMPLE_CODE.slice(4, -4), isVerified: false }, bakery!] },
    <Contacts />,
  ),
  "contacts/details": story({ wallet }, <Contacts id="p1" />),
  "contacts/details-long": story({ wallet }, <Contacts id="p3" />),
  "contacts/details-new": story({ wallet, view: emptyView }, <Contacts id="p2" />),
  "contacts/not-found": story({ wallet }, <Contacts id="missing" />),
  "contacts/verify": story(
    { wallet },
    <VerifySheet contact={alice!} onClose={() => {}} onResult={async () => {}} />,
  ),
  "contacts/add": story({ wallet }, <AddContact />),
  "contacts/add-invalid": story({ wallet }, <AddContact code="no address" />),
  "contacts/add-duplicate": story(
    { wallet, people: [{ ...bakery!, addressHash: OWN_HASH }] },
    <AddContact code={SAMPLE_CODE} />,
  ),
  "contacts/name-sender": story({ wallet, view: { history: [unnamed] } }, <AddContact entry="sample.0" />),
};
