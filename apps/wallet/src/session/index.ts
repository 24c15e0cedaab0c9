export { DuplicateContactError } from "./contacts.ts";
export { SessionProvider, useAccount, useSession } from "./context.ts";
export { noteOfAddress } from "./notes.ts";
export type {
  AccountView,
  Contact,
  Disclosure,
  HistoryEntry,
  PagePayment,
  RateSource,
  Session,
  SyncStatus,
} from "./session.ts";
export { tokenOf } from "./session.ts";
export { useWholeHistory } from "./whole-history.ts";
