/** Every block field has a permalink. For example, `outputs[1].memo` of block 7 is `/blocks/7/outputs/1/memo`. */

/** Returns the permalink for `field`, given as its API path. Omit `field` to link to the block itself. */
export function fieldAddress(blockIndex: string, field = ""): string {
  const parts = field.split(/[.[\]]+/).filter((part) => part !== "");
  return ["/blocks", blockIndex, ...parts.map(encodeURIComponent)].join("/");
}

/** Returns the field identified by the URL segments that follow the block index. */
export function fieldAt(parts: readonly string[]): string | undefined {
  if (parts.length === 0) return undefined;
  return parts.reduce((field, part) => {
    if (/^\d+$/.test(part)) return `${field}[${part}]`;
    return field === "" ? part : `${field}.${part}`;
  }, "");
}

/** Returns whether `field` is `place` or is nested inside it. */
export function isWithin(field: string | undefined, place: string): boolean {
  return field?.startsWith(place) === true && /^($|[.[])/.test(field.slice(place.length));
}
