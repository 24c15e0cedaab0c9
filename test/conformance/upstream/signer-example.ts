/** Parses the example of `sign_tx` in full-service's documentation. */
import { z } from "zod";
import { readUpstreamText } from "./files.ts";
import { hexBytes, unsigned } from "./ledger-fields.ts";

const amount = z
  .object({ value: unsigned, token_id: unsigned })
  .transform(({ value, token_id }) => ({ value, tokenId: token_id }));

const output = z.object({ tx_out_proto: hexBytes, amount, confirmation_number: hexBytes });

const request = z.object({ params: z.object({ mnemonic: z.string() }) });

const response = z.object({
  result: z.object({
    tx_proposal: z.object({
      input_txos: z.tuple([
        z.object({ tx_out_proto: hexBytes, amount, subaddress_index: unsigned, key_image: hexBytes }),
      ]),
      payload_txos: z.tuple([output]),
      change_txos: z.tuple([output]),
      fee_amount: amount,
      tombstone_block_index: unsigned,
      tx_proto: hexBytes,
    }),
  }),
});

/** Returns the signer's mnemonic and the signed proposal. Throws unless the page has one request and one response. */
export function readSignerExample() {
  const page = readUpstreamText("full-service", "api-endpoints/signer-service/create_account-2.md");
  const bodies = [...page.matchAll(/^```json$(.*?)^```$/gms)].map(([, json]): unknown => JSON.parse(json!));
  const [{ params }, { result }] = z.tuple([request, response]).parse(bodies);
  return { mnemonic: params.mnemonic, proposal: result.tx_proposal };
}
