import { type Fact, Verbatim } from "@mobilecoin-ts/ui";
import { useAccount, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";

/** Returns the row that names the account of a spend, or undefined if the wallet has no other account. */
export function useAccountFact(): Fact | undefined {
  const { name } = useAccount();
  if (useSession().accounts.value.length < 2) return undefined;
  return { name: messages.account, value: <Verbatim>{name}</Verbatim> };
}
