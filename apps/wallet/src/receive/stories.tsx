import type { ComponentChildren } from "preact";
import { SessionProvider } from "../session/index.ts";
import {
  SAMPLE_CODE,
  SAMPLE_NOW,
  type SampleSessionOptions,
  sampleContacts,
  sampleEntry,
  sampleSession,
} from "../session/testing/sample-session.ts";
import type { StoredRequest } from "../vault/records/request-records.ts";
import { AddressPage } from "./address-page.tsx";
import { NewRequestPage } from "./new-request-page.tsx";
import { RequestPage } from "./request-page.tsx";

const MOB = 10n ** 12n;
const noop = () => {};

const coffee: StoredRequest = {
  ...{ id: 1n, code: SAMPLE_CODE.repeat(2), amount: 3_500_000_000_000n, tokenId: 0n, note: "Two coffees" },
  at: SAMPLE_NOW,
};
const open: StoredRequest = { ...coffee, id: 2n, amount: undefined, note: "" };
const large: StoredRequest = {
  ...{ ...coffee, id: 3n, amount: 18_446_744_073_709_551_615n },
  note: "Your share of the cabin, the lift passes and the ski rental from our winter trip",
};
const requests = [coffee, open, large];

const paid = (id: bigint, amount: bigint, n = 0) =>
  sampleEntry(n, { kind: "received", amount, paymentRequestId: id, person: sampleContacts[n] });

const inSession = (children: ComponentChildren, options: SampleSessionOptions = {}) => (
  <SessionProvider value={sampleSession(options)}>{children}</SessionProvider>
);
const request = (stored: StoredRequest, options: SampleSessionOptions = {}) =>
  inSession(<RequestPage request={stored} onDelete={noop} />, options);

export const stories = {
  "receive/address": () => inSession(<AddressPage requests={[]} />),
  "receive/requests": () =>
    inSession(<AddressPage requests={requests} />, { view: { history: [paid(2n, 4n * MOB)] } }),
  "receive/offline": () =>
    inSession(<AddressPage requests={[]} />, {
      view: { syncStatus: { state: "offline", since: SAMPLE_NOW, error: undefined } },
    }),
  "receive/new": () => inSession(<NewRequestPage onCreate={async () => {}} />),
  "receive/request": () => request(coffee),
  "receive/request-open": () => request(open),
  "receive/request-long": () => request(large),
  "receive/request-partial": () => request(coffee, { view: { history: [paid(1n, MOB)] } }),
  "receive/request-paid": () =>
    request(coffee, { view: { history: [paid(1n, 3n * MOB), paid(1n, MOB / 2n, 2)] } }),
  "receive/request-other-token": () =>
    request(coffee, { view: { history: [{ ...paid(1n, 3_500_000n), tokenId: 1n }] } }),
  "receive/request-lagging": () =>
    request(coffee, { view: { syncStatus: { state: "lagging", behind: 9n } } }),
};
