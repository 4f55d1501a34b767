import { ApiError } from "../api/api";
import type { Access } from "../api/http";
import type { Id, OwnUser } from "../model/types";

/** The response to registration, log-in and refresh. */
export interface Grant {
  user: OwnUser;
  expires_in: number;
}

/** Who is logged in in this browser, and until when (milliseconds since 1970) their access cookie is good. No secret. */
export interface Login {
  readonly user: Id;
  readonly until: number;
}

/** The dependencies of the access cookie's keeper; tests have their own. */
export interface AccessWorld {
  now(): number;
  /** Asks the server for a new pair of cookies. */
  refresh(): Promise<Grant>;
  /** Reads the login that all tabs share. */
  read(): Login | undefined;
  write(login: Login | undefined): void;
  /** Runs one such task at a time in all tabs, where the browser can do that. */
  alone<T>(task: () => Promise<T>): Promise<T>;
}

/** The cookie is renewed so long before it ends: no request shall arrive with one that is over. */
const margin = 60_000;
/** A refresh token is good once. Who comes second is told so (409), and finds the other tab's cookies in place. */
const takenByOther = 409;
const halfLife = 450_000;

/**
 * Keeps the access cookie good. It is renewed when somebody needs it, by one tab for all.
 */
export class AccessKeeper implements Access {
  readonly #world: AccessWorld;
  #renewal: Promise<void> | undefined;

  constructor(world: AccessWorld) {
    this.#world = world;
  }

  fresh(): Promise<void> {
    if (this.#isGood()) return Promise.resolve();
    this.#renewal ??= this.#world
      .alone(() => this.#renew())
      .finally(() => {
        this.#renewal = undefined;
      });
    return this.#renewal;
  }

  refused(): void {
    const login = this.#world.read();
    if (login) this.#world.write({ ...login, until: 0 });
  }

  granted(grant: Grant): void {
    this.#world.write({ user: grant.user.id, until: this.#world.now() + grant.expires_in * 1000 });
  }

  #isGood(): boolean {
    return (this.#world.read()?.until ?? 0) - margin > this.#world.now();
  }

  async #renew(): Promise<void> {
    // Another tab may have done it while this one waited for its turn.
    if (this.#isGood()) return;
    try {
      this.granted(await this.#world.refresh());
    } catch (error) {
      if (!(error instanceof ApiError) || error.status !== takenByOther) throw error;
      const login = this.#world.read();
      if (login && !this.#isGood()) this.#world.write({ ...login, until: this.#world.now() + halfLife });
    }
  }
}
