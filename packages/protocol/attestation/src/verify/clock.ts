/**
 * Explains rejections that a wrong local clock can cause. The dates in evidence only choose which error is reported:
 * evidence that fails at the local time is always rejected. Enclaves have no clock, so this module stays out of their
 * bundles, and a change to it does not change their measurements.
 */
import { AttestationError } from "../error.ts";
import {
  type EvidenceVerifier,
  type EvidenceVerifierOptions,
  evidenceVerifier,
} from "../session/evidence-verifier.ts";

/** The maximum number of nested causes to search. It also ends the search if the causes form a cycle. */
const MAX_DEPTH = 8;

/** The date at the end of a date error's `found` text. */
const LIMIT = /(\d{4}-\d\d-\d\dT[\d:.]+Z)\)?$/;

/** Returns an `evidenceVerifier` that uses the local clock, and passes its errors through `diagnoseRejection`. */
export function localEvidenceVerifier(options: Omit<EvidenceVerifierOptions, "time">): EvidenceVerifier {
  const createVerifier = (time: Date) => evidenceVerifier({ ...options, time: () => time });
  // Reject invalid options immediately.
  createVerifier(new Date(0));
  return (...evidence) => {
    const now = new Date();
    const verifyAt = (time: Date) => createVerifier(time)(...evidence);
    try {
      return verifyAt(now);
    } catch (error) {
      throw diagnoseRejection(error, now, verifyAt);
    }
  };
}

/**
 * Returns the error to report for evidence that `verifyAt` rejected at the local `time`.
 *
 * If a date caused the rejection, the evidence is checked again at the closest time that its dates allow. If it passes
 * there, the result is an `AttestationError` whose `data.clock` is `behind` or `ahead`. If it fails for a reason other
 * than a date, the result is that error. In all other cases, the result is `rejection`.
 */
export function diagnoseRejection(
  rejection: unknown,
  time: Date,
  verifyAt: (time: Date) => unknown,
): unknown {
  const first = findDateError(rejection);
  if (first === undefined) return rejection;
  const direction = Math.sign(first.nearestValidTime - time.getTime());
  for (let candidate = first.nearestValidTime; ;) {
    try {
      verifyAt(new Date(candidate));
      return createClockError(first.error, time, new Date(candidate));
    } catch (error) {
      const next = findDateError(error)?.nearestValidTime;
      if (next === undefined) return error;
      // The validity periods do not overlap, so no clock setting would help.
      if ((next - candidate) * direction <= 0) return rejection;
      candidate = next;
    }
  }
}

/** Returns the error from `diagnoseRejection` that names the clock, if it is this error or one of its causes. */
export function findClockError(error: unknown): AttestationError | undefined {
  return findCause(error, ({ data }) => "clock" in data);
}

/** Returns the date error behind a rejection, and the closest time that the rejected item allows, in milliseconds. */
function findDateError(rejection: unknown) {
  const error = findCause(rejection, ({ code }) => /(?:NotYetValid|Expired)$/.test(code));
  const limit = Date.parse(LIMIT.exec(String(error?.data.found))?.[1] ?? "");
  if (error === undefined || Number.isNaN(limit)) return undefined;
  return { error, nearestValidTime: error.code.endsWith("Expired") ? limit - 1 : limit };
}

function findCause(
  error: unknown,
  isWanted: (error: AttestationError) => boolean,
): AttestationError | undefined {
  for (let cause = error, depth = 0; cause instanceof Error && depth < MAX_DEPTH; depth++) {
    if (cause instanceof AttestationError && isWanted(cause)) return cause;
    cause = cause.cause;
  }
  return undefined;
}

function createClockError(cause: AttestationError, time: Date, validAt: Date): AttestationError {
  const isBehind = time < validAt;
  const validity = isBehind ? "is not valid until" : "was valid only until";
  const alternative = isBehind ? "the server's clock may be wrong" : "the server must renew its evidence";
  return new AttestationError(
    cause.code,
    `this device's clock may be wrong: it shows ${time.toISOString()}, but the server's evidence ${validity} ` +
      `${validAt.toISOString()}; check the date, time and time zone (if they are correct, ${alternative})`,
    {
      cause,
      data: { ...cause.data, clock: isBehind ? "behind" : "ahead" },
    },
  );
}
