/** The additions that the release workflow makes to the packages, because only it knows the repository's URL. */

/** The source of a release on GitHub. */
export interface Release {
  /** The repository's page, without a trailing slash. */
  readonly repository: string;
  readonly tag: string;
}

/** Returns the release of a version. Throws if `repository` is not the HTTPS URL of a repository's page. */
export function parseRelease(repository: string, version: string): Release {
  if (!/^https:\/\/[\w.:-]+\/[\w.-]+\/[\w.-]+(?<!\.git)$/.test(repository))
    throw new Error("--repository: expected https://HOST/OWNER/NAME, without credentials or a .git suffix");
  return { repository, tag: `v${version}` };
}

/** Returns the manifest fields for publishing a package whose source is in `directory`, or by default in the root. */
export function createReleaseFields({ repository }: Release, directory?: string): object {
  return {
    repository: { type: "git", url: `git+${repository}.git`, directory: directory?.replaceAll("\\", "/") },
    // npm restricts access to a scoped package by default.
    publishConfig: { access: "public" },
  };
}

/** Returns the URL of a file's page at the release's tag, or the URL of its bytes if it is an image. */
export function locateFile({ repository, tag }: Release, path: string, isImage: boolean): string {
  return `${repository}/${isImage ? "raw" : "blob"}/${tag}/${path}`;
}
