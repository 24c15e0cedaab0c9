import type { Session } from "../session/session.ts";
import type { Pages } from "../shell/page-table.ts";
import { payFlowOf } from "./flow-of.ts";
import { GiftsPage } from "./gifts/gifts-page.tsx";
import { PayPage } from "./pay-page.tsx";

export const pages: Pages = { pay: PayPage, gifts: GiftsPage };

/** Resumes confirmed payments without requiring the user to open the Pay tab. */
export function goOn(session: Session): void {
  payFlowOf(session, session.account.value);
}
