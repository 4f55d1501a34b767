import { type Piece, type Place, ScrollPosition, type Sight, type Target } from "./scroll-position";

/** After so many milliseconds without a scroll event, finger and momentum have come to rest. */
const stillAfter = 120;

/** On iOS a write to `scrollTop` ends the momentum of a finger that has left the screen. */
const writesStopMomentum =
  /iP(hone|ad|od)/.test(navigator.userAgent) || (/Mac/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);

/**
 * Joins a `ScrollPosition` to the page: tells it of scrolling and of real heights, and puts the scroller where it says, before the browser
 * paints. It alone writes `scrollTop`.
 */
export class ListDriver<Row> {
  readonly position: ScrollPosition<Row>;
  /** Draws the rows anew; `now`: before this call returns. */
  redraw: (now: boolean) => void = () => {};
  /** Hears at most once a frame what shows, but nothing while a jump is under way. */
  onSight: (sight: Sight, place: Place) => void = () => {};

  #scroller: HTMLElement | undefined;
  #content: HTMLElement | undefined;
  #drawn: readonly Piece[] = [];
  readonly #observed = new Map<Element, string>();
  #sizes: ResizeObserver | undefined;
  #still: ReturnType<typeof setTimeout> | undefined;
  #touched = false;
  #landing = 0;
  #telling = 0;

  constructor(keyOf: (row: Row) => string, start: Target | undefined) {
    this.position = new ScrollPosition(keyOf, start);
  }

  start(scroller: HTMLElement, content: HTMLElement): () => void {
    this.#scroller = scroller;
    this.#content = content;
    this.#sizes = new ResizeObserver((entries) => this.#resized(entries));
    this.#sizes.observe(scroller);
    this.position.setView(scroller.clientHeight);

    const end = new AbortController();
    const options = { passive: true, signal: end.signal };
    const touch = (event: TouchEvent) => {
      this.#touched = event.touches.length > 0;
      this.#takeOver();
      if (!this.#touched && this.#still) this.#wait();
    };
    scroller.addEventListener("scroll", () => this.#scrolled(), options);
    scroller.addEventListener("wheel", () => this.#takeOver(), options);
    scroller.addEventListener("pointerdown", () => this.#takeOver(), options);
    scroller.addEventListener("keydown", () => this.#takeOver(), options);
    for (const name of ["touchstart", "touchend", "touchcancel"] as const) {
      scroller.addEventListener(name, touch, options);
    }
    return () => {
      end.abort();
      this.#sizes?.disconnect();
      this.#observed.clear();
      clearTimeout(this.#still);
      cancelAnimationFrame(this.#landing);
      cancelAnimationFrame(this.#telling);
      this.#landing = 0;
      this.#telling = 0;
    };
  }

  /** The rows to draw. */
  pieces(): readonly Piece[] {
    this.#drawn = this.position.pieces(this.#held());
    return this.#drawn;
  }

  /** To be called after each drawing, before the browser paints. */
  drawn(): void {
    const content = this.#content;
    if (!content) return;
    const fresh: [string, number][] = [];
    const there = new Set<Element>();
    for (const element of content.children) {
      const key = element instanceof HTMLElement ? element.dataset.row : undefined;
      if (key === undefined) continue;
      there.add(element);
      if (this.#observed.get(element) === key) continue;
      this.#observed.set(element, key);
      this.#sizes?.observe(element);
      fresh.push([key, element.getBoundingClientRect().height]);
    }
    for (const element of this.#observed.keys()) {
      if (there.has(element)) continue;
      this.#observed.delete(element);
      this.#sizes?.unobserve(element);
    }
    if (fresh.length > 0) this.position.measure(fresh);
    this.#settle(false);
  }

  go(target: Target | "end"): void {
    if (target === "end") this.position.goToEnd();
    else this.position.go(target);
    this.#settle(false);
  }

  page(by: -1 | 1): void {
    this.#takeOver();
    this.#scroller?.scrollBy(0, by * this.#scroller.clientHeight * 0.85);
  }

  /** Brings a row into the page and gives it the focus: the element with `data-focus` in it. */
  focus(key: string): void {
    this.position.reveal(key);
    this.#settle(true);
    const row = this.#content?.querySelector(`:scope > [data-row="${CSS.escape(key)}"]`);
    row?.querySelector<HTMLElement>("[data-focus]")?.focus({ preventScroll: true });
  }

  rowOf(node: Node | null): string | undefined {
    const element = node instanceof Element ? node : node?.parentElement;
    const row = element?.closest<HTMLElement>("[data-row]");
    return row && this.#content?.contains(row) ? row.dataset.row : undefined;
  }

  /** Rows that must not leave the page: with them the focus, the selection or a film would be gone. */
  #held(): string[] {
    const selection = document.getSelection();
    const nodes: (Node | null)[] = [document.activeElement];
    if (selection && !selection.isCollapsed) nodes.push(selection.anchorNode, selection.focusNode);
    for (const media of this.#content?.querySelectorAll("audio, video") ?? []) {
      if (media instanceof HTMLMediaElement && !media.paused) nodes.push(media);
    }
    return [...new Set(nodes.map((node) => this.rowOf(node)))].filter((key) => key !== undefined);
  }

  #resized(entries: readonly ResizeObserverEntry[]): void {
    const sizes: [string, number][] = [];
    for (const { target, borderBoxSize } of entries) {
      const key = this.#observed.get(target);
      const height = borderBoxSize[0]?.blockSize;
      if (key !== undefined && height !== undefined) sizes.push([key, height]);
      else if (target === this.#scroller) this.position.setView(target.clientHeight);
    }
    this.position.measure(sizes);
    // Rows that come in here would be observed too late for this frame, and the browser calls that an error. There are spare ones.
    this.#settle(false);
  }

  #scrolled(): void {
    if (!this.#scroller) return;
    const { scrollTop, scrollHeight, clientHeight } = this.#scroller;
    // When the view grows, this comes before the observer tells of it.
    this.position.setView(clientHeight);
    if (!this.position.scrolled(scrollTop, scrollHeight - clientHeight - scrollTop <= 1)) return;
    this.position.hold();
    this.#wait();
    this.#settle(true);
  }

  /** The person moves the list: a jump that was under way is over. */
  #takeOver(): void {
    if (this.position.isJumping) this.position.arrive();
  }

  #wait(): void {
    clearTimeout(this.#still);
    this.#still = setTimeout(() => {
      this.#still = undefined;
      if (this.#touched) return;
      this.position.rest();
      this.#settle(false);
    }, stillAfter);
  }

  /** Puts the page where the position says, and draws other rows where it needs them. `now`: the browser is about to paint. */
  #settle(now: boolean): void {
    const { position } = this;
    const scroller = this.#scroller;
    if (!scroller || !this.#content) return;
    // The owed offset can lie out of reach above the first pixel. Near the top it is applied at once, if that stops no momentum.
    if (position.owed !== 0 && position.scrollTop < scroller.clientHeight && !writesStopMomentum) position.rest();
    const shift = position.owed === 0 ? "" : `${-position.owed}px`;
    if (this.#content.style.marginTop !== shift) this.#content.style.marginTop = shift;
    if (Math.abs(scroller.scrollTop - position.scrollTop) >= 0.5) scroller.scrollTop = position.scrollTop;

    if (!samePieces(this.#drawn, position.pieces(this.#held()))) this.redraw(now);
    else if (position.isJumping) this.#land();
    this.#tell();
  }

  /** The rows around the target are there. Two frames later their pictures and fonts have had a say, and the jump is over. */
  #land(): void {
    if (this.#landing) return;
    this.#landing = requestAnimationFrame(() => {
      this.#landing = requestAnimationFrame(() => {
        this.#landing = 0;
        this.position.arrive();
        this.#tell();
      });
    });
  }

  #tell(): void {
    if (this.#telling) return;
    this.#telling = requestAnimationFrame(() => {
      this.#telling = 0;
      if (!this.position.isJumping) this.onSight(this.position.sight(), this.position.place);
    });
  }
}

function samePieces(a: readonly Piece[], b: readonly Piece[]): boolean {
  return (
    a.length === b.length &&
    a.every((piece, index) => {
      const other = b[index];
      return piece.first === other?.first && piece.last === other.last && piece.gap === other.gap;
    })
  );
}
