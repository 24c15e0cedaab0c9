/** Matches a base image from a registry, with or without a digest. Local images and stages have no slash. */
const BASE_IMAGE = /^FROM ([^\s@]+\/[^\s@]+)(@\S+)?/gm;

/**
 * Returns a Containerfile in which every base image from a registry has a digest. Existing digests are kept, because a
 * new image can change the enclaves' measurements.
 *
 * @throws Error if `resolveDigest` returns anything but a SHA-256 digest.
 */
export function pinBaseImages(containerfile: string, resolveDigest: (image: string) => string): string {
  return containerfile.replace(BASE_IMAGE, (instruction, image: string, pinned: string | undefined) => {
    if (pinned !== undefined) return instruction;
    const digest = resolveDigest(image);
    if (!/^sha256:[0-9a-f]{64}$/.test(digest))
      throw new Error(`expected a SHA-256 digest for ${image}, got "${digest}"`);
    return `${instruction}@${digest}`;
  });
}
