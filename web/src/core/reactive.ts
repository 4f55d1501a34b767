/**
 * Signals, independent of React. A `Cell` holds a value. A `Computed` memoizes a function, and depends on whatever that reads. Components
 * read both through `useValue` (ui/value.ts). Values are immutable: a change makes a new object.
 */
export interface Value<T> {
  get(): T;
  /** Calls the listener after each change. Returns the unsubscribe function. */
  subscribe(listener: () => void): () => void;
}

interface Source extends Value<unknown> {
  /** Grows with each change of the value. */
  version(): number;
}

/** Grows with every change of any cell: while it stands still, nothing that was computed is out of date. */
let clock = 0;
/** The sources that the running computation has read so far. */
let dependencies: Map<Source, number> | undefined;

let depth = 0;
const pendingListeners = new Set<() => void>();

/** Runs the function, and notifies each subscriber once at its end. */
export function batch<T>(change: () => T): T {
  depth += 1;
  try {
    return change();
  } finally {
    depth -= 1;
    if (depth === 0) flush();
  }
}

function flush(): void {
  while (pendingListeners.size > 0) {
    const listeners = [...pendingListeners];
    pendingListeners.clear();
    for (const listener of listeners) listener();
  }
}

class Listeners {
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

  /** The listeners run when the outermost `batch` ends. */
  notify(): void {
    for (const listener of this.#listeners) pendingListeners.add(listener);
  }
}

export class Cell<T> implements Source {
  #value: T;
  #version = 0;
  readonly #subscribers = new Listeners();

  constructor(value: T) {
    this.#value = value;
  }

  version(): number {
    return this.#version;
  }

  get hasSubscribers(): boolean {
    return !this.#subscribers.isEmpty;
  }

  get(): T {
    dependencies?.set(this, this.#version);
    return this.#value;
  }

  set(value: T): void {
    if (Object.is(value, this.#value)) return;
    this.#value = value;
    this.#version += 1;
    clock += 1;
    batch(() => this.#subscribers.notify());
  }

  update(change: (value: T) => T): void {
    this.set(change(this.#value));
  }

  subscribe(listener: () => void): () => void {
    this.#subscribers.add(listener);
    return () => this.#subscribers.delete(listener);
  }
}

export class Computed<T> implements Source {
  readonly #compute: () => T;
  readonly #equals: (a: T, b: T) => boolean;
  #value: { of: T } | undefined;
  #version = 0;
  #checked = -1;
  #sources = new Map<Source, number>();
  /** The subscriptions to the sources. They exist only while this value has subscribers. */
  readonly #unsubscribes = new Map<Source, () => void>();
  readonly #subscribers = new Listeners();
  /** Only `flush` calls it, and runs the subscribers in its next round. So many changed sources cause one call. */
  readonly #notify = () => this.#subscribers.notify();

  /** The previous value is kept when `equals` holds for a new one. */
  constructor(compute: () => T, equals: (a: T, b: T) => boolean = Object.is) {
    this.#compute = compute;
    this.#equals = equals;
  }

  version(): number {
    this.#refresh();
    return this.#version;
  }

  get(): T {
    const value = this.#refresh();
    dependencies?.set(this, this.#version);
    return value;
  }

  subscribe(listener: () => void): () => void {
    const first = this.#subscribers.isEmpty;
    this.#subscribers.add(listener);
    if (first) {
      this.#refresh();
      this.#resubscribe();
    }
    return () => {
      this.#subscribers.delete(listener);
      if (!this.#subscribers.isEmpty) return;
      for (const unsubscribe of this.#unsubscribes.values()) unsubscribe();
      this.#unsubscribes.clear();
    };
  }

  #refresh(): T {
    if (this.#value && (this.#checked === clock || this.#isFresh())) {
      this.#checked = clock;
      return this.#value.of;
    }
    const outer = dependencies;
    const sources = new Map<Source, number>();
    dependencies = sources;
    let value: T;
    try {
      value = this.#compute();
    } finally {
      dependencies = outer;
    }
    this.#sources = sources;
    this.#checked = clock;
    if (!this.#value || !this.#equals(this.#value.of, value)) {
      this.#value = { of: value };
      this.#version += 1;
    }
    if (!this.#subscribers.isEmpty) this.#resubscribe();
    return this.#value.of;
  }

  #isFresh(): boolean {
    for (const [source, version] of this.#sources) if (source.version() !== version) return false;
    return true;
  }

  #resubscribe(): void {
    for (const [source, unsubscribe] of this.#unsubscribes) {
      if (this.#sources.has(source)) continue;
      unsubscribe();
      this.#unsubscribes.delete(source);
    }
    for (const source of this.#sources.keys()) {
      if (!this.#unsubscribes.has(source)) this.#unsubscribes.set(source, source.subscribe(this.#notify));
    }
  }
}

export function shallowEqual<T>(a: readonly T[], b: readonly T[]): boolean {
  return a === b || (a.length === b.length && a.every((value, index) => Object.is(value, b[index])));
}
