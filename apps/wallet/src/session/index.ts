export type { RateSource } from "../network/rates/rate.ts";
export type { Contact } from "../vault/records/contact-records.ts";
export { DuplicateContactError } from "./contacts.ts";
export { SessionProvider, useAccount, useOpenAccounts, useSession } from "./context.ts";
export { noteOfAddress } from "./notes.ts";
export type { AccountView, Disclosure, HistoryEntry, PagePayment, Session, SyncStatus } from "./session.ts";
export { tokenOf } from "./session.ts";
export { useWholeHistory } from "./whole-history.ts";
