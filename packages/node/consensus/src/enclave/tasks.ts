import type { EnclaveTask } from "@mobilecoin-ts/enclave/trusted";
import { feeTask } from "./fee-task.ts";
import { intakeTask } from "./intake.ts";
import { serveTask } from "./task.ts";
import { validationTask } from "./validation.ts";

/** The tasks that the enclave's workers serve. */
export const WORKER_TASKS: Readonly<Record<string, EnclaveTask>> = {
  ...serveTask(intakeTask),
  ...serveTask(validationTask),
  ...serveTask(feeTask),
};
