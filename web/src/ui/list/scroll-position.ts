import { Heights } from "./heights";

/** Where a list stands: at its end, or with a row that begins so many pixels below the upper edge (above it, when negative). */
export type Place = "end" | { readonly key: string; readonly offset: number };

/** Where a jump leads: a row at an exact distance, or at a share of the free height: 0 is the upper edge, 0.5 the middle. */
export type Target = { readonly key: string } & ({ readonly offset: number } | { readonly share: number });

/** A run of rows that are in the page, and the height of those left out before it. */
export interface Piece {
  readonly gap: number;
  readonly first: number;
  readonly last: number;
}

/** The part of the list that is on the screen. */
export interface Sight {
  /** The first row of which something shows. */
  readonly first: number;
  /** The last row that was shown to its end, or that fills half of the view. -1 when there is none. */
  readonly read: number;
  readonly atEnd: boolean;
}

/** Who moves down and comes so close to the end is at the end. */
const nearEnd = 16;
/** Scrollers round to the pixels of the screen. */
const rounding = 1.5;
/** No more rows than this are in the page at once. */
export const mostRows = 200;

/**
 * The arithmetic of a long list, without a page. What holds is a row and its distance from the upper edge; pixels from the beginning are
 * computed anew after each change. So rows that come, go or grow above the view move nothing in it, and a reader at the end stays there.
 *
 * `top` is where the upper edge of the view lies in the list. The scroller can not always follow: a short list stands at the bottom of its view,
 * and on iOS a write stops the finger's momentum. What the scroller lacks is `owed`; the rows are shifted by it, so that they show where they
 * belong. `rest` pays it back.
 */
export class ScrollPosition<Row> {
  readonly rows: Heights<Row>;
  #rows: readonly Row[] | undefined;
  #view = 0;
  #top = 0;
  #owed = 0;
  #place: Place = "end";
  #jump: Target | undefined;
  #holds = false;
  #hasEnd = true;

  constructor(keyOf: (row: Row) => string, start?: Target) {
    this.rows = new Heights(keyOf);
    this.#jump = start;
  }

  /** The required value of the scroller's `scrollTop`. */
  get scrollTop(): number {
    return this.#top - this.#owed;
  }

  /** So many pixels the rows are shifted up. */
  get owed(): number {
    return this.#owed;
  }

  get place(): Place {
    return this.#place;
  }

  /** While a jump is under way, what shows is on the way to something else: it loads nothing, counts as read for nobody, and is no place to keep. */
  get isJumping(): boolean {
    return this.#jump !== undefined;
  }

  /** New rows. `hasEnd` says whether the last one is the last there is: only then the end is a place to stay at. */
  setRows(rows: readonly Row[], hasEnd: boolean): void {
    if (rows === this.#rows && hasEnd === this.#hasEnd) return;
    this.#rows = rows;
    if (this.#place === "end" && !hasEnd) this.#place = this.#firstRow();
    this.#hasEnd = hasEnd;
    const marks = this.#place === "end" ? [] : this.#marks();
    this.rows.setRows(rows);
    // The row that held the place may be gone: the next one that is left takes over, and where none is, the end.
    this.#place = marks.find((mark) => this.rows.index(mark.key) !== undefined) ?? "end";
    this.#settle();
  }

  /** The real heights of rows in the page. */
  measure(sizes: Iterable<readonly [key: string, height: number]>): void {
    for (const [key, height] of sizes) {
      const index = this.rows.index(key);
      if (index === undefined) continue;
      const known = this.rows.isMeasured(index);
      const before = this.rows.measure(index, height);
      // Of a row that came in from above, the lower part was seen first: that part stays where it is.
      if (!known && this.#place !== "end" && this.#place.key === key && this.#place.offset < 0) {
        this.#place = { key, offset: this.#place.offset + before - height };
      }
    }
    this.#settle();
  }

  setView(height: number): void {
    this.#view = height;
    this.#settle();
  }

  /**
   * The scroller says where it stands, and whether that is as far down as it goes. Answers whether somebody moved it; otherwise it is only where it
   * was put, or where the browser has moved it because there was less to scroll.
   */
  scrolled(scrollTop: number, isLowest = false): boolean {
    if (isLowest && this.#place === "end") return false;
    const top = scrollTop + this.#owed;
    if (this.#jump || Math.abs(top - this.#top) < rounding) return false;
    // Who moves up leaves the end with the first pixel: otherwise a busy channel would pull a slow hand back each time.
    const slack = top > this.#top ? nearEnd : rounding;
    this.#top = top;
    this.#place = this.#seen(slack);
    return true;
  }

  /** Goes to a row. When it is not there yet, the list waits for it. */
  go(target: Target): void {
    this.#jump = target;
    this.#holds = false;
    this.#settle();
  }

  goToEnd(): void {
    this.#jump = undefined;
    this.#holds = false;
    this.#place = "end";
    this.#settle();
  }

  /** The jump is over: the rows around its target are measured and stand still, or the person took over. */
  arrive(): void {
    if (!this.#jump) return;
    this.#jump = undefined;
    this.#place = this.#seen();
  }

  /** Moves as little as it takes to show a whole row. */
  reveal(key: string): void {
    const index = this.rows.index(key);
    if (index === undefined) return;
    this.arrive();
    const offset = this.rows.start(index) - this.#top;
    const lowest = this.#view - this.rows.height(index);
    this.#place = { key, offset: Math.max(0, Math.min(offset, lowest)) };
    this.#settle();
  }

  /** From now on the scroller must not be written to; corrections are owed. */
  hold(): void {
    this.#holds = true;
  }

  rest(): void {
    this.#holds = false;
    this.#owed = Math.min(0, this.#top);
  }

  /** The rows to have in the page: those on the screen, some around them, and those that are held, wherever they are. */
  pieces(held: readonly string[] = []): readonly Piece[] {
    const count = this.rows.length;
    if (count === 0) return [];
    const kept = held
      .map((key) => this.rows.index(key))
      .filter((index) => index !== undefined)
      .sort((a, b) => a - b)
      .slice(0, mostRows / 4);
    const most = mostRows - kept.length;
    const around = Math.max(300, Math.min(this.#view * 0.75, 1500));
    const start = this.rows.at(this.#top);
    const end = this.rows.at(this.#top + this.#view);
    const spare = Math.max(0, most - (end - start + 1)) >> 1;
    const first = Math.max(this.rows.at(this.#top - around), start - spare);
    const last = Math.min(this.rows.at(this.#top + this.#view + around), end + spare, first + most - 1);

    const pieces: Piece[] = [];
    let next = 0;
    const add = (from: number, to: number) => {
      if (to < next) return;
      const piece = pieces.at(-1);
      if (piece && from <= next) pieces[pieces.length - 1] = { ...piece, last: to };
      else pieces.push({ gap: this.rows.start(from) - this.rows.start(next), first: from, last: to });
      next = to + 1;
    };
    for (const index of kept) if (index < first) add(index, index);
    add(first, last);
    for (const index of kept) if (index > last) add(index, index);
    return pieces;
  }

  /** The height of the rows left out behind the last piece. */
  gapAfter(pieces: readonly Piece[]): number {
    return this.rows.total - this.rows.start((pieces.at(-1)?.last ?? -1) + 1);
  }

  sight(): Sight {
    if (this.rows.length === 0) return { first: 0, read: -1, atEnd: this.#hasEnd };
    const first = this.rows.at(this.#top);
    const bottom = this.#top + this.#view;
    let read = this.rows.at(bottom);
    const start = this.rows.start(read);
    const isRead = start + this.rows.height(read) <= bottom + 1 || bottom - start >= this.#view / 2;
    if (!isRead) read -= 1;
    return { first, read, atEnd: this.#place === "end" };
  }

  /** Computes anew where the view lies, from the row that holds it. */
  #settle(): void {
    const wanted = this.#wanted();
    const end = this.rows.total - this.#view;
    const top = Math.max(Math.min(0, end), Math.min(wanted, end));
    if (this.#holds) this.#owed += top - this.#top;
    else this.#owed = Math.min(0, top);
    this.#top = top;
    // Where it could not be had as wanted, what is had counts. A list that came to stand at its end is at its end.
    if (!this.#jump && this.#place !== "end" && (top !== wanted || this.#isAtEnd(rounding))) this.#place = this.#seen();
  }

  #wanted(): number {
    const index = this.#jump && this.rows.index(this.#jump.key);
    if (this.#jump && index !== undefined) {
      const free = Math.max(0, this.#view - this.rows.height(index));
      return this.rows.start(index) - ("offset" in this.#jump ? this.#jump.offset : free * this.#jump.share);
    }
    if (this.#place === "end") return this.rows.total - this.#view;
    return this.rows.start(this.rows.index(this.#place.key) ?? 0) - this.#place.offset;
  }

  #isAtEnd(slack: number): boolean {
    return this.#hasEnd && this.rows.total - this.#view - this.#top <= slack;
  }

  #seen(slack = rounding): Place {
    return this.#isAtEnd(slack) ? "end" : this.#firstRow();
  }

  /**
   * The row that holds the place: the first that begins in the view. One that begins above it is read from its middle on, and whatever changes in
   * it must not move what follows; only when it fills half of the view, it holds the place itself.
   */
  #firstRow(): Place {
    if (this.rows.length === 0) return "end";
    let index = this.rows.at(this.#top);
    const next = this.rows.start(index + 1) - this.#top;
    if (this.rows.start(index) < this.#top && index + 1 < this.rows.length && next <= this.#view / 2) index += 1;
    return { key: this.rows.key(index), offset: this.rows.start(index) - this.#top };
  }

  /** The row that holds the place and its neighbours, those below it first, with their distances. */
  #marks(): Exclude<Place, "end">[] {
    if (this.#place === "end") return [];
    const from = this.rows.index(this.#place.key) ?? 0;
    const shift = this.#place.offset - this.rows.start(from);
    const mark = (index: number) => ({ key: this.rows.key(index), offset: this.rows.start(index) + shift });
    const below = Math.min(this.rows.length, from + mostRows / 2);
    const marks = [];
    for (let index = from; index < below; index += 1) marks.push(mark(index));
    for (let index = from - 1; index >= 0 && index > from - mostRows / 2; index -= 1) marks.push(mark(index));
    return marks;
  }
}
