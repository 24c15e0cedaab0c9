/** Writes the service client's types and accepted fields from the documents that the wallet service serves. */
import { writeFileSync } from "node:fs";
import { fetchServiceDocument } from "../release/service-documents.ts";
import { FIELDS_FILE, generateFields, generateTypes, TYPES_FILE } from "./client-types.ts";

const rpc: unknown = JSON.parse(await fetchServiceDocument("/wallet/v2/openrpc.json"));
const http: unknown = JSON.parse(await fetchServiceDocument("/openapi.json"));
writeFileSync(TYPES_FILE, await generateTypes(rpc, http));
writeFileSync(FIELDS_FILE, generateFields(rpc, http));
