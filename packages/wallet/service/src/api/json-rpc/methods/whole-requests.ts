/** The withdrawal requests that programs store, and later pass to a method to identify the withdrawal. */
import type { WholeObject } from "../../shared/whole-objects.ts";
import { WHOLE_LOG, WHOLE_RESPONSES } from "../models/whole-responses.ts";
import * as take from "../values/parameters.ts";
import { sweepParameters, withdrawalParameters } from "./orders.ts";

/** The request of a payment or a sweep. Without a key or a log id, a recipient would be meant as a filter. */
export const WHOLE_REQUEST: WholeObject = {
  markers: ["recipient_public_address", "addresses_and_amounts"].flatMap((payees) => [
    [payees, "idempotency_key"],
    [payees, "transaction_log_id"],
  ]),
  schemas: [take.object(withdrawalParameters), take.object(sweepParameters)],
};

/** The objects that have an `account_id`. A program may store a request with some fields of its log, or the reverse. */
export const WHOLE_OBJECTS: readonly WholeObject[] = [
  ...WHOLE_RESPONSES,
  {
    markers: [...WHOLE_REQUEST.markers, ...WHOLE_LOG.markers],
    schemas: [...WHOLE_REQUEST.schemas, ...WHOLE_LOG.schemas],
  },
];
