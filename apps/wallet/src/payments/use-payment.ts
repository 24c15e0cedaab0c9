import { useEffect, useState } from "preact/hooks";
import { type PagePayment, useAccount } from "../session/index.ts";

/** Returns a payment, and reads it from the journal if the view lacks it. `isMissing` is false until that is known. */
export function usePayment(id: string): {
  readonly payment: PagePayment | undefined;
  readonly isMissing: boolean;
} {
  const { view, payments } = useAccount();
  const [searched, setSearched] = useState<string>();
  const payment = view.value.payments.get(id);
  useEffect(() => {
    if (payment !== undefined) return;
    payments.read(id).then(
      () => setSearched(id),
      // The page keeps waiting, and retries after the next sync.
      () => {},
    );
  }, [id, view.value.asOf]);
  return { payment, isMissing: payment === undefined && searched === id };
}
