/** Every field of a block has an address of its own: `outputs[1].memo` of block 7 is `/blocks/7/outputs/1/memo`. */

/** @param field as the API names it; none is the block itself */
export function fieldAddress(blockIndex: string, field = ""): string {
  const parts = field.split(/[.[\]]+/).filter((part) => part !== "");
  return ["/blocks", blockIndex, ...parts.map(encodeURIComponent)].join("/");
}

/** The field that the parts of an address after the block's index lead to. */
export function fieldAt(parts: readonly string[]): string | undefined {
  if (parts.length === 0) return undefined;
  return parts.reduce((field, part) => {
    if (/^\d+$/.test(part)) return `${field}[${part}]`;
    return field === "" ? part : `${field}.${part}`;
  }, "");
}

/** Whether `field` is `place`, or stands in it. */
export function isWithin(field: string | undefined, place: string): boolean {
  return field?.startsWith(place) === true && /^($|[.[])/.test(field.slice(place.length));
}
