import { SdkError } from "@mobilecoin-ts/client/worker";
import { expect, test } from "vitest";
import { findProblem, findStepState, type Progress, STEPS } from "./progress.ts";

const listStates = (progress: Progress) => STEPS.map((step) => findStepState(progress, step).kind).join(" ");

test("waits at the first step that was not observed, even if a later one was", () => {
  const times = { report: 0, ledger: 10, validators: 20, view: 50 };
  expect(listStates({ times })).toBe("done done done waiting idle done");
});

test("never dates a step after a later one", () => {
  const progress = { times: { block: 70, ingest: 80, view: 75 } };
  expect(findStepState(progress, "block")).toEqual({ kind: "done", time: 70 });
  expect(findStepState(progress, "ingest")).toEqual({ kind: "done", time: 75 });
});

test("shows no time for a step that finished after the page was left", () => {
  const progress = { times: { block: 70, ingest: null } };
  expect(findStepState(progress, "block")).toEqual({ kind: "done", time: 70 });
  expect(findStepState(progress, "ingest")).toEqual({ kind: "done", time: undefined });
});

test("waits only at the service that failed, and nowhere during funding or after a failure", () => {
  const problem = { step: "view", message: "unreachable" } as const;
  expect(listStates({ times: { report: 0 }, problem })).toBe("done idle idle idle idle waiting");
  expect(listStates({ times: {}, funding: "block" })).not.toContain("waiting");
  expect(listStates({ times: {}, problem, failure: "expired" })).not.toContain("waiting");
});

test("assigns an error to the service that it names", () => {
  const data = { service: "fogView", uri: "", taken: "no" } as const;
  expect(findProblem(new SdkError("FogUnavailable", "down", { data }))).toEqual({
    step: "view",
    message: "down",
  });
  expect(findProblem(new SdkError("FogKeyUnavailable", "expired"))?.step).toBe("report");
  expect(findProblem(new SdkError("InvalidPayment", "wrong"))).toBeUndefined();
});
