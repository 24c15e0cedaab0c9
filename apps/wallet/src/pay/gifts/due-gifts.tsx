import { useAsync } from "../use-async.ts";
import { InterruptedNotice, ReminderNotice, reportDismissFailure } from "./gift-notices.tsx";
import { useGiftList } from "./use-gift-list.ts";

/** Shows the gifts that need attention: those that are unclaimed on their reminder date, and interrupted ones. */
export function DueGifts() {
  const list = useGiftList();
  const refresh = () => {
    if (list?.mayNeedAttention) void list.refresh();
  };
  useAsync(refresh, list, list?.failure.value !== undefined);
  if (list === undefined) return null;
  return (
    <>
      {list.interrupted.value.map((gift) => (
        <InterruptedNotice
          key={gift.id}
          gift={gift}
          onDismiss={(id) => void list.dismiss(id).catch(reportDismissFailure)}
        />
      ))}
      {list.gifts.value?.map((gift) => gift.isDue && <ReminderNotice key={gift.number} gift={gift} />)}
    </>
  );
}
