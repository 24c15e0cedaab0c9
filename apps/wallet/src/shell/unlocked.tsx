/** The code that only an unlocked wallet needs. It loads separately, to keep the first load small. */
import type { ComponentChild } from "preact";
import { type Session, SessionProvider } from "../session/index.ts";
import { Frame } from "./frame.tsx";

export { openSession } from "../session/open-session.ts";
export { recordNetwork } from "../session/recorded-network.ts";
export { followDevnet } from "./follow-devnet.ts";

export function renderWallet(session: Session): ComponentChild {
  return (
    <SessionProvider value={session}>
      <Frame />
    </SessionProvider>
  );
}
