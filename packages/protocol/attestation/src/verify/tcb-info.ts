import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { verificationError } from "../error.ts";
import { type Advisories, isTcbStatus } from "./advisories.ts";
import type { PlatformTcb } from "./pck-certificates.ts";
import { type JsonNode, JsonObjectReader, stringOf } from "./strict-json.ts";

const U32 = 0xffff_ffff;
const COMPONENTS = 16;

/** The status of platforms that are at or above a set of security versions. */
export interface TcbLevel extends Advisories {
  readonly componentSvns: readonly number[];
  readonly pceSvn: number;
  readonly tcbDate: string;
}

/** Intel's signed TCB information for a platform family (05 section 2.11 B.2). */
export interface TcbInfo {
  readonly id: string;
  readonly version: number;
  readonly issueDate: string;
  readonly nextUpdate: string;
  /** 6 bytes. */
  readonly fmspc: Uint8Array;
  readonly pceId: string;
  /** The levels in document order, which is the order in which they are matched. */
  readonly tcbLevels: readonly TcbLevel[];
}

/** Parses the value of `tcbInfo`. Throws `Serde`. */
export function parseTcbInfo(node: JsonNode): TcbInfo {
  const info = new JsonObjectReader(node, "TCB info");
  const read = {
    id: info.string("id"),
    version: info.unsigned("version", U32),
    issueDate: info.string("issueDate"),
    nextUpdate: info.string("nextUpdate"),
    fmspc: info.hex("fmspc", 6),
    pceId: info.string("pceId"),
  };
  info.unsigned("tcbType", U32);
  info.unsigned("tcbEvaluationDataNumber", U32);
  return { ...read, tcbLevels: info.list("tcbLevels", readLevel) };
}

function readLevel(node: JsonNode, what: string): TcbLevel {
  const level = new JsonObjectReader(node, what);
  const tcb = level.object("tcb");
  const componentSvns = tcb.list("sgxtcbcomponents", (component, at) =>
    new JsonObjectReader(component, at).unsigned("svn", U32),
  );
  if (componentSvns.length !== COMPONENTS) {
    throw verificationError("Serde", what, `${componentSvns.length} components`, `${COMPONENTS}`);
  }
  return { componentSvns, pceSvn: tcb.unsigned("pcesvn", U32), ...readLevelState(level, what) };
}

/** Parses the date, status and advisories of a platform or quoting enclave level. Throws `Serde`. */
export function readLevelState(
  level: JsonObjectReader,
  what: string,
): Advisories & { readonly tcbDate: string } {
  const status = level.string("tcbStatus");
  if (!isTcbStatus(status)) {
    throw verificationError("Serde", what, `status "${status.slice(0, 40)}"`, "a known status");
  }
  const ids = level.optional("advisoryIDs") === undefined ? [] : level.list("advisoryIDs", stringOf);
  return { tcbDate: level.string("tcbDate"), status, ids: [...new Set(ids)] };
}

/**
 * Returns the first level, in document order, that the platform meets in every component. Throws `FmspcMismatch` if the
 * TCB info is for a different platform family, and `UnsupportedTcbLevel` if the platform meets no level.
 */
export function tcbLevelOf(info: TcbInfo, platform: PlatformTcb): TcbLevel {
  if (!equalBytes(info.fmspc, platform.fmspc)) {
    throw verificationError(
      "FmspcMismatch",
      "TCB info",
      `FMSPC ${bytesToHex(info.fmspc)}`,
      `${bytesToHex(platform.fmspc)} from the PCK certificate`,
    );
  }
  const level = info.tcbLevels.find(
    ({ componentSvns, pceSvn }) =>
      pceSvn <= platform.pceSvn && componentSvns.every((svn, i) => svn <= platform.componentSvns[i]!),
  );
  if (level === undefined) {
    throw verificationError(
      "UnsupportedTcbLevel",
      "TCB info",
      `a platform with component versions ${platform.componentSvns.join(",")} and PCE version ${platform.pceSvn}`,
      "one that meets a listed TCB level",
    );
  }
  return level;
}
