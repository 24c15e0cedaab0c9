/** The chat's database in browsers. Unlike `localStorage`, IndexedDB reports when a write has reached the disk. */
const database = new Promise<IDBDatabase>((resolve, reject) => {
  const request = indexedDB.open("chat");
  request.onupgradeneeded = () => request.result.createObjectStore("items");
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
}).catch((cause: unknown) => {
  throw new Error("The chat can’t store data. Allow site data in your browser, then reload the page.", {
    cause,
  });
});

async function transact<Result>(work: (items: IDBObjectStore) => IDBRequest<Result>): Promise<Result> {
  const transaction = (await database).transaction("items", "readwrite", { durability: "strict" });
  const request = work(transaction.objectStore("items"));
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  });
}

export async function writeItem(key: string, value: string): Promise<void> {
  await transact((items) => items.put(value, key));
}

/** Returns the values whose keys start with `prefix`. */
export function readItems(prefix: string): Promise<string[]> {
  return transact((items) => items.getAll(IDBKeyRange.bound(prefix, `${prefix}\uffff`)));
}
