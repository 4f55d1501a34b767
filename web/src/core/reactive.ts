/**
 * Values that tell when they change, without React.
 *
 * A `Cell` holds a value. A `Derived` computes one from others and remembers it: whatever its function reads is what it depends on.
 * Views read both through `useValue` (ui/value.ts). A value is equal to the former one, or it is a new object: nothing here is
 * changed in place.
 */
export interface Value<T> {
  get(): T;
  /** Calls the listener after each change, until the returned function is called. */
  watch(listener: () => void): () => void;
}

interface Source extends Value<unknown> {
  /** Grows with each change of the value. */
  version(): number;
}

/** Grows with every change of any cell: while it stands still, nothing that was computed is out of date. */
let clock = 0;
/** The sources that the running computation has read so far. */
let reading: Map<Source, number> | undefined;

let depth = 0;
const due = new Set<() => void>();

/** Runs the function, and tells watchers once at its end, however much it changed. */
export function together<T>(change: () => T): T {
  depth += 1;
  try {
    return change();
  } finally {
    depth -= 1;
    if (depth === 0) tell();
  }
}

function tell(): void {
  while (due.size > 0) {
    const listeners = [...due];
    due.clear();
    for (const listener of listeners) listener();
  }
}

class Watchers {
  readonly #listeners = new Set<() => void>();

  get isEmpty(): boolean {
    return this.#listeners.size === 0;
  }

  add(listener: () => void): void {
    this.#listeners.add(listener);
  }

  delete(listener: () => void): void {
    this.#listeners.delete(listener);
  }

  /** Each hears of it when the outermost `together` ends. */
  stir(): void {
    for (const listener of this.#listeners) due.add(listener);
  }
}

export class Cell<T> implements Source {
  #value: T;
  #version = 0;
  readonly #watchers = new Watchers();

  constructor(value: T) {
    this.#value = value;
  }

  version(): number {
    return this.#version;
  }

  /** Whether somebody would hear of a change. */
  get isWatched(): boolean {
    return !this.#watchers.isEmpty;
  }

  get(): T {
    reading?.set(this, this.#version);
    return this.#value;
  }

  set(value: T): void {
    if (Object.is(value, this.#value)) return;
    this.#value = value;
    this.#version += 1;
    clock += 1;
    together(() => this.#watchers.stir());
  }

  update(change: (value: T) => T): void {
    this.set(change(this.#value));
  }

  watch(listener: () => void): () => void {
    this.#watchers.add(listener);
    return () => this.#watchers.delete(listener);
  }
}

export class Derived<T> implements Source {
  readonly #compute: () => T;
  readonly #same: (a: T, b: T) => boolean;
  #value: { of: T } | undefined;
  #version = 0;
  #checked = -1;
  #sources = new Map<Source, number>();
  /** How to stop watching each source; filled only while somebody watches this value. */
  readonly #ends = new Map<Source, () => void>();
  readonly #watchers = new Watchers();
  readonly #stir = () => together(() => this.#watchers.stir());

  /** `same` tells whether a new value is as good as the former one, which then stays. */
  constructor(compute: () => T, same: (a: T, b: T) => boolean = Object.is) {
    this.#compute = compute;
    this.#same = same;
  }

  version(): number {
    this.#refresh();
    return this.#version;
  }

  get(): T {
    const value = this.#refresh();
    reading?.set(this, this.#version);
    return value;
  }

  watch(listener: () => void): () => void {
    const first = this.#watchers.isEmpty;
    this.#watchers.add(listener);
    if (first) {
      this.#refresh();
      this.#follow();
    }
    return () => {
      this.#watchers.delete(listener);
      if (!this.#watchers.isEmpty) return;
      for (const end of this.#ends.values()) end();
      this.#ends.clear();
    };
  }

  #refresh(): T {
    if (this.#value && (this.#checked === clock || this.#isFresh())) {
      this.#checked = clock;
      return this.#value.of;
    }
    const outer = reading;
    const sources = new Map<Source, number>();
    reading = sources;
    let value: T;
    try {
      value = this.#compute();
    } finally {
      reading = outer;
    }
    this.#sources = sources;
    this.#checked = clock;
    if (!this.#value || !this.#same(this.#value.of, value)) {
      this.#value = { of: value };
      this.#version += 1;
    }
    if (!this.#watchers.isEmpty) this.#follow();
    return this.#value.of;
  }

  #isFresh(): boolean {
    for (const [source, version] of this.#sources) if (source.version() !== version) return false;
    return true;
  }

  #follow(): void {
    for (const [source, end] of this.#ends) {
      if (this.#sources.has(source)) continue;
      end();
      this.#ends.delete(source);
    }
    for (const source of this.#sources.keys()) {
      if (!this.#ends.has(source)) this.#ends.set(source, source.watch(this.#stir));
    }
  }
}

/** Whether two lists hold the same values in the same order. */
export function sameList<T>(a: readonly T[], b: readonly T[]): boolean {
  return a === b || (a.length === b.length && a.every((value, index) => Object.is(value, b[index])));
}
