import { Button } from "@mobilecoin-ts/ui";
import { useRef } from "preact/hooks";
import { words } from "./words.ts";

export interface PictureButtonProps {
  readonly onFile: (file: File) => void;
  readonly full?: boolean | undefined;
}

/** Lets the user choose an image or, on a phone, take a photo. */
export function PictureButton({ onFile, full }: PictureButtonProps) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <input
        ref={input}
        type="file"
        accept="image/*"
        hidden
        onChange={({ currentTarget }) => {
          const [file] = currentTarget.files ?? [];
          currentTarget.value = "";
          if (file !== undefined) onFile(file);
        }}
      />
      <Button full={full} onClick={() => input.current?.click()}>
        {words.choose}
      </Button>
    </>
  );
}
