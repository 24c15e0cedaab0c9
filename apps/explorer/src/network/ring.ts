/** A position in a drawing, relative to its top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Returns `count` evenly spaced points on a circle, clockwise from the top. */
export function ringPoints(count: number, centre: number, radius: number): readonly Point[] {
  return Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * i) / count - Math.PI / 2;
    return { x: centre + radius * Math.cos(angle), y: centre + radius * Math.sin(angle) };
  });
}
