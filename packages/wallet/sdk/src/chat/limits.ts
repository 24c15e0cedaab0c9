/** The limits of a chat's messages. A message within the last two limits never exceeds the first, even if JSON escapes every character. */

/** The maximum length of a message in UTF-16 code units. A typical payment message has about 1,500. */
export const MAX_MESSAGE_LENGTH = 16_384;
export const MAX_NOTE_LENGTH = 1_000;
export const MAX_USER_LENGTH = 255;

/** The latest time that a `Date` can hold. A later message can still be dated after it. */
export const MAX_TIME = 8.64e15;

/** Returns whether an address message is a server's profile without a time, which overrides every dated one. */
export function isUndated({
  isSigned,
  time,
}: {
  readonly isSigned: boolean;
  readonly time: number;
}): boolean {
  return !isSigned && time === MAX_TIME;
}
