import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readManifests } from "../../testkit/kubernetes/manifests.ts";
import { ROOT } from "./paths.ts";
import { readUnit } from "./systemd/unit.ts";

/** A workload that has each place where the tests add a field. */
const JOB = `apiVersion: batch/v1
kind: Job
metadata:
  name: migrations
  annotations: { argocd.argoproj.io/hook: Sync, argocd.argoproj.io/hook-delete-policy: BeforeHookCreation }
spec:
  backoffLimit: 10
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels: { app: migrations }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsUser: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: migrations
          image: mobilecoin-ts
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          envFrom:
            - secretRef: { name: recovery-database }
      volumes:
        - name: tmp
          emptyDir: {}
`;

/** Returns the path of a file with `text`, in which `added` precedes the first occurrence of `before`. */
function edited(text: string, before: string, added: string): string {
  const directory = mkdtempSync(join(tmpdir(), "deployment-file-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const copy = join(directory, "copy");
  writeFileSync(copy, text.replace(before, added + before));
  return copy;
}

test.each([
  ["      containers:", "      hostPID: true\n", "hostPID"],
  ["          envFrom:", "          workingDir: /\n", "workingDir"],
  ["            readOnlyRootFilesystem:", "            privileged: true\n", "privileged"],
  ["          emptyDir:", "          hostPath: { path: / }\n", "volumes"],
])("a manifest is rejected if it has an unknown field before %j", (before, added, reported) => {
  expect(readManifests(edited(JOB, before, ""))).toHaveLength(1);
  expect(() => readManifests(edited(JOB, before, added))).toThrow(reported);
});

test("a unit is rejected if it has an unknown directive", () => {
  const unit = readFileSync(join(ROOT, "deploy/systemd/mobilecoin-fog-view@.service"), "utf8");
  const file = edited(unit, "ExecStart=", "PrivateNetwork=yes\n");
  expect(() => readUnit(file, "fog")).toThrow("PrivateNetwork=yes");
});
