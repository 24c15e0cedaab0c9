/**
 * Explains rejections that a wrong local clock can cause. The dates in evidence only choose which error is reported:
 * evidence that fails at the local time is always rejected.
 */
import { AttestationError, verificationError } from "../error.ts";

/** The maximum number of nested causes to search. It also ends the search if the causes form a cycle. */
const MAX_DEPTH = 8;

/**
 * Creates a `verificationError` for a certificate or document that is not valid at the verification time.
 *
 * @param nearestValidTime The closest time at which it is valid, in milliseconds since the Unix epoch.
 */
export function dateError(
  nearestValidTime: number,
  ...details: Parameters<typeof verificationError>
): AttestationError {
  const { code, message, data } = verificationError(...details);
  return new AttestationError(code, message, { data: { ...data, nearestValidTime } });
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
  for (let candidate = first.nearestValidTime; ; ) {
    try {
      verifyAt(new Date(candidate));
      return createClockError(first.error, time, new Date(candidate));
    } catch (error) {
      const next = findDateError(error)?.nearestValidTime;
      if (next === undefined) return error;
      // The validity periods do not overlap, so no clock setting would help.
      if (!((next - candidate) * direction > 0)) return rejection;
      candidate = next;
    }
  }
}

/** Returns the error from `diagnoseRejection` that names the clock, if it is this error or one of its causes. */
export function findClockError(error: unknown): AttestationError | undefined {
  return findCause(error, "clock");
}

function findDateError(rejection: unknown) {
  const error = findCause(rejection, "nearestValidTime");
  return error && { error, nearestValidTime: Number(error.data.nearestValidTime) };
}

function findCause(error: unknown, field: string): AttestationError | undefined {
  for (let cause = error, depth = 0; cause instanceof Error && depth < MAX_DEPTH; depth++) {
    if (cause instanceof AttestationError && field in cause.data) return cause;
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
      data: { ...cause.data, nearestValidTime: validAt.getTime(), clock: isBehind ? "behind" : "ahead" },
    },
  );
}
