// A channel's messages are deleted when the user loses access, and an archived thread's at the next READY.
//
// A stored message holds copies of its people, and the channel's log does not tell when they change. So they count as
// unconfirmed until the server has sent them again: as members, or else by `GET /users/{id}`. The next save then
// replaces their former names. A channel that is not opened keeps them.
//
// The last READY, member list and authors are kept as parts (protocol 10.10), in the records `parts EVENT` of `state`.
// A record is deleted when one of its guilds or channels is gone.

import { type Change, Journal, type StoreName } from "./journal";

/**
 * The layout of a person's database in this browser. A change here needs a new `version`, with a step in `upgrade`, because the database
 * holds people's unsent work.
 */
const version = 1;
export const storeNames: readonly StoreName[] = ["jobs", "files", "drafts", "channels", "state"];

/** IndexedDB with promises. Each object has its key in `key`. */
export class Database {
  readonly #name: string;
  readonly #journal: Journal;
  #connection: Promise<IDBDatabase> | undefined;
  /** After a logout in any tab, a late write must not create the database again. */
  #isDeleted = false;

  private constructor(name: string) {
    this.#name = name;
    this.#journal = new Journal(name);
  }

  /** Fails where the browser keeps nothing, as in some private windows. */
  static async open(name: string): Promise<Database> {
    const database = new Database(name);
    await database.#connect();
    await database.write(database.#journal.unfinished());
    return database;
  }

  get<T>(shelf: StoreName, key: string): Promise<T | undefined> {
    return this.#read(shelf, (store) => store.get(key) as IDBRequest<T | undefined>);
  }

  all<T>(shelf: StoreName): Promise<T[]> {
    return this.#read(shelf, (store) => store.getAll() as IDBRequest<T[]>);
  }

  keys(shelf: StoreName): Promise<string[]> {
    return this.#read(shelf, (store) => store.getAllKeys() as IDBRequest<string[]>);
  }

  /** All of it, or nothing. */
  async write(changes: readonly Change[]): Promise<void> {
    const names = [...new Set(changes.map(({ shelf }) => shelf))];
    if (names.length === 0 || this.#isDeleted) return;
    const done = this.#journal.record(changes);
    const transaction = await this.#begin(names, "readwrite");
    for (const change of changes) {
      const store = transaction.objectStore(change.shelf);
      if ("put" in change) store.put(change.put);
      else store.delete(change.delete);
    }
    // A page that closes does not live to see the answers, without which nothing would be committed.
    // But WebKit would commit the rest although it has refused a blob.
    if (!changes.some((change) => "put" in change && change.put.bytes instanceof Blob)) transaction.commit();
    await new Promise<void>((done, failed) => {
      transaction.oncomplete = () => done();
      transaction.onabort = () => failed(transaction.error);
    });
    done();
  }

  async clear(names: readonly StoreName[]): Promise<void> {
    const transaction = await this.#begin(names, "readwrite");
    for (const name of names) transaction.objectStore(name).clear();
  }

  async #read<T>(shelf: StoreName, request: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
    const transaction = await this.#begin([shelf], "readonly");
    return promisify(request(transaction.objectStore(shelf)));
  }

  async #begin(names: readonly StoreName[], mode: IDBTransactionMode): Promise<IDBTransaction> {
    try {
      return (await this.#connect()).transaction(names, mode);
    } catch (error) {
      if (this.#isDeleted) throw error;
      // Safari closes the connection of a page in the background. A second one does.
      this.#connection = undefined;
      return (await this.#connect()).transaction(names, mode);
    }
  }

  #connect(): Promise<IDBDatabase> {
    this.#connection ??= this.#open();
    return this.#connection;
  }

  async #open(): Promise<IDBDatabase> {
    const request = indexedDB.open(this.#name, version);
    request.onupgradeneeded = () => {
      for (const shelf of storeNames) request.result.createObjectStore(shelf, { keyPath: "key" });
    };
    const connection = await promisify(request);
    // A newer page wants to change what is here: it must not wait for this one.
    connection.onversionchange = ({ newVersion }) => {
      this.#isDeleted = newVersion === null;
      connection.close();
    };
    connection.onclose = () => {
      this.#connection = undefined;
    };
    return connection;
  }
}

function promisify<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((done, failed) => {
    request.onsuccess = () => done(request.result);
    request.onerror = () => failed(request.error);
  });
}
