import { type Document, formatJson, mapOf, parseJson } from "@mobilecoin-ts/documents";
import { UserError } from "@mobilecoin-ts/operations";
import {
  type TxoSyncRequest,
  type TxoSyncResponse,
  type TxSignRequest,
  type TxSignResponse,
  txoSyncRequestFile,
  txoSyncResponseFile,
  txSignRequest,
  txSignRequestFile,
  txSignResponseFile,
} from "@mobilecoin-ts/transaction";
import type { KeyHolder } from "./key-holder.ts";
import { type Fields, readBlueprintProposal, readUnsignedProposal, signedProposal } from "./proposals.ts";

// The signer accepts its own request files, as well as results from the wallet service and full-service. Its output
// format mirrors the input format:
// - For a JSON-RPC message, it writes the next JSON-RPC request to send.
// - For the `result` field of such a message, it writes only the `params` of the next request.
// - For a bare value, it writes a bare value.

/** A request, and the function that writes the response in the matching format. */
export interface SignerRequest<Request, Response> {
  readonly request: Request;
  readonly formatResponse: (response: Response) => string;
}

/** Reads a request for key images. @param name The file, for error messages. @throws DocumentError, TransactionError, UserError */
export function readSyncRequest(json: string, name: string): SignerRequest<TxoSyncRequest, TxoSyncResponse> {
  const { body, isJsonRpc } = unwrap(json, name);
  const inner = body.get("txo_sync_request");
  if (inner === undefined) {
    return { request: txoSyncRequestFile.parse(json, { name }), formatResponse: txoSyncResponseFile.format };
  }
  // The wallet service lists `signer_account_id` next to the request, and for a Fog account also inside it.
  const id = mapOf(inner).get("signer_account_id") ?? body.get("signer_account_id") ?? null;
  const members = new Map(mapOf(inner)).set("signer_account_id", id);
  return {
    request: txoSyncRequestFile.parse(formatJson(members), { name: `txo_sync_request in ${name}` }),
    formatResponse(response) {
      const fields = mapOf(parseJson(txoSyncResponseFile.format(response)));
      const params = new Map<string, Document>(
        [...fields].map(([key, value]) => [key === "txos" ? "synced_txos" : key, value]),
      );
      return formatJson(isJsonRpc ? jsonRpcRequest("sync_view_only_account", params) : params);
    },
  };
}

/**
 * Reads a request for a signature.
 *
 * @param name The file, for error messages.
 * @param keys The key holder that authenticates a blueprint's memos.
 * @param asRequest Whether the response is a whole `submit_transaction` request, regardless of the input's format.
 * @throws DocumentError, TransactionError, UserError
 */
export async function readSignRequest(
  json: string,
  name: string,
  keys: KeyHolder,
  asRequest = false,
): Promise<SignerRequest<TxSignRequest, TxSignResponse>> {
  const { body, isJsonRpc } = unwrap(json, name);
  const isBlueprint = body.has("tx_blueprint_proposal") || body.has("tx_blueprint_proto_bytes_hex");
  const inner = body.get(isBlueprint ? "tx_blueprint_proposal" : "unsigned_tx_proposal");
  if (!isBlueprint && inner === undefined && !body.has("unsigned_tx_proto_bytes_hex")) {
    const request = txSignRequestFile.parse(json, { name });
    if (asRequest) {
      throw new UserError(
        `--as-request needs a transaction proposal, but ${name} is a signing request for acceptSigned`,
        {
          advice: "nothing was signed; omit --as-request, or pass the result of build_unsigned_transaction",
        },
      );
    }
    return { request, formatResponse: txSignResponseFile.format };
  }
  const proposal = isBlueprint
    ? await readBlueprintProposal(inner ?? body, name, keys)
    : readUnsignedProposal(inner ?? body, name);
  return {
    // Use a placeholder account id. The signer only copies the id to its response, and `formatResponse` uses the id
    // from the file instead.
    request: txSignRequest(proposal.unsigned, new Uint8Array(32)),
    formatResponse(response) {
      const signed = signedProposal(proposal, response, name);
      if (inner === undefined && !asRequest) return formatJson(signed);
      const params = new Map([...[...body].filter(([key]) => key === "account_id"), ["tx_proposal", signed]]);
      return formatJson(isJsonRpc || asRequest ? jsonRpcRequest("submit_transaction", params) : params);
    },
  };
}

/**
 * Returns whether a file is a signer response that has one of these fields.
 *
 * @throws DocumentError, UserError
 */
export function isResponseWith(json: string, fields: readonly string[]): boolean {
  const { body } = unwrap(json, "the output file");
  return fields.some((field) => body.has(field));
}

function unwrap(json: string, name: string): { readonly body: Fields; readonly isJsonRpc: boolean } {
  const document = parseJson(json, { name });
  const outer: Fields = document instanceof Map ? document : new Map();
  if (outer.get("error") instanceof Map) {
    throw new UserError(`${name} contains an error response instead of a request`, {
      advice: "resolve that error, and call the wallet service again",
    });
  }
  const inner = outer.get("result") ?? outer.get("params");
  return inner instanceof Map ? { body: inner, isJsonRpc: true } : { body: outer, isJsonRpc: false };
}

function jsonRpcRequest(method: string, params: Fields): Fields {
  return new Map(Object.entries({ jsonrpc: "2.0", id: 1, method, params }));
}
