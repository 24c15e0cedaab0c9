import { CodedError } from "@mobilecoin-ts/runtime";
/**
 * The error codes for an invalid local quorum set or an invalid call. Invalid messages from other nodes are ignored and
 * never cause an error.
 */
export type ScpErrorCode = "InvalidQuorumSet";

export class ScpError extends CodedError<ScpErrorCode> {
  constructor(code: ScpErrorCode, message: string) {
    super("ScpError", code, message);
  }
}
