import { perAccount } from "../session/per-account.ts";
import { Requests } from "./requests.ts";

/** Returns the current account's payment requests, or undefined while they load. */
export const useRequests = perAccount<Requests>("requests", ({ vault, network }, { id }) =>
  Requests.open(vault, `${id} ${network.chainId}`),
);
