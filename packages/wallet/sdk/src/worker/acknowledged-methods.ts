import type { CallerOptions } from "../payments/model/repeats.ts";
import type { ServedWallet } from "./served-wallet.ts";

type Methods = ServedWallet["methods"];

/**
 * Returns a served wallet's methods, with the paying ones acknowledged from the page. A payment therefore counts as
 * interrupted if the worker stops before the page has the result.
 */
export function acknowledgeResults(methods: Methods): Methods {
  const acknowledging =
    <Target, Options extends object, Result>(
      method: (target: Target, options?: Options) => Promise<Result>,
    ) =>
    async (target: Target, options?: Options): Promise<Result> => {
      let paymentId: string | undefined;
      const caller: CallerOptions = {
        acknowledgesLater: (id) => {
          paymentId = id;
        },
      };
      const result = await method(target, Object.assign({}, options, caller));
      // If the acknowledgement is lost, the payment only keeps rejecting keyless repeats.
      if (paymentId !== undefined) methods.internals.acknowledge(paymentId).catch(() => {});
      return result;
    };
  return {
    ...methods,
    pay: acknowledging(methods.pay),
    sweep: acknowledging(methods.sweep),
    submit: acknowledging(methods.submit),
    gifts: { ...methods.gifts, create: acknowledging(methods.gifts.create) },
  };
}
