/** Encodes HTTP/2 frames (RFC 9113), for tests that must control how frames are grouped into writes. */

export const END_STREAM = 1;
export const END_HEADERS = 4;
export const PREFACE: readonly number[] = [...new TextEncoder().encode("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")];
export const SETTINGS: readonly number[] = frame(4, 0, 0, []);

export function frame(type: number, flags: number, stream: number, payload: readonly number[]): number[] {
  return [0, payload.length >> 8, payload.length & 255, type, flags, 0, 0, 0, stream, ...payload];
}

/** Encodes a literal field that is not indexed (RFC 7541 section 6.2.2). */
export function field(name: string, value: string): number[] {
  const text = (characters: string) => [characters.length, ...new TextEncoder().encode(characters)];
  return [0, ...text(name), ...text(value)];
}

/** Encodes the header fields of a POST request. */
export function postFields(path: string): number[] {
  return [
    ...field(":method", "POST"),
    ...field(":scheme", "http"),
    ...field(":authority", "a"),
    ...field(":path", path),
  ];
}
