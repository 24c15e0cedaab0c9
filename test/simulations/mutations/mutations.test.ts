import { expect, test } from "vitest";
import { MUTATIONS as EXCHANGE } from "../exchange/mutations.ts";
import { MUTATIONS as VERIFIER } from "../forgery/mutations.ts";
import { MUTATIONS as PAYMENT_MODEL } from "../payment-model/mutations.ts";
import { CHAT_MUTATIONS } from "../wallet/chat/mutations.ts";
import { MUTATIONS as WALLET } from "../wallet/mutations.ts";
import { mutatedSources } from "./apply-mutation.ts";

test.each([...WALLET, ...CHAT_MUTATIONS, ...PAYMENT_MODEL, ...EXCHANGE, ...VERIFIER])(
  "the mutation $name applies to the current sources",
  (mutation) => {
    expect(mutatedSources(mutation).size).toBeGreaterThan(0);
  },
);
