import { copyFileSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readManifestSets } from "../../../packages/operations/src/fog-host/config/manifest-sets.ts";
import { listSiteFiles } from "../../../packages/operations/src/fog-host/config/site-files.ts";
import { FOG_MANIFESTS_FILE, MANIFEST_SETS } from "../record-release/fog-manifests.ts";
import { describeReleases } from "./released.ts";

describeReleases(
  "Gramine manifests",
  (released) => {
    test("a host reads every recorded set, in order", () => {
      using host = mkdtempDisposableSync(join(tmpdir(), "fog-"));
      copyFileSync(join(released, FOG_MANIFESTS_FILE), join(host.path, "manifests.json"));
      expect(readManifestSets(listSiteFiles(host.path))).toEqual(MANIFEST_SETS);
    });
  },
  FOG_MANIFESTS_FILE,
);
