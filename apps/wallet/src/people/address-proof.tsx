import { Button, Seal } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { type Person, useSession } from "../session/index.ts";
import { CompareSheet } from "./compare-sheet.tsx";
import { words } from "./words.ts";
import "./address-proof.css";

/** Shows whether a contact's address is verified, and offers to verify it. */
export function AddressProof({ person }: { readonly person: Person }) {
  const { people } = useSession();
  const isComparing = useSignal(false);
  const { id, name, isVerified } = person;
  const compare = () => {
    isComparing.value = true;
  };
  return (
    <>
      {isVerified ? (
        <Seal label={words.compared}>
          <p>{words.comparedHow(name)}</p>
          <Button onClick={compare}>{words.compareAgain}</Button>
        </Seal>
      ) : (
        <div class="address-proof">
          <p>{words.notComparedWhat}</p>
          <Button onClick={compare}>{words.compare}</Button>
        </div>
      )}
      {isComparing.value && (
        <CompareSheet
          person={person}
          onClose={() => {
            isComparing.value = false;
          }}
          onCompared={(isSame) => people.change(id, { isVerified: isSame })}
        />
      )}
    </>
  );
}
