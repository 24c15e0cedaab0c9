import { z } from "zod";
import type { TransactionLog } from "../../../model/engine.ts";
import { decimalSchema } from "./results.ts";

export const logTime = z.nullable(decimalSchema);

/** Returns the times of a log, as strings in Unix seconds. */
export function formatLogTimes({ createdAt, submittedAt, finalizedAt }: TransactionLog) {
  const format = (milliseconds: number | undefined) =>
    milliseconds ? String(Math.floor(milliseconds / 1000)) : null;
  return { createdAt: format(createdAt), submittedAt: format(submittedAt), finalizedAt: format(finalizedAt) };
}
