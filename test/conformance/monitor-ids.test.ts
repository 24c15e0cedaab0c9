import { AccountKey, type FogInfo } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { monitorIdOf } from "@mobilecoin-ts/wallet-service";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";

interface Row {
  name: string;
  root_entropy: string;
  fog_report_url: string;
  fog_report_id: string;
  fog_authority_spki: string;
  first_subaddress: string;
  num_subaddresses: string;
  first_block: string;
  monitor_id: string;
}

function fogOf(row: Row): FogInfo | undefined {
  if (row.fog_report_url === "") return undefined;
  return {
    reportUrl: row.fog_report_url,
    reportId: row.fog_report_id,
    authoritySpki: hexToBytes(row.fog_authority_spki),
  };
}

describe("monitor_ids", () => {
  for (const row of referenceVectors.rows<Row>("monitor_ids/monitor_ids.jsonl")) {
    test(row.name, () => {
      const account = AccountKey.fromRootEntropy(hexToBytes(row.root_entropy), fogOf(row));
      const monitorId = monitorIdOf({
        address: account.defaultSubaddress,
        firstSubaddress: BigInt(row.first_subaddress),
        numSubaddresses: BigInt(row.num_subaddresses),
        firstBlock: BigInt(row.first_block),
      });
      expect(bytesToHex(monitorId)).toBe(row.monitor_id);
    });
  }
});
