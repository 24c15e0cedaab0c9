/**
 * Enforces the direction of imports between a package's directories, including type imports. See each package's README,
 * and docs/internals/architecture.md for the SDK.
 */
import { globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { cyclesIn, importsOf, type SourceFile } from "./layers.ts";

/** The layers of each source directory. A directory or file may import only from itself and from earlier rows. */
const LAYERS: Readonly<Record<string, readonly (readonly string[])[]>> = {
  "apps/cli/src": [
    ["core/"],
    ["terminal/"],
    ["context/", "files/"],
    ["options/"],
    ["ledger-device/", "network/", "reference/", "server/"],
    ["startup/", "wallet/"],
    ["commands/"],
    ["program.ts"],
    ["main.ts"],
  ],
  "apps/tour/src": [["phones/"], ["payment/"], ["page/"], ["main.tsx"]],
  "apps/wallet/src": [
    ["browser/", "codes/", "navigation/"],
    ["network/"],
    ["vault/"],
    ["errors/"],
    ["device-access/"],
    ["session/"],
    ["migrations/"],
    ["credentials/", "masking/", "prices/", "privacy/", "recipients/", "sharing/", "sync/"],
    ["activity/", "gateway/", "ledger-device/", "notifications/"],
    ["spend/"],
    ["payments/"],
    ["pay/"],
    ["contacts/", "receive/", "settings/", "start/"],
    ["home/"],
    ["shell/"],
    ["locales/"],
    ["main.tsx", "worker.ts", "service-worker.ts"],
  ],
  "packages/operations/src": [
    ["defaults.ts", "user-error.ts", "user-path.ts"],
    ["chain/", "enclaves/", "health/", "trust/"],
    ["validator/"],
    ["doctor/", "gateway/"],
    ["fog-host/"],
    ["index.ts"],
  ],
  "packages/wallet/client/src": [
    ["service/", "files.ts", "test-funds.ts"],
    ["chat/"],
    ["react/", "shared.ts"],
    ["basics.ts", "react-native.ts", "worker.ts"],
    ["index.ts"],
    ["node.ts"],
  ],
  "packages/wallet/sdk/src": [
    ["error.ts", "internals-key.ts", "known-fields.ts", "package-copy.ts", "prevent-proxy.ts"],
    ["check-options.ts", "sum-by-token.ts", "token-id.ts"],
    ["store/", "signing/", "scan/"],
    ["account/subaddresses/"],
    ["account/outputs/"],
    ["account/archive/"],
    ["account/state/"],
    ["account/"],
    ["network/http/"],
    ["network/"],
    ["tokens.ts"],
    ["amounts.ts", "parse-amount.ts", "to-json.ts"],
    ["sync/binding/"],
    ["sync/fog/", "sync/ledger/", "sync/schedule/"],
    ["sync/"],
    ["fog/"],
    ["connect/"],
    ["restore/"],
    ["payments/model/"],
    ["payments/journal/"],
    ["payments/evidence/"],
    ["payments/plan/"],
    ["payments/submit/"],
    ["payments/"],
    ["gifts/", "swaps/", "offline/", "failures/"],
    ["history/"],
    ["chat/", "flow/"],
    ["migrations/"],
    ["wallet/"],
    ["files/", "key-store/", "ledger-device/"],
    ["internal-network.ts", "internal-values.ts"],
    ["index.ts", "internal.ts"],
    ["worker/"],
    ["react-native/"],
  ],
  "packages/wallet/service/src": [
    ["model/"],
    ["storage/"],
    ["engine/"],
    ["guard/"],
    ["api/shared/"],
    ["api/rest/", "api/json-rpc/", "api/mobilecoind/", "api/checkout/"],
    ["operations/"],
    ["index.ts"],
  ],
};

/**
 * The modules that open or decode stored data. No other module may import from `migrations/`, so that none can branch on a
 * release. These may do so from any layer, because a migration builds the types of the layer that calls it.
 */
const MIGRATION_CALLERS: Readonly<Record<string, readonly string[]>> = {
  "apps/wallet/src": [
    "session/account-tracker.ts",
    "session/device-alerts.ts",
    "session/disclosures.ts",
    "session/history.ts",
  ],
  "packages/wallet/sdk/src": [
    "account/state/wallet-state.ts",
    "sync/fog/fog-source.ts",
    "payments/journal/record-codec.ts",
    "payments/calls/saved-cancellations.ts",
    "swaps/earmarks.ts",
    "wallet/",
  ],
};

const isMigration = (path: string) => path.startsWith("migrations/");

/** Tests and stories may assemble a whole package. */
const TEST_CODE = /\.test\.tsx?$|(^|\/)(testing\/|stories\.tsx$)/;

/** Returns a message for each forbidden import in a file, whose path is relative to `sources`. */
export function checkFile(sources: string, file: SourceFile): string[] {
  const layers = LAYERS[sources] ?? [];
  const { path } = file;
  if (TEST_CODE.test(path)) return [];
  const own = layers.flat().find((directory) => path.startsWith(directory));
  if (own === undefined)
    return [`${sources}/${path} is in no layer: expected one of ${layers.flat().join(", ")}`];
  const rank = layers.findIndex((row) => row.includes(own));
  const allowed = [
    ...layers
      .slice(0, rank)
      .flat()
      .filter((directory) => !isMigration(directory)),
    own,
  ];
  if (MIGRATION_CALLERS[sources]?.some((caller) => path.startsWith(caller))) allowed.push("migrations/");
  return listTargets(file)
    .filter((target) => !allowed.some((directory) => target.startsWith(directory)))
    .map((target) => `${sources}/${path} imports ${target}, but may import only from ${allowed.join(", ")}`);
}

/** Returns a message for each import cycle between directories that have the same parent. */
export function findDirectoryCycles(sources: string, files: readonly SourceFile[]): string[] {
  const imports = new Map<string, Set<string>>();
  for (const file of files.filter(({ path }) => !TEST_CODE.test(path))) {
    const from = file.path.split("/").slice(0, -1);
    for (const target of listTargets(file)) {
      const to = target.split("/").slice(0, -1);
      const depth = from.findIndex((name, i) => name !== to[i]);
      if (to[depth] === undefined || isMigration(target)) continue;
      const importer = from.slice(0, depth + 1).join("/");
      imports.set(
        importer,
        (imports.get(importer) ?? new Set<string>()).add(to.slice(0, depth + 1).join("/")),
      );
    }
  }
  return cyclesIn(imports).map((message) => `in ${sources}, ${message}`);
}

function listTargets({ path, source }: SourceFile): string[] {
  return importsOf(source)
    .filter((specifier) => specifier.startsWith("."))
    .map((specifier) => posix.join(posix.dirname(path), specifier));
}

/** Returns every violation in the packages that have layers. */
export function checkDirectoryLayers(root: string): string[] {
  return Object.keys(LAYERS).flatMap((sources) => {
    const cwd = join(root, sources);
    const files = globSync("**/*.{ts,tsx}", { cwd, exclude: ["**/generated"] }).map((path) => ({
      path: path.replaceAll("\\", "/"),
      source: readFileSync(join(cwd, path), "utf8"),
    }));
    return [...files.flatMap((file) => checkFile(sources, file)), ...findDirectoryCycles(sources, files)];
  });
}
