import type { CallName } from "../payments/model/call-table.ts";
import { checkCall } from "../payments/model/check-call.ts";
import type { ServedWallet } from "./served-wallet.ts";

type Methods = ServedWallet["methods"];

/**
 * Returns a served wallet's methods with their arguments checked in the page. The worker checks them too, but it receives
 * only a copy, which has lost some types and may already have a generated key.
 */
export function checkMethods(methods: Methods): Methods {
  const { gifts, swaps } = methods;
  return {
    ...methods,
    adopt: checked("adopt", methods.adopt),
    cancel: checked("cancel", methods.cancel),
    checkPayment: checked("checkPayment", methods.checkPayment),
    discard: checked("discard", methods.discard),
    merge: checked("merge", methods.merge),
    pay: checked("pay", methods.pay),
    prepare: checked("prepare", methods.prepare),
    prepareUnsigned: checked("prepareUnsigned", methods.prepareUnsigned),
    quote: checked("quote", methods.quote),
    submit: checked("submit", methods.submit),
    sweep: checked("sweep", methods.sweep),
    gifts: {
      ...gifts,
      cancel: checked("gifts.cancel", gifts.cancel),
      claim: checked("gifts.claim", gifts.claim),
      create: checked("gifts.create", gifts.create),
    },
    swaps: {
      ...swaps,
      accept: checked("swaps.accept", swaps.accept),
      cancel: checked("swaps.cancel", swaps.cancel),
      offer: checked("swaps.offer", swaps.offer),
      reserve: checked("swaps.reserve", swaps.reserve),
    },
  };
}

function checked<Args extends unknown[], Result>(name: CallName, method: (...args: Args) => Promise<Result>) {
  return async (...args: Args) => method(...checkCall(name, args));
}
