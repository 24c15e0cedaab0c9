/** Functions that are serialized and run in the gallery page. Each must be self-contained. */
import type { View } from "./views.ts";

export function placeFrames(views: readonly View[]): void {
  document.body.style.margin = "0";
  document.body.style.background = "#808080";
  for (const { name, width, height } of views) {
    const frame = document.createElement("iframe");
    frame.name = name;
    frame.src = "frame.html";
    frame.width = `${width}`;
    frame.height = `${height}`;
    frame.style.position = "absolute";
    frame.style.border = "0";
    document.body.append(frame);
  }
}

/** Sets the leading frames to the given heights in pixels, arranges them in rows, and returns their bounding boxes. */
export function sizeFrames(heights: readonly number[]) {
  const GAP = 16;
  const frames = [...document.querySelectorAll("iframe")].slice(0, heights.length);
  let [x, y, rowHeight] = [0, 0, 0];
  return frames.map((frame, index) => {
    const width = Number(frame.width);
    const height = heights[index] ?? 0;
    if (x + width > innerWidth) [x, y, rowHeight] = [0, y + rowHeight + GAP, 0];
    const box = { x, y, width, height };
    frame.height = `${height}`;
    frame.style.left = `${x}px`;
    frame.style.top = `${y}px`;
    x += width + GAP;
    rowHeight = Math.max(rowHeight, height);
    return box;
  });
}
