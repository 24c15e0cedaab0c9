export interface Release {
  readonly version: string;
  readonly commit: string;
}

/** The commit of each release, oldest first. Releases 0.1, 0.2 and 0.3 all report their version as 0.1.0. */
export const RELEASES: readonly Release[] = [
  { version: "0.1", commit: "b6185666f1525374763056b2a0a9acec35177ef4" },
  { version: "0.2", commit: "9ddaf5b314272b1b8d6e75e2d339678cc6a9da68" },
  { version: "0.3", commit: "8f8a04089dad766dfb4b1db11a174bacc083f306" },
  { version: "0.4", commit: "0b2080173628aa0d1aed519ed6fad2e806b7f3ef" },
  { version: "0.5", commit: "e02a830c7fe46d41aee3b807eb0debbb94135cc0" },
  { version: "0.6", commit: "4d6ec948e55d0ce422bc20777543f2cf80490085" },
  { version: "0.7", commit: "24b581fb02891b72f7d66ee7a94c606eef655a88" },
  { version: "0.8", commit: "fa7df981bd8496ec3a7f297a94a99b991936823b" },
  { version: "0.9", commit: "9bf97a9de5de42b6be22bc2330d6f2acc4afa4e9" },
  { version: "0.10", commit: "c8cba3c35b50461ba320fc1c612add2b6ee65234" },
  { version: "0.11", commit: "a6907f9b94d1cfd6f90c7a6e4d7d49f95b8554d7" },
  { version: "0.12", commit: "125266138e7f41ce21f9bdc81d552aa844b510f1" },
  { version: "0.13", commit: "637145f909ee61ce1af4c69230ca4ccd9ca68208" },
];

const SHORT_HASH_LENGTH = 7;

/** Returns the release with this version (`0.2`, `0.2.0` or `v0.2.0`) or commit hash, or undefined if there is none. */
export function findRelease(name: string): Release | undefined {
  const isHash = name.length >= SHORT_HASH_LENGTH;
  return RELEASES.find(
    ({ version, commit }) =>
      shortenVersion(version) === shortenVersion(name) || (isHash && commit.startsWith(name)),
  );
}

function shortenVersion(version: string): string {
  return version.replace(/^v/, "").replace(/^(\d+\.\d+)\.0$/, "$1");
}
