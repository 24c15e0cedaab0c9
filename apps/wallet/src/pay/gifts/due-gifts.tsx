import { useAsync } from "../use-async.ts";
import { ReminderNotice } from "./gift-notices.tsx";
import { useGiftList } from "./use-gift-list.ts";

/** Shows the gifts that are unclaimed on their reminder date. */
export function DueGifts() {
  const list = useGiftList();
  const load = () => {
    if (list?.mayNeedAttention) void list.refresh();
  };
  const update = () => {
    if (list?.mayNeedAttention) void list.update();
  };
  useAsync({ load, update }, list, list?.failure.value !== undefined);
  if (list === undefined) return null;
  return (
    <>{list.gifts.value?.map((gift) => gift.isDue && <ReminderNotice key={gift.number} gift={gift} />)}</>
  );
}
