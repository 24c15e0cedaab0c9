import { isDevnet } from "@mobilecoin-ts/sdk/internal/values";
import type { Network } from "@mobilecoin-ts/sdk/worker";
import type { Contact } from "../vault/records/contact-records.ts";

type TestRecipient = Pick<Contact, "id" | "name" | "code">;

const DEVNET_CHAIN_ID = "local";

/** An account that every devnet has. The address is hard-coded because deriving it would bundle the cryptography. */
const TEST_RECIPIENT: TestRecipient = {
  id: "devnet-1",
  name: "devnet-1",
  code: "8w9D6ZbCr8d3XJoDirnLpCYsjTHCvmSSFEJyrhBeRQZ9hJ4ypkwLcLzAPHgZxM3ZiYTpEPwUXWF5Y2KdK9hd7R3uUxQMyJ6GVMxC2fBkL4Q",
};

/** Returns the recipients to offer for a first payment. Only a devnet has any, because their recovery phrase is public. */
export function listTestRecipients(network: Network): readonly TestRecipient[] {
  return isDevnet(network) && network.chainId === DEVNET_CHAIN_ID ? [TEST_RECIPIENT] : [];
}
