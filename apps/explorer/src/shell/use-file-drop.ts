import { type ReadonlySignal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";

/** Accepts files dropped anywhere on the page. Returns a signal that is true while a file is being dragged over it. */
export function useFileDrop(onFile: (file: File) => void): ReadonlySignal<boolean> {
  const isOver = useSignal(false);
  const take = useRef(onFile);
  take.current = onFile;
  useEffect(() => {
    const listeners = new AbortController();
    const options = { signal: listeners.signal };
    const hasFile = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes("Files") === true;
    addEventListener(
      "dragover",
      (event) => {
        if (!hasFile(event)) return;
        event.preventDefault();
        isOver.value = true;
      },
      options,
    );
    addEventListener(
      "dragleave",
      // This event also fires between elements. `relatedTarget` is null only when the drag leaves the window.
      ({ relatedTarget }) => {
        if (relatedTarget === null) isOver.value = false;
      },
      options,
    );
    addEventListener(
      "drop",
      (event) => {
        isOver.value = false;
        if (!hasFile(event)) return;
        event.preventDefault();
        const file = event.dataTransfer?.files[0];
        if (file !== undefined) take.current(file);
      },
      options,
    );
    return () => listeners.abort();
  }, [isOver]);
  return isOver;
}
