/** Writes the reference of the wallet service's JSON-RPC methods. */
import { writeFileSync } from "node:fs";
import { buildJsonRpcPage, JSON_RPC_PAGE } from "./json-rpc-page.ts";

writeFileSync(JSON_RPC_PAGE, buildJsonRpcPage());
