// The drill's steady load: a few clients for each kind of write, some tens of writes a second in all.
import { setTimeout as sleep } from 'node:timers/promises'

const NEW_BUYER_MS = 200

export class Workload {
  /** The actions that failed although their requests were repeated. */
  failures = []
  #running = new Set()
  #sleepers = new Set()
  #isStopping = false

  constructor(actions, random) {
    Object.assign(this, { actions, random })
  }

  start() {
    const { actions, random } = this
    const { gateways, ledger } = actions
    this.#isStopping = false
    for (let i = 0; i < 2; ++i) {
      this.#repeat(500, () => actions.holdAndMaybeCancel())
      this.#repeat(500, () => actions.buyAndMaybeRefund())
    }
    // Hashing a password is the dearest thing here, so customers and sessions are rare.
    this.#repeat(200, () => this.#customer())
    this.#repeat(0, async () => {
      const token = await actions.openSession()
      await this.#pause(2000)
      await actions.revoke(token)
    })
    this.#repeat(700, () => actions.submitTask())
    this.#repeat(400, () => actions.workOnTask())
    this.#repeat(4000, () => actions.activateCatalogVersion())
    for (const gateway of gateways.nodes) {
      this.#repeat(400, () => actions.search(gateway))
      this.#repeat(600, () => ledger.revokedTokens.length > 0 && actions.tryRevokedToken(gateway, random.pick(ledger.revokedTokens.slice(-3))))
    }
  }

  async #customer() {
    const account = await this.actions.createAccount()
    for (const waits of [true, false, true, false]) {
      await this.#pause(400)
      await this.actions.addTraveller(account)
      await this.#pause(400)
      await this.actions.addWatchJob(account, { waits })
    }
  }

  #pause(milliseconds) {
    return new Promise((resolve) => {
      const wake = () => {
        this.#sleepers.delete(wake)
        clearTimeout(timer)
        resolve()
      }
      const timer = setTimeout(wake, this.#isStopping ? 0 : milliseconds / 2 + this.random.below(milliseconds + 1))
      this.#sleepers.add(wake)
    })
  }

  #repeat(pauseMs, action) {
    this.spawn(async () => {
      while (!this.#isStopping) {
        await this.spawn(action)
        await this.#pause(pauseMs)
      }
    })
  }

  /** Runs an action beside the others. Resolves to its result, or to undefined if it fails. */
  spawn(action) {
    const running = Promise.resolve().then(action)
      .catch((error) => void this.failures.push(`${new Date().toISOString()} ${error.message}`))
      .finally(() => this.#running.delete(running))
    this.#running.add(running)
    return running
  }

  /** Makes every idle client act now, so that a fault right afterwards meets writes of every kind under way. */
  burst() {
    for (const wake of [...this.#sleepers]) wake()
  }

  /**
   * Resolves to the milliseconds until a hold is acknowledged that was sent after this call. New buyers keep arriving,
   * so the result does not depend on how long one of them waits at a dead node.
   */
  async timeToNextSale() {
    const began = performance.now()
    const failures = this.failures.length
    let soldAt
    while (soldAt === undefined) {
      if (this.failures.length > failures) throw new Error(`a request failed: ${this.failures.at(-1)}`)
      const isEarly = performance.now() - began < 10_000
      const sale = this.spawn(async () => {
        await this.actions.hold()
        soldAt ??= performance.now()
      })
      await Promise.race([sale, sleep(isEarly ? NEW_BUYER_MS : 2000)])
    }
    return soldAt - began
  }

  /** Resolves when every action has ended, so that no request has an unknown outcome. */
  async stop() {
    this.#isStopping = true
    this.burst()
    while (this.#running.size > 0) await Promise.all(this.#running)
  }
}
