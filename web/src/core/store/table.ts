import { Cell, together } from "../reactive";

/**
 * Objects of one kind by key. Whoever reads one key hears of that one alone; whoever reads `values` or `size` hears of each change.
 * An object is replaced, never changed in place.
 */
export class Table<V> {
  readonly #cells = new Map<string, Cell<V | undefined>>();
  readonly #rows = new Map<string, V>();
  readonly #changes = new Cell(0);

  get(key: string): V | undefined {
    let cell = this.#cells.get(key);
    if (!cell) {
      cell = new Cell(this.#rows.get(key));
      this.#cells.set(key, cell);
    }
    return cell.get();
  }

  /** Reads a row without subscribing to changes: for decisions, not for views. */
  peek(key: string): V | undefined {
    return this.#rows.get(key);
  }

  values(): IterableIterator<V> {
    this.#changes.get();
    return this.#rows.values();
  }

  entries(): IterableIterator<[string, V]> {
    this.#changes.get();
    return this.#rows.entries();
  }

  get size(): number {
    this.#changes.get();
    return this.#rows.size;
  }

  put(key: string, value: V): void {
    if (Object.is(this.#rows.get(key), value)) return;
    this.#rows.set(key, value);
    this.#told(key, value);
  }

  /** Puts in what the function makes of the present value; undefined leaves all as it is. */
  change(key: string, next: (value: V) => V | undefined): void {
    const value = this.#rows.get(key);
    const made = value === undefined ? undefined : next(value);
    if (made !== undefined) this.put(key, made);
  }

  delete(key: string): void {
    if (this.#rows.delete(key)) this.#told(key, undefined);
  }

  clear(): void {
    together(() => {
      for (const key of [...this.#rows.keys()]) this.delete(key);
    });
  }

  #told(key: string, value: V | undefined): void {
    together(() => {
      this.#cells.get(key)?.set(value);
      this.#changes.update((count) => count + 1);
    });
  }
}
