import { createPublicKey } from "node:crypto";
import type { FogInfo } from "@mobilecoin-ts/account";
import { readServiceUri, WireError } from "@mobilecoin-ts/wire";
import { base64 } from "@scure/base";
import * as about from "../../shared/values/descriptions.ts";
import { RpcError } from "../error.ts";
import * as take from "../values/parameters.ts";

const fields = {
  reportUrl: take.code.describe(about.fogReportUrl),
  reportId: take.optional(take.code).describe("The id of the report to use on that server. Default: empty."),
  authoritySpki: take.text.describe(about.fogAuthority),
};

export const fogInfoParameter = take.object(fields);

export const FOG_INFO_DIFFERENCES =
  "A Fog account can have subaddresses, and `fog_info.report_id` is used. Whitespace and line breaks in `fog_info` are ignored, and a malformed URL or key is rejected. The service does not check that the key belongs to that Fog.";

/**
 * Validates and converts `fog_info`. Validation matters because an account with malformed Fog details cannot receive
 * payments. Values often come from files, so surrounding whitespace is ignored, as are line breaks in the key. Returns
 * undefined if the URL is empty, which means that the account does not use Fog.
 *
 * @throws RpcError `InvalidParams`, with a message that identifies the invalid member
 */
export function fogInfoOf(values: take.ValuesOf<typeof fields>): FogInfo | undefined {
  const reportUrl = values.reportUrl.trim();
  const reportId = values.reportId?.trim() ?? "";
  const spki = values.authoritySpki.replace(/\s/g, "");
  if (values.reportUrl === "" || (reportUrl === "" && spki === "")) return undefined;
  requireReportUrl(reportUrl);
  if (/\p{C}/u.test(reportId))
    throw invalid("report_id", "contains a line break or another control character");
  const authoritySpki = decodeSpki(spki);
  if (authoritySpki !== undefined) return { reportUrl, reportId, authoritySpki };
  throw invalid(
    "authority_spki",
    "is not a public key; expected the Fog authority's SubjectPublicKeyInfo as DER in base64",
  );
}

function requireReportUrl(url: string): void {
  // The URL parser ignores some of these characters, but they would still become part of the account's address.
  if (/[\s\p{C}]/u.test(url)) throw invalid("report_url", "contains whitespace or a control character");
  try {
    readServiceUri("fogReport", url);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw invalid(
      "report_url",
      "is not the URL of a Fog report server; expected fog://HOST or insecure-fog://HOST",
    );
  }
}

/** Decodes a base64 SPKI public key to DER. Returns undefined unless the string holds exactly one public key. */
function decodeSpki(text: string): Uint8Array | undefined {
  try {
    const der = base64.decode(text);
    const encoding = { format: "der", type: "spki" } as const;
    return createPublicKey({ key: Buffer.from(der), ...encoding })
      .export(encoding)
      .equals(der)
      ? der
      : undefined;
  } catch {
    return undefined;
  }
}

function invalid(member: string, problem: string): RpcError {
  return new RpcError("InvalidParams", `fog_info.${member} ${problem}`);
}
